package io.biplane.search.failover;

import io.biplane.kv.api.LeaseKind;
import io.biplane.search.failover.Takeover.Moment;

import java.util.List;
import java.util.Optional;

/** What became of the ranges of failed nodes, and why where that is not as published. */
public final class FailoverTable {
    private static final String PEAKS =
            "first served: The published upper end is the longest wait of a client that Cockroach Labs "
                    + "measured under such failures. A request that went to a silent node waits "
                    + "until the connection is given up, after 6 s.";

    static final String SECOND_ELECTION =
            "Some ranges needed a second election, of which the published sums have one: a replica "
                    + "asked for votes while another still supported the dead leader, or votes were "
                    + "split.";

    private static final String QUIESCED =
            "Under an epoch lease an idle range is quiesced and runs no election timer: it elects "
                    + "when its leader's liveness has expired.";

    private final PhaseRows rows = new PhaseRows("failure", "lease", 2);

    /** One more cell: all ranges with one kind of lease after one kind of failure. */
    public void add(Failure failure, LeaseKind kind, List<Takeover> takeovers) {
        Cell cell = Cell.of(failure, kind, takeovers);
        rows.add(cell);
        rows.note(PEAKS);
        if (takeovers.isEmpty()) {
            rows.unmeasured(cell);
        }
        for (Takeover takeover : takeovers) {
            for (Moment moment : Moment.values()) {
                if (!takeover.isAsPublished(moment)) {
                    whyOutside(failure, takeover, moment)
                            .ifPresentOrElse(
                                    why -> rows.note(failure.words() + ": " + why),
                                    () -> rows.unexplained(cell, moment.words()));
                }
            }
        }
    }

    private static Optional<String> whyOutside(Failure failure, Takeover takeover, Moment moment) {
        Long nanos = takeover.nanos().get(moment);
        Optional<String> own = Optional.of(failure.whyOutside());
        if (nanos == null) {
            // Only a stuck store keeps its ranges for good, and only under leases that need no
            // extending.
            boolean mayLack = takeover.kind() != LeaseKind.EXPIRATION || moment == Moment.SERVED;
            return own.filter(why -> failure == Failure.STUCK_ACTOR && mayLack);
        }
        Published heldUp = Published.of(moment, takeover.kind())
                .orElseThrow()
                .extended(failure.delaySecondsMax());
        Long elected = takeover.nanos().get(Moment.ELECTED);
        boolean isByElection =
                elected != null && (moment == Moment.ELECTED || moment == Moment.TAKEN);
        if (isByElection && wasQuiesced(takeover, nanos)) {
            return Optional.of(QUIESCED);
        }
        // Before elections are counted: those against a leader that is still heard lead nowhere.
        if (heldUp.holds(nanos)) {
            return own;
        }
        return Optional.of(SECOND_ELECTION)
                .filter(why -> isByElection
                        && heldUp.holdsWithSecondElection(
                                nanos, elected, takeover.elections(nanos)));
    }

    private static boolean wasQuiesced(Takeover takeover, long nanos) {
        boolean isTakenInTime = takeover.isAsPublished(Moment.TAKEN)
                && nanos >= takeover.nanos().getOrDefault(Moment.ENDED, Long.MAX_VALUE);
        // Its liveness may lapse though it keeps its lease, as when its stuck store has the
        // liveness range.
        boolean hasLapsed = takeover.nanos().containsKey(Moment.NOTICED)
                && !takeover.nanos().containsKey(Moment.TAKEN)
                && Published.of(Moment.ENDED, LeaseKind.EPOCH).orElseThrow().holds(nanos);
        return takeover.kind() == LeaseKind.EPOCH && (isTakenInTime || hasLapsed);
    }

    public PhaseRows rows() {
        return rows;
    }
}
