package io.biplane.search.failover;

import java.util.Arrays;
import java.util.List;

/** What clients felt when nodes went, with and without virtual clusters. */
public final class DepartureTable {
    private final PhaseRows rows = new PhaseRows("departure", "clusters", 3);

    /** One more cell, over all runs. */
    public void add(Departure departure, boolean isVirtualized, List<DepartureRun> runs) {
        Cell cell = new Cell(
                departure.words(),
                isVirtualized ? "virtualized" : "not virtualized",
                Arrays.stream(Felt.values())
                        .map(felt -> new Phase(
                                felt.words(),
                                departure.published(felt),
                                runs.stream()
                                        .flatMap(run -> run.samples(felt).stream())
                                        .toList()))
                        .toList());
        rows.add(cell);
        for (Phase phase : cell.phases()) {
            if (phase.samples().isEmpty() && phase.published().isPresent()
                    || phase.inside() < phase.samples().size()) {
                if (departure == Departure.ZONE_LOSS && isElectedAgain(phase, runs)) {
                    rows.note(departure.words() + ": " + FailoverTable.SECOND_ELECTION);
                } else {
                    rows.unexplained(cell, phase.name());
                }
            }
        }
        runs.stream()
                .filter(run -> !run.stranded().isEmpty())
                .findFirst()
                .ifPresent(run -> rows.unexplained(
                        cell,
                        "with seed " + run.seed() + " the lease of "
                                + run.stranded().get(0) + ", which no other node has taken,"));
        rows.note(departure.words() + ": " + departure.remark());
        long errors = runs.stream().mapToLong(DepartureRun::errors).sum();
        if (errors > 0) {
            rows.note(cell.event() + ", " + cell.condition() + ": " + errors
                    + " operations ended in an error or unknown.");
        }
    }

    /** Whether these are leases, and one more election explains all that are outside. */
    private static boolean isElectedAgain(Phase phase, List<DepartureRun> runs) {
        Published published = phase.published().orElseThrow();
        return phase.name().equals(Felt.LEASE.words())
                && !phase.samples().isEmpty()
                && runs.stream().allMatch(run -> isElectedAgain(published, run));
    }

    private static boolean isElectedAgain(Published published, DepartureRun run) {
        return run.samples(Felt.LEASE).stream()
                .allMatch(lease ->
                        published.holds(lease.nanos()) || run.isElectedAgain(lease, published));
    }

    public PhaseRows rows() {
        return rows;
    }
}
