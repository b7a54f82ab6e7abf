package io.biplane.search.failover;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** A table with a row for each phase of each cell, and what is to be said below it. */
public final class PhaseRows {
    private static final String ROW = "%-15s %-16s %-21s %5s  %-25s %-11s %s";

    private final String heading;
    private final int decimals;
    private final List<String> lines = new ArrayList<>();
    /** Below the table, each once. */
    private final Set<String> notes = new LinkedHashSet<>();

    private final List<Cell> cells = new ArrayList<>();
    private boolean isExplained = true;

    /**
     * @param event heads the first column
     * @param condition heads the second
     * @param decimals of seconds
     */
    PhaseRows(String event, String condition, int decimals) {
        this.heading = row(event, condition, "phase", "times", "seconds", "published", "inside");
        this.decimals = decimals;
    }

    private static String row(Object... columns) {
        return String.format(Locale.ROOT, ROW, columns).stripTrailing();
    }

    /** A row for each phase that was seen, or of which something is published. */
    void add(Cell cell) {
        cells.add(cell);
        for (Phase phase : cell.phases()) {
            if (!phase.samples().isEmpty() || phase.published().isPresent()) {
                lines.add(row(
                        cell.event(),
                        cell.condition(),
                        phase.name(),
                        phase.samples().size(),
                        phase.spread(decimals),
                        phase.published().map(Published::toString).orElse("-"),
                        phase.insidePercent()));
            }
        }
    }

    void note(String text) {
        notes.add(text);
    }

    /** Notes that a phase is not as published, for no known reason. */
    void unexplained(Cell cell, String phase) {
        isExplained = false;
        note(cell.event() + ", " + cell.condition() + ": " + phase
                + " is outside the published times, and nothing explains it.");
    }

    /** Notes that a cell shows nothing, which is no agreement with what is published. */
    void unmeasured(Cell cell) {
        isExplained = false;
        note(
                cell.event() + ", " + cell.condition()
                        + ": nothing was measured, as the node had no such lease when it failed; give it more --failures.");
    }

    /** Whether everything is as published, or known to differ. */
    public boolean isExplained() {
        return isExplained;
    }

    /** The table and its notes, a line end at its end; empty without rows. */
    public String text() {
        String below = notes.isEmpty() ? "" : "\n" + String.join("\n", notes) + "\n";
        return lines.isEmpty() ? "" : heading + "\n" + String.join("\n", lines) + "\n" + below;
    }

    /** What was added, in that order. */
    public List<Cell> cells() {
        return List.copyOf(cells);
    }
}
