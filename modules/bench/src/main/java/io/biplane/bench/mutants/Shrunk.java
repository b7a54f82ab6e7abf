package io.biplane.bench.mutants;

import io.biplane.runner.shrink.Size;

import java.util.ArrayList;
import java.util.List;

/**
 * What shrinking made of the run that found a planted bug.
 *
 * @param seconds processor time it took
 * @param replays of {@link #REPLAYS} runs of the small file, those that failed alike and took the
 *     same course
 * @param story what happens in the small file, as {@code biplane shrink} tells it
 */
record Shrunk(Amount before, Amount after, int seconds, int replays, List<String> story) {
    static final int REPLAYS = 20;

    /** Of the cells of {@link #text}. */
    static final String HEAD = "operations\tsteps\tnanos\tdecisions\tfaults\toperations left"
            + "\tsteps left\tnanos left\tdecisions left\tfaults left\ts\treplays\tstory";

    private static final int AMOUNT_CELLS = 5;
    private static final int FIGURE_CELLS = 2 * AMOUNT_CELLS + 2;

    /**
     * How much there is in a run.
     *
     * @param decisions draws of all streams from the run's zero on
     * @param faults those of its steps in which something goes wrong, as a swarm counts them
     */
    record Amount(Size size, long decisions, long faults) {
        private String text() {
            return size.operations() + (size.closedLoads() == 0 ? "" : "+" + size.closedLoads())
                    + "\t" + size.steps() + "\t" + size.nanos() + "\t" + decisions + "\t" + faults;
        }

        private static Amount of(List<String> cells) {
            String[] load = cells.get(0).split("\\+");
            return new Amount(
                    new Size(
                            Long.parseLong(load[0]),
                            load.length == 1 ? 0 : Integer.parseInt(load[1]),
                            Integer.parseInt(cells.get(1)),
                            Long.parseLong(cells.get(2))),
                    Long.parseLong(cells.get(3)),
                    Long.parseLong(cells.get(4)));
        }
    }

    Shrunk {
        story = story.stream().map(line -> line.replaceAll("[\\t\\r\\n]", " ")).toList();
    }

    /** One line; each of the story's is a cell at its end. */
    String text() {
        List<String> cells =
                new ArrayList<>(List.of(before.text(), after.text(), seconds + "\t" + replays));
        cells.addAll(story);
        return String.join("\t", cells);
    }

    /** Reads {@link #text}. */
    static Shrunk parse(String line) {
        List<String> cells = List.of(line.split("\t"));
        return new Shrunk(
                Amount.of(cells),
                Amount.of(cells.subList(AMOUNT_CELLS, cells.size())),
                Integer.parseInt(cells.get(FIGURE_CELLS - 2)),
                Integer.parseInt(cells.get(FIGURE_CELLS - 1)),
                cells.subList(FIGURE_CELLS, cells.size()));
    }

    /** For people: {@code 799 → 1 operations, 9 → 1 steps}. */
    String words() {
        boolean isOpen = before.size().closedLoads() == 0;
        return (isOpen
                        ? before.size().operations() + " → " + after.size().operations()
                                + " operations"
                        : before.size().load() + " → " + after.size().load())
                + ", " + before.size().steps() + " → " + after.size().steps() + " steps";
    }
}
