package io.biplane.report.svg;

/**
 * How wide words are in Helvetica, and so in Arial and Liberation Sans, which have its widths.
 * Source: Adobe's font metrics of the base fonts, thousandths of the letters' size, from the blank
 * to the tilde.
 */
final class LetterWidths {
    private static final char FIRST = ' ';

    private static final int[] PLAIN = {
        278, 278, 355, 556, 556, 889, 667, 191, 333, 333, 389, 584, 278, 333, 278, 278,
        556, 556, 556, 556, 556, 556, 556, 556, 556, 556, 278, 278, 584, 584, 584, 556,
        1015, 667, 667, 722, 722, 667, 611, 778, 722, 278, 500, 667, 556, 833, 722, 778,
        667, 778, 722, 667, 611, 722, 667, 944, 667, 667, 611, 278, 278, 278, 469, 556,
        333, 556, 556, 500, 556, 556, 278, 556, 556, 222, 222, 500, 222, 833, 556, 556,
        556, 556, 333, 500, 278, 556, 500, 722, 500, 500, 500, 334, 260, 334, 584
    };

    private static final int[] BOLD = {
        278, 333, 474, 556, 556, 889, 722, 238, 333, 333, 389, 584, 278, 333, 278, 278,
        556, 556, 556, 556, 556, 556, 556, 556, 556, 556, 333, 333, 584, 584, 584, 611,
        975, 722, 722, 722, 722, 667, 611, 778, 722, 278, 556, 722, 611, 833, 722, 778,
        667, 778, 722, 667, 611, 722, 667, 944, 667, 667, 611, 333, 278, 333, 584, 556,
        333, 556, 611, 556, 611, 556, 333, 611, 611, 278, 278, 556, 278, 889, 611, 611,
        611, 611, 389, 556, 333, 611, 556, 778, 556, 556, 500, 389, 280, 389, 584
    };

    /** Of a sign that is not in the tables: as wide as the widest that pictures use. */
    private static final int OTHER = 1000;

    private LetterWidths() {}

    /** The width in multiples of the letters' size. */
    static double of(String words, boolean bold) {
        int[] widths = bold ? BOLD : PLAIN;
        long sum = 0;
        for (int i = 0; i < words.length(); i++) {
            int index = words.charAt(i) - FIRST;
            sum += index >= 0 && index < widths.length ? widths[index] : OTHER;
        }
        return sum / 1000.0;
    }
}
