package io.biplane.testbed.replication;

import io.biplane.base.key.Timestamp;
import io.biplane.recovery.change.ReplicationStatus;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.replication.ClientLedger.Ended;
import io.biplane.testbed.result.StreamCourse;
import io.biplane.testbed.verdict.Finding;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Checks and measures one stream at the end of a run. */
public final class StreamAudit {
    private final String stream;
    private final StreamWatch watch;
    private final List<Leg> legs;
    private final List<LegComparison> comparisons = new ArrayList<>();
    private final List<String> loads;
    private final List<Ended> operations;

    /** The operations, and the commits of sessions outside the loads. */
    private final List<Ended> confirmed;

    private final Zero zero;

    /**
     * The run's zero.
     *
     * @param wallNanos what a true clock showed then
     */
    public record Zero(long atNanos, long wallNanos) {}

    /** @param loads the names of those that began on the stream's source */
    public StreamAudit(
            String stream, StreamWatch watch, ClientLedger ledger, List<String> loads, Zero zero) {
        this.stream = stream;
        this.watch = watch;
        this.legs = watch.legs(stream);
        this.loads = List.copyOf(loads);
        this.operations = ledger.of(loads);
        this.confirmed = Stream.concat(operations.stream(), ledger.otherCommits().stream())
                .toList();
        this.zero = zero;
        for (Leg leg : legs) {
            long untilNanos = legs.stream()
                    .filter(later -> later.to().equals(leg.from())
                            && later.beganAtNanos() > leg.beganAtNanos())
                    .mapToLong(Leg::beganAtNanos)
                    .min()
                    .orElse(CommittedVersions.NEVER);
            comparisons.add(new LegComparison(
                    leg,
                    watch.committed(leg.from()),
                    watch.committed(leg.to()),
                    untilNanos,
                    this::text));
        }
    }

    private String text(Timestamp time) {
        return String.format(Locale.ROOT, "%.3fs", sinceZero(time) / 1e9);
    }

    private long sinceZero(Timestamp time) {
        return time.wallNanos() - zero.wallNanos();
    }

    private long sinceZero(long atNanos) {
        return atNanos - zero.atNanos();
    }

    /** The check {@code standby_equal}. */
    public Finding finding() {
        List<String> compared = new ArrayList<>();
        for (int i = 0; i < legs.size(); i++) {
            Leg leg = legs.get(i);
            LegComparison comparison = comparisons.get(i);
            if (comparison.time().isZero()) {
                continue;
            }
            Optional<Finding> broken = comparison
                    .difference(operations)
                    .map(found -> Finding.broken(
                                    "in " + leg.to() + ", " + found.detail(),
                                    sinceZero(found.atNanos()))
                            .signed(found.kind()));
            if (broken.isPresent()) {
                return broken.get();
            }
            compared.add(leg.to() + " equals " + leg.from() + " at the "
                    + (leg.isComplete() ? "failover" : "replicated") + " time "
                    + text(comparison.time()) + " (" + comparison.rowCount() + " keys)");
        }
        // The comparison is of what was committed, which the standby may have lost since.
        if (!compared.isEmpty()
                && !legs.getLast().isComplete()
                && !watch.hasData(legs.getLast().to())) {
            return Finding.unknown(
                    "no running node has the data of " + legs.getLast().to() + " at the end");
        }
        return compared.isEmpty()
                ? Finding.unknown("stream " + stream
                        + (legs.isEmpty()
                                ? " was never created"
                                : " did not finish its initial scan"))
                : Finding.held(String.join("; ", compared));
    }

    /** What happened until the run's end, which counts from its zero. */
    public StreamCourse course(long endNanos) {
        return new StreamCourse(
                stream,
                IntStream.range(0, legs.size())
                        .filter(i -> sinceZero(legs.get(i).beganAtNanos()) <= endNanos)
                        .mapToObj(i -> course(legs.get(i), comparisons.get(i), endNanos))
                        .toList());
    }

