package io.biplane.bench.mutants;

import io.biplane.runner.sweep.FailureClass;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What the search for one planted bug came to.
 *
 * @param bug its name
 * @param seconds processor time it took
 * @param seeds how many were run
 * @param reached in how many of them the bug did something
 * @param shrunk empty when it was not found, or not in a scenario, or nobody asked
 */
record Finding(
        String bug,
        Plan plan,
        int seconds,
        int seeds,
        int reached,
        Caught caught,
        Optional<Shrunk> shrunk) {
    static final String HEAD = "bug\tscenario\tbudget s\ts\tseeds\treached\tseed\tfailures";

    /**
     * What there was to look with.
     *
     * @param scenario file name without ending
     * @param budgetSeconds processor time
     */
    record Plan(String scenario, int budgetSeconds) {}

    /** The seed that found a bug, and all that broke with it, the worst first; 0 when none did. */
    record Caught(long seed, List<String> failures) {
        static final Caught NOT = new Caught(0, List.of());

        Caught {
            failures = List.copyOf(failures);
        }

        String worst() {
            return failures.get(0);
        }
    }

    /** Of what was printed for a bug; the last seed that broke is the one that counts. */
    static Finding of(PlantedBug bug, long budgetNanos, List<SeedLine> lines) {
        // Without a line the first seed took it all.
        long nanos = lines.isEmpty() ? budgetNanos : lines.get(lines.size() - 1).processorNanos();
        return new Finding(
                bug.name(),
                new Plan(bug.scenario().replaceAll(".*/|\\.yaml$", ""), seconds(budgetNanos)),
                seconds(nanos),
                lines.size(),
                (int) lines.stream().filter(line -> line.marks() > 0).count(),
                lines.stream()
                        .filter(SeedLine::isFound)
                        .reduce((earlier, later) -> later)
                        .map(line -> new Caught(line.seed(), line.failures()))
                        .orElse(Caught.NOT),
                Optional.empty());
    }

    static int seconds(long nanos) {
        return (int) Math.max(1, Math.round(nanos / 1e9));
    }

    boolean isFound() {
        return !caught.failures().isEmpty();
    }

    /** The same bug, which nothing is known to have found: its seed breaks without it too. */
    Finding withoutProof() {
        return new Finding(bug, plan, seconds, seeds, reached, Caught.NOT, Optional.empty());
    }

    Finding with(Shrunk small) {
        return new Finding(bug, plan, seconds, seeds, reached, caught, Optional.of(small));
    }

    /** For people. */
    String words() {
        return bug + ": "
                + (isFound()
                        ? "seed " + caught.seed() + ", " + seconds + " s: "
                                + FailureClass.inWords(caught.worst())
                                + shrunk.map(small -> "; " + small.words()).orElse("")
                        : "not found by " + seeds + " seeds in " + seconds + " s; " + reached
                                + " met it");
    }

    /** A line of a table; each failure is a cell at its end. */
    String text() {
        return String.format(
                Locale.ROOT,
                "%s\t%s\t%d\t%d\t%d\t%d\t%d\t%s",
                bug,
                plan.scenario(),
                plan.budgetSeconds(),
                seconds,
                seeds,
                reached,
                caught.seed(),
                String.join("\t", caught.failures()));
    }

    /** Reads {@link #text}. */
    static Finding parse(String line) {
        String[] cells = line.split("\t");
        return new Finding(
                cells[0],
                new Plan(cells[1], Integer.parseInt(cells[2])),
                Integer.parseInt(cells[3]),
                Integer.parseInt(cells[4]),
                Integer.parseInt(cells[5]),
                new Caught(Long.parseLong(cells[6]), List.of(cells).subList(7, cells.length)),
                Optional.empty());
    }
}
