package io.biplane.bench.mutants;

import java.util.List;
import java.util.stream.Collectors;

/**
 * What one seed came to: {@code seed<TAB>7<TAB>marks<TAB>nanos}, and a cell for each failure.
 *
 * @param marks how often the planted bug did something
 * @param processorNanos what the process had used when the run was over, its start included
 * @param failures all that was broken, the worst first; none when everything held
 */
record SeedLine(long seed, long marks, long processorNanos, List<String> failures) {
    private static final String HEAD = "seed\t";
    private static final int FIGURE_CELLS = 4;

    SeedLine {
        failures = List.copyOf(failures);
    }

    /** Whether the seed was broken, and the bug may have done it. */
    boolean isFound() {
        return !failures.isEmpty() && marks > 0;
    }

    /** The same of a search that had used so much before. */
    SeedLine after(long nanos) {
        return new SeedLine(seed, marks, nanos + processorNanos, failures);
    }

    String text() {
        return HEAD + seed + "\t" + marks + "\t" + processorNanos
                + failures.stream()
                        .map(failure -> "\t" + failure.replaceAll("\\s+", " "))
                        .collect(Collectors.joining());
    }

    /** Those among lines that a process printed. */
    static List<SeedLine> in(List<String> lines) {
        return lines.stream()
                .filter(line -> line.startsWith(HEAD))
                .map(line -> List.of(line.split("\t")))
                .map(cells -> new SeedLine(
                        Long.parseLong(cells.get(1)),
                        Long.parseLong(cells.get(2)),
                        Long.parseLong(cells.get(3)),
                        cells.subList(FIGURE_CELLS, cells.size())))
                .toList();
    }
}
