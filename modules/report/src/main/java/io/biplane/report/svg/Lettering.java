package io.biplane.report.svg;

/**
 * How a label is set.
 *
 * @param size height of its letters, in units of the picture; above 0
 * @param bold whether in bold
 * @param colour of its letters, {@code #rrggbb}
 * @param anchor which end of it is where the label is put
 * @param halo whether it has a white rim, so that it can be read on lines
 */
public record Lettering(double size, boolean bold, String colour, Anchor anchor, boolean halo) {
    /** What most of a picture is set in. */
    public static final Lettering PLAIN =
            new Lettering(Svg.LETTERS, false, Svg.INK, Anchor.START, false);

    /** What matters most. */
    public static final Lettering BOLD = PLAIN.inBold();

    /** What matters less. */
    public static final Lettering PALE = PLAIN.in("#5a7184");

    /** Small print: within a lane or a box. */
    public static final Lettering SMALL = PLAIN.at(10.5);

    /** Which end of a label is where it is put. */
    public enum Anchor {
        START("start"),
        MIDDLE("middle"),
        END("end");

        private final String word;

        Anchor(String word) {
            this.word = word;
        }

        /** How much of the width stands left of the place. */
        private double share() {
            return ordinal() / 2.0;
        }
    }

    /** The same in another size. */
    public Lettering at(double otherSize) {
        return new Lettering(otherSize, bold, colour, anchor, halo);
    }

    /** The same in bold. */
    public Lettering inBold() {
        return new Lettering(size, true, colour, anchor, halo);
    }

    /** The same in another colour. */
    public Lettering in(String otherColour) {
        return new Lettering(size, bold, otherColour, anchor, halo);
    }

    /** The same, put by its middle. */
    public Lettering centred() {
        return new Lettering(size, bold, colour, Anchor.MIDDLE, halo);
    }

    /** The same, put by its end. */
    public Lettering ending() {
        return new Lettering(size, bold, colour, Anchor.END, halo);
    }

    /** The same with a white rim. */
    public Lettering onLines() {
        return new Lettering(size, bold, colour, anchor, true);
    }

    /** The room that words take. */
    public double width(String words) {
        return LetterWidths.of(words, bold) * size;
    }

    /** The room that words may take without Helvetica: other fonts are up to a fifth wider. */
    public double widthInAnyFont(String words) {
        return 1.2 * width(words);
    }

    /** The room around words whose base line is at {@code y}. */
    Box box(double x, double y, String words) {
        double width = width(words);
        double left = x - anchor.share() * width;
        return new Box(left, y - 0.74 * size, left + width, y + 0.2 * size);
    }

    /** Attributes in which it differs from what the whole picture has. */
    String attributes() {
        StringBuilder text = new StringBuilder();
        if (size != Svg.LETTERS) {
            text.append(" font-size=\"").append(Svg.number(size)).append('"');
        }
        if (bold) {
            text.append(" font-weight=\"bold\"");
        }
        if (!colour.equals(Svg.INK)) {
            text.append(" fill=\"").append(colour).append('"');
        }
        if (anchor != Anchor.START) {
            text.append(" text-anchor=\"").append(anchor.word).append('"');
        }
        if (halo) {
            text.append(" paint-order=\"stroke\" stroke=\"#ffffff\" stroke-width=\"3\"");
            text.append(" stroke-linejoin=\"round\"");
        }
        return text.toString();
    }
}
