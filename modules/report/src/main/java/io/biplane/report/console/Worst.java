package io.biplane.report.console;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What a terminal shows of a list that grows with the firings of a run.
 *
 * @param shown in their order
 * @param leftOut how many others there are
 */
record Worst<T>(List<T> shown, int leftOut) {
    /** Our choice: a few screens, and all of most runs. */
    static final int SHOWN_MAX = 40;

    /** The greatest by an order; of equal ones the first. */
    static <T> Worst<T> of(List<T> all, Comparator<T> order) {
        List<T> shown = IntStream.range(0, all.size())
                .boxed()
                .sorted(Comparator.comparing(all::get, order.reversed()))
                .limit(SHOWN_MAX)
                .sorted()
                .map(all::get)
                .toList();
        return new Worst<>(shown, all.size() - shown.size());
    }

    /** A line on the others, if there are any: what they are, and the file that has all. */
    Optional<String> rest(String things, String file) {
        return leftOut == 0
                ? Optional.empty()
                : Optional.of("    these are the worst " + shown.size() + " of "
                        + (shown.size() + leftOut) + " " + things + "; " + file + " has all");
    }
}
