package io.biplane.explain.cause;

import io.biplane.kvserver.change.KvServerChange;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.Cause.Kind;
import io.biplane.testbed.detail.OperationPath;
import io.biplane.testbed.result.Lane;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds why nobody could serve a range for a time: what ended its lease, and what it took until
 * somebody had another.
 */
final class LeaseReasons {
    /** Whose holder takes the nodes' heartbeats. */
    static final String LIVENESS = "system.liveness";

    private final Troubles troubles;
    private final List<LeaseGap> gaps;

    LeaseReasons(Troubles troubles, long endNanos) {
        this.troubles = troubles;
        this.gaps = LeaseGap.of(troubles.lanes(), endNanos);
    }

    /** The longest time within a stretch in which nobody could serve one of these ranges. */
    Optional<LeaseGap> longestGap(List<String> ranges, long from, long until) {
        return gaps.stream()
                .filter(gap -> ranges.contains(gap.range()) && gap.nanosWithin(from, until) > 0)
                .max(Comparator.comparingLong(gap -> gap.nanosWithin(from, until)));
    }

    List<Cause> of(LeaseGap gap) {
        List<Cause> chain = new ArrayList<>();
        chain.add(new Cause(
                Kind.LEASE,
                gap.fromNanos(),
                "nobody could serve " + gap.range() + " from " + Troubles.seconds(gap.fromNanos())
                        + (gap.next().isPresent()
                                ? " to " + Troubles.seconds(gap.untilNanos())
                                : " to the end")));
        chain.addAll(end(gap));
        return chain;
    }

    /** What has been sent to a holder may wait for it long after another has taken over. */
    Optional<Cause> stranded(OperationPath.Step wait, LeaseGap gap) {
        boolean isStranded = wait.part() == OperationPath.Part.ASK
                && gap.next().filter(next -> !next.equals(gap.holder())).isPresent()
                && wait.untilNanos() - gap.untilNanos() >= Reasons.TOLD_NANOS_MIN;
        return isStranded
                ? Optional.of(new Cause(
                        Kind.NETWORK,
                        gap.untilNanos(),
                        "what had been sent to " + gap.holder() + " went on waiting for it, until "
                                + Troubles.seconds(wait.untilNanos())))
                : Optional.empty();
    }

    /** What ended the lease before a gap, and what the gap. */
    List<Cause> end(LeaseGap gap) {
        List<Cause> chain = new ArrayList<>(lost(gap));
        if (chain.stream().noneMatch(cause -> cause.kind() == Kind.QUORUM)) {
            withoutQuorum(gap).ifPresent(chain::add);
        }
        List<LeaseGap> unserved = unserved(gap);
        Optional<Cause> unwritten = unwritten(gap, unserved);
        unwritten.ifPresent(chain::add);
        if (unwritten.isPresent() && chain.stream().noneMatch(cause -> cause.kind() == Kind.STEP)) {
            chain.addAll(lost(unserved.get(0)));
        }
        chain.addAll(new QuorumReasons(troubles).of(gap, chain));
        supportKept(gap).ifPresent(chain::add);
        chain.add(takenOver(gap));
        return chain;
    }

    /**
     * The last voter that was bound to the holder for having just started, if it was waited for.
     */
    private Optional<Cause> supportKept(LeaseGap gap) {
        if (!gap.kind().equals("leader")) {
            return Optional.empty();
        }
        String holder = gap.holder();
        return troubles.votersBeside(holder, gap.range(), gap.fromNanos()).stream()
                .flatMap(voter -> troubles
                        .facts()
                        .supportKeptUntil(voter, holder, gap.untilNanos())
                        .filter(until -> until - gap.fromNanos() >= Reasons.TOLD_NANOS_MIN)
                        .filter(until -> until <= gap.untilNanos() || gap.next().isEmpty())
                        .map(until -> new Cause(
                                Kind.LEADERSHIP,
                                Math.min(until, gap.untilNanos()),
                                voter + " had just been started, and withdrew no support of "
                                        + holder + " before " + Troubles.seconds(until)))
                        .stream())
                .max(Comparator.comparingLong(Cause::atNanos));
    }

    /** The longest stretch of a gap in which too few of the range's voters had a process. */
    private Optional<Cause> withoutQuorum(LeaseGap gap) {
        List<String> voters = troubles.voters().of(gap.range(), gap.fromNanos());
        long placedNanos = troubles.voters().sinceNanos(gap.range(), gap.fromNanos());
        List<Trouble> downs = voters.stream()
                .flatMap(voter -> troubles
                        .facts()
                        .withoutReplica(voter, placedNanos, gap.fromNanos(), gap.untilNanos())
                        .stream())
                .toList();
        int tooMany = (voters.size() + 1) / 2;
        return downs.stream()
                .map(one -> Math.max(one.fromNanos(), gap.fromNanos()))
                .flatMap(from -> Minority.from(from, downs, tooMany, gap.untilNanos()).stream())
                .filter(minority -> minority.nanos() >= Reasons.TOLD_NANOS_MIN)
                .max(Comparator.comparingLong(Minority::nanos))
                .map(minority -> new Cause(
                        Kind.QUORUM,
                        minority.fromNanos(),
                        "it had no quorum from " + Troubles.seconds(minority.fromNanos())
                                + (gap.next().isEmpty() && minority.untilNanos() == gap.untilNanos()
                                        ? " to the end"
                                        : " to " + Troubles.seconds(minority.untilNanos()))
                                + ": " + minority.text(voters, troubles.facts())));
    }

