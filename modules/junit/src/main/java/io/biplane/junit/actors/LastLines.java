package io.biplane.junit.actors;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The end of a log, for a failure's message. Of a long row of lines that say nothing new only the
 * first and the last stay: a heartbeat would push out all that matters.
 */
final class LastLines {
    /** As many as fit on a screen. */
    static final int LINES_MAX = 40;

    /** Of such a row, so many stay at its beginning and at its end. Our choice. */
    private static final int FIRST = 8;

    private static final int LAST = 4;

    private final List<Entry> entries = new ArrayList<>();
    /** What the latest row says. */
    private final Set<String> row = new TreeSet<>();
    /** Lines that have made room. */
    private long before;
    /** How many of the latest lines have said nothing new. */
    private long repeated;

    /**
     * A line, or some that are left out.
     *
     * @param what the line without its time
     */
    private record Entry(String line, String what, long count) {
        static Entry leftOut(long count) {
            return new Entry("  … " + count + " lines like these", "", count);
        }
    }

    /** @param what the line without its time; not empty */
    void add(String line, String what) {
        // What is left out is like a line at the row's beginning; anything else ends the row.
        boolean isKnown = repeated < FIRST
                ? entries.stream().anyMatch(entry -> entry.what().equals(what))
                : row.contains(what);
        repeated = isKnown ? repeated + 1 : 0;
        if (isKnown) {
            row.add(what);
        } else {
            row.clear();
        }
        entries.add(new Entry(line, what, 1));
        // A single line is shorter than saying that it is left out.
        long between = repeated - FIRST - LAST;
        if (between >= 2) {
            int end = entries.size() - LAST;
            entries.subList(end - 2, end).clear();
            entries.add(end - 2, Entry.leftOut(between));
        }
        if (entries.size() > LINES_MAX) {
            before += entries.remove(0).count();
        }
    }

    /** With a line before them that says how many there were more. */
    List<String> lines() {
        List<String> lines = new ArrayList<>(entries.stream().map(Entry::line).toList());
        if (before > 0) {
            lines.add(0, "  … " + before + " lines before");
        }
        return lines;
    }
}