    private StreamCourse.Leg course(Leg leg, LegComparison comparison, long runEndNanos) {
        long endNanos = Math.min(runEndNanos, sinceZero(leg.endedAtNanos()));
        List<StreamCourse.Status> statuses = new ArrayList<>();
        long untilNanos = endNanos;
        for (int i = leg.statuses().size() - 1; i >= 0; i--) {
            Leg.Entered entered = leg.statuses().get(i);
            // A stream that starts complete had statuses before the zero.
            if (sinceZero(entered.atNanos()) <= endNanos && untilNanos >= 0) {
                statuses.add(
                        0,
                        new StreamCourse.Status(
                                entered.status(),
                                Math.max(0, sinceZero(entered.atNanos())),
                                untilNanos));
                untilNanos = sinceZero(entered.atNanos());
            }
        }
        long stoppedAtNanos = sinceZero(
                leg.enteredAtNanos(ReplicationStatus.FAILING_OVER).orElse(CommittedVersions.NEVER));
        long laggingUntilNanos = leg.failure().isPresent()
                ? Math.min(runEndNanos, sinceZero(leg.replacedAtNanos()))
                : Math.min(endNanos, stoppedAtNanos);
        return new StreamCourse.Leg(
                leg.from(),
                leg.to(),
                leg.plan().isFailback(),
                lag(leg, laggingUntilNanos),
                statuses,
                leg
                        .enteredAtNanos(
                                ReplicationStatus.PENDING_FAILOVER, ReplicationStatus.FAILING_OVER)
                        .stream()
                        .map(this::sinceZero)
                        .filter(atNanos -> atNanos <= endNanos && !isTrial(leg))
                        .mapToObj(atNanos -> failover(leg, comparison, atNanos, runEndNanos))
                        .findFirst(),
                leg.failure()
                        .filter(_ -> sinceZero(leg.endedAtNanos()) <= runEndNanos)
                        .map(reason -> new StreamCourse.End(endNanos, reason)),
                Backlogs.of(
                        leg,
                        watch.committed(leg.from()),
                        watch.committed(leg.to()),
                        zero,
                        zero.atNanos() + Math.min(endNanos, stoppedAtNanos)));
    }

    /**
     * Whether the source kept its clients and its writes after a failover, so that none is lost.
     */
    private boolean isTrial(Leg leg) {
        int next = legs.indexOf(leg) + 1;
        boolean isReversed = next < legs.size() && legs.get(next).to().equals(leg.from());
        if (!leg.isComplete() || leg.movesClients() || isReversed) {
            return false;
        }
        long completedAtNanos = sinceZero(leg.completedAtNanos().orElseThrow());
        return operations.stream()
                .anyMatch(operation -> operation.doneAtNanos() > completedAtNanos
                        && SimClusters.nameIn(operation.gateway())
                                .equals(SimClusters.nameIn(leg.from())));
    }

    private List<StreamCourse.Lag> lag(Leg leg, long endNanos) {
        List<StreamCourse.Lag> corners = new ArrayList<>();
        leg.checkpoints().forEach((time, storedAtNanos) -> {
            long fromNanos = Math.max(0, sinceZero(storedAtNanos));
            long untilNanos = Optional.ofNullable(leg.checkpoints().higherEntry(time))
                    .map(next -> Math.min(endNanos, sinceZero(next.getValue())))
                    .orElse(endNanos);
            if (fromNanos <= endNanos && untilNanos >= 0) {
                corners.add(new StreamCourse.Lag(fromNanos, fromNanos - sinceZero(time)));
                corners.add(new StreamCourse.Lag(untilNanos, untilNanos - sinceZero(time)));
            }
        });
        return corners;
    }

    private StreamCourse.Failover failover(
            Leg leg, LegComparison comparison, long requestedAtNanos, long endNanos) {
        // A restore may have taken some loads elsewhere.
        List<String> waiting = leg.clientSwitch().map(Leg.Switch::loads).orElse(loads);
        ClientWaits waits = new ClientWaits(
                operations.stream().filter(one -> waiting.contains(one.load())).toList(),
                one -> one.doneAtNanos() > requestedAtNanos
                        && SimClusters.nameIn(one.gateway()).equals(SimClusters.nameIn(leg.to())));
        long reversedAtNanos = legs.stream()
                .filter(later -> later.beganAtNanos() > leg.beganAtNanos())
                .mapToLong(later -> sinceZero(later.beganAtNanos()))
                .min()
                .orElse(Long.MAX_VALUE);
        return new StreamCourse.Failover(
                requestedAtNanos,
                sinceZero(leg.failoverTime()),
                leg.completedAtNanos().stream()
                        .map(this::sinceZero)
                        .filter(atNanos -> atNanos <= endNanos)
                        .mapToObj(atNanos ->
                                completion(leg, comparison, waits, requestedAtNanos, atNanos))
                        .findFirst(),
                waits.longestOutage(waiting),
                leg.clientSwitch()
                        .map(change -> waits.handover(
                                sinceZero(change.decidedAtNanos()),
                                sinceZero(change.atNanos()),
                                reversedAtNanos)));
    }

    private StreamCourse.Completion completion(
            Leg leg,
            LegComparison comparison,
            ClientWaits waits,
            long requestedAtNanos,
            long atNanos) {
        List<StreamCourse.LostWrite> lost =
                comparison.lostWrites(confirmed).stream().map(Ended::asLost).toList();
        return new StreamCourse.Completion(
                atNanos,
                comparison.writes(confirmed).size(),
                lost,
                leg.isPlanned() && lost.isEmpty()
                        ? 0
                        : waits.rpoNanos(
                                sinceZero(leg.failoverTime()),
                                requestedAtNanos,
                                watch.downNanos(leg.from(), zero.atNanos() + requestedAtNanos),
                                lost));
    }
}