    /**
     * A stretch in which too many machines are down at each instant.
     *
     * @param isInTurns whether some went down after its beginning, and others came back for them
     */
    private record Minority(long fromNanos, long untilNanos, List<String> down, boolean isInTurns) {
        /** From an instant until so many are back that the others suffice. */
        static Optional<Minority> from(long from, List<Trouble> all, int tooMany, long endNanos) {
            List<Trouble> down = all.stream()
                    .filter(one -> one.fromNanos() <= from && from < one.untilNanos())
                    .sorted(Comparator.comparingLong(Trouble::untilNanos).reversed())
                    .toList();
            if (down.size() < tooMany || from >= endNanos) {
                return Optional.empty();
            }
            long until = Math.min(endNanos, down.get(tooMany - 1).untilNanos());
            Optional<Minority> next = from(until, all, tooMany, endNanos);
            Set<String> hosts = new TreeSet<>(next.map(Minority::down).orElse(List.of()));
            down.forEach(one -> hosts.add(one.host()));
            return Optional.of(new Minority(
                    from,
                    next.map(Minority::untilNanos).orElse(until),
                    List.copyOf(hosts),
                    next.isPresent()));
        }

        long nanos() {
            return untilNanos - fromNanos;
        }

        String text(List<String> voters, RunFacts facts) {
            boolean hasStart =
                    down.stream().anyMatch(host -> facts.wasStarting(host, fromNanos, untilNanos));
            return String.join(", ", down) + (down.size() == 1 ? " was" : " were")
                    + (hasStart ? " down or starting" : " down")
                    + (isInTurns ? " in turns, with " : ", with ")
                    + down.size() + " of its " + voters.size() + " replicas";
        }
    }

    /**
     * An epoch lease ends for good, and begins again, with a liveness record: while nobody serves
     * their range, neither can be.
     */
    private List<LeaseGap> unserved(LeaseGap gap) {
        String records = SimClusters.beside(gap.holder(), LIVENESS);
        if (!gap.kind().equals("epoch") || gap.range().equals(records)) {
            return List.of();
        }
        return gaps.stream()
                .filter(none -> none.range().equals(records)
                        && none.nanosWithin(gap.fromNanos(), gap.untilNanos()) > 0)
                .toList();
    }

    private static Optional<Cause> unwritten(LeaseGap gap, List<LeaseGap> unserved) {
        long nanos = unserved.stream()
                .mapToLong(none -> none.nanosWithin(gap.fromNanos(), gap.untilNanos()))
                .sum();
        if (nanos < Reasons.TOLD_NANOS_MIN) {
            return Optional.empty();
        }
        LeaseGap last = unserved.get(unserved.size() - 1);
        return Optional.of(new Cause(
                Kind.LEASE,
                last.fromNanos(),
                "no liveness record could be written"
                        + (unserved.size() == 1
                                ? ""
                                : " for " + Troubles.seconds(nanos) + " in all")
                        + ", because nobody could serve " + last.range()
                        + (unserved.size() == 1 ? "" : ", the last time") + " from "
                        + Troubles.seconds(last.fromNanos())
                        + (last.next().isPresent()
                                ? " to " + Troubles.seconds(last.untilNanos())
                                : " to the end")));
    }

    private List<Cause> lost(LeaseGap gap) {
        String holder = gap.holder();
        String rangeId = troubles.voters().idOf(gap.range(), gap.fromNanos());
        Optional<RunFacts.HandOver> handed = troubles.facts()
                .handOver(holder, rangeId, gap.fromNanos(), gap.untilNanos())
                .or(() -> learntLate(gap, rangeId));
        if (handed.isPresent()) {
            return handedOver(gap, handed.get());
        }
        Optional<Trouble> down = troubles.facts().down(holder, gap.fromNanos());
        if (down.isPresent()) {
            return troubles.withStep(
                    new Cause(
                            Kind.PROCESS_DOWN,
                            down.get().fromNanos(),
                            holder + ", which held its lease, " + down.get().text() + " at "
                                    + Troubles.seconds(down.get().fromNanos())),
                    holder);
        }
        String at = " at " + Troubles.seconds(gap.fromNanos());
        String what = switch (gap.kind()) {
            case "epoch" -> holder + "'s liveness record ran out" + at + ", and its lease with it";
            case "leader" ->
                holder + " lost the support of its peers" + at + ", and its lease with it";
            default -> holder + "'s lease ran out" + at;
        };
        return Chains.inTurn(
                new LapseReasons(troubles, gaps).of(gap, what),
                endedOverClock(gap).map(end -> troubles.withStep(holder, end)).orElse(List.of()));
    }

