package io.biplane.report.console;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;

/** Fits titled blocks of entries into a limited number of lines of {@link #COLUMNS} columns. */
@NullMarked
final class Screen {
    static final int COLUMNS = 120;

    private static final String CUT = "...";

    /** A blank line and the title. */
    private static final int HEADING_LINES = 2;

    /**
     * A title and its entries, each of one or more lines.
     *
     * @param head lines that follow the title whenever the block is shown
     * @param weight entries that the block gets per round when lines are short
     */
    record Block(String title, List<String> head, List<List<String>> entries, int weight) {
        /** With a line that counts the entries left out. */
        int height(int shown) {
            return HEADING_LINES
                    + head.size()
                    + entries.subList(0, shown).stream().mapToInt(List::size).sum()
                    + (shown < entries.size() ? 1 : 0);
        }
    }

    private Screen() {}

    /** The lines of all blocks that have entries. Blocks take turns to add their next entries. */
    static List<String> fit(List<Block> all, int linesMax, Style style) {
        List<Block> blocks =
                all.stream().filter(block -> !block.entries().isEmpty()).toList();
        int[] shown = new int[blocks.size()];
        int free = linesMax - blocks.stream().mapToInt(block -> block.height(0)).sum();
        for (boolean hasGrown = true; hasGrown; ) {
            hasGrown = false;
            for (int i = 0; i < shown.length; i++) {
                Block block = blocks.get(i);
                int wanted = Math.min(block.entries().size(), shown[i] + block.weight());
                while (shown[i] < wanted
                        && block.height(shown[i] + 1) - block.height(shown[i]) <= free) {
                    free -= block.height(shown[i] + 1) - block.height(shown[i]);
                    shown[i]++;
                    hasGrown = true;
                }
            }
        }
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < shown.length; i++) {
            Block block = blocks.get(i);
            lines.add("");
            lines.add(style.heading(block.title()));
            lines.addAll(block.head());
            block.entries().subList(0, shown[i]).forEach(lines::addAll);
            int leftOut = block.entries().size() - shown[i];
            if (leftOut > 0) {
                lines.add(style.dim("    and " + leftOut + " more: see the report, or add"
                        + " --summary full"));
            }
        }
        return lines;
    }

    /** Breaks a text at blanks, or inside a word that is too long, and cuts it after some lines. */
    static List<String> wrap(String text, int columns, int linesMax) {
        List<String> lines = new ArrayList<>();
        String rest = text.replace('\n', ' ').strip();
        while (rest.length() > columns && lines.size() < linesMax - 1) {
            int blank = rest.lastIndexOf(' ', columns);
            int end = blank > 0 ? blank : boundary(rest, columns);
            lines.add(rest.substring(0, end).stripTrailing());
            rest = rest.substring(end).stripLeading();
        }
        lines.add(clip(rest, columns));
        return lines;
    }

    /** The text, cut to a width. */
    static String clip(String text, int columns) {
        return text.length() <= columns
                ? text
                : text.substring(0, boundary(text, columns - CUT.length())) + CUT;
    }

    /** An index that does not split a surrogate pair. */
    private static int boundary(String text, int index) {
        return Character.isLowSurrogate(text.charAt(index)) ? index - 1 : index;
    }
}