    /** Where a third node leads, the target may apply a hand-over before its holder does. */
    private Optional<RunFacts.HandOver> learntLate(LeaseGap gap, String rangeId) {
        long regained = gaps.stream()
                .filter(later ->
                        later.untilNanos() >= gap.untilNanos() && later.range().equals(gap.range()))
                .filter(later -> later.next().equals(Optional.of(gap.holder())))
                .mapToLong(LeaseGap::untilNanos)
                .min()
                .orElse(Long.MAX_VALUE);
        long until = Math.min(regained, gap.untilNanos() + LapseReasons.RENEWAL_NANOS);
        return troubles.facts()
                .handOver(gap.holder(), rangeId, gap.untilNanos(), until)
                .filter(late -> gap.next().equals(Optional.of(late.target())))
                .map(late -> new RunFacts.HandOver(late.target(), gap.untilNanos()));
    }

    /** By a clock that jumps ahead a lease is over a moment before its holder's process is. */
    private Optional<Trouble> endedOverClock(LeaseGap gap) {
        RunFacts facts = troubles.facts();
        long until = Math.min(gap.untilNanos(), gap.fromNanos() + LapseReasons.RENEWAL_NANOS);
        return facts.withoutProcess(gap.holder(), gap.fromNanos(), until).stream()
                .filter(down -> facts.endedOver(down.host(), down.fromNanos())
                        .equals(Optional.of(Kind.CLOCK)))
                .findFirst();
    }

    /** Nobody serves until the target hears of its lease, or that has run out. */
    private List<Cause> handedOver(LeaseGap gap, RunFacts.HandOver handOver) {
        String target = handOver.target();
        long at = gap.fromNanos();
        String what =
                gap.holder() + " handed its lease to " + target + " at " + Troubles.seconds(at);
        Cause handed = new Cause(Kind.LEASE, at, what);
        if (handOver.appliedNanos() - at >= Reasons.TOLD_NANOS_MIN) {
            return Chains.inTurn(
                    List.of(handed),
                    new MachineReasons(troubles)
                            .commit(gap.holder(), gap.range(), at, handOver.appliedNanos()));
        }
        Optional<Trouble> found = troubles.facts()
                .down(target, at)
                .or(() -> troubles.hindrance(target, at, at + LapseReasons.RENEWAL_NANOS));
        if (found.isPresent()) {
            return Chains.inTurn(List.of(handed), troubles.withStep(target, found.get()));
        }
        List<String> voters = troubles.votersBeside(target, gap.range(), at);
        return troubles.losses(target, at, at + LapseReasons.RENEWAL_NANOS).stream()
                .filter(lost -> voters.contains(lost.from()) || voters.contains(lost.to()))
                .filter(lost -> troubles.isCutAt(lost, at + LapseReasons.RENEWAL_NANOS))
                .findFirst()
                .map(lost -> troubles.withStep(
                        new Cause(Kind.NETWORK, lost.fromNanos(), what + ", which was cut off"),
                        target,
                        lost))
                .orElse(List.of(handed));
    }

    private Cause takenOver(LeaseGap gap) {
        if (gap.next().isEmpty()) {
            boolean isLed = troubles.holder(Lane.Kind.LEADER, gap.range(), gap.untilNanos() - 1)
                    .isPresent();
            return new Cause(
                    isLed ? Kind.LEASE : Kind.LEADERSHIP,
                    gap.untilNanos(),
                    "nobody took over, because "
                            + (isLed
                                    ? "who led its Raft group could not get the lease"
                                    : "its Raft group had elected no leader by the end"));
        }
        String next = gap.next().get();
        String who = next + (next.equals(gap.holder()) ? " could serve again" : " took over")
                + " at " + Troubles.seconds(gap.untilNanos());
        Optional<Lane.Segment> leader =
                troubles.segment(Lane.Kind.LEADER, gap.range(), gap.untilNanos());
        Optional<Long> raised = troubles.facts()
                .last(
                        gap.fromNanos(),
                        gap.untilNanos(),
                        (host, change) -> change instanceof KvServerChange.EpochBumped bumped
                                && SimClusters.beside(host, bumped.node()).equals(gap.holder()));
        if (raised.isPresent()) {
            return new Cause(
                    Kind.LEASE,
                    gap.untilNanos(),
                    who + ", after " + gap.holder() + "'s epoch was raised at "
                            + Troubles.seconds(raised.get()));
        } else if (leader.isPresent() && leader.get().fromNanos() > gap.fromNanos()) {
            return new Cause(
                    Kind.LEADERSHIP,
                    gap.untilNanos(),
                    who + ", after "
                            + (leader.get().value().equals(next)
                                    ? "it"
                                    : leader.get().value())
                            + " was elected to lead its Raft group at "
                            + Troubles.seconds(leader.get().fromNanos()));
        }
        return new Cause(Kind.LEASE, gap.untilNanos(), who);
    }
}
