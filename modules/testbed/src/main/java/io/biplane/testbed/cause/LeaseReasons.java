package io.biplane.testbed.cause;

import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.Cause.Kind;
import io.biplane.testbed.path.Losses;
import io.biplane.testbed.result.Lane;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds why nobody could serve a range for a time: what ended its lease, and what it took until
 * somebody had another.
 */
final class LeaseReasons {
    /** What holds a node up for less than this is not taken to end a lease. Our choice. */
    private static final long RENEWAL_NANOS = 1_000_000_000L;

    /**
     * A lease may end this long after what kept its holder from renewing it. Source: a liveness
     * record lives 6 s and is renewed every 3 s (docs/reference/operations.md §1).
     */
    private static final long BEFORE_EXPIRY_NANOS = 10_000_000_000L;

    /** The renewal that would have kept a lease is due within so long before its end. */
    private static final long DUE_NANOS = BEFORE_EXPIRY_NANOS / 2;

    /** Whose holder takes the nodes' heartbeats. */
    private static final String LIVENESS = "system.liveness";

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
        chain.add(takenOver(gap));
        return chain;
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
                                + ": " + minority.text(voters)));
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

        String text(List<String> voters) {
            return String.join(", ", down) + (down.size() == 1 ? " was" : " were")
                    + (isInTurns ? " down in turns, with " : " down, with ")
                    + down.size() + " of its " + voters.size() + " replicas";
        }
    }

    private Optional<Trouble> down(String host, long atNanos) {
        return troubles.facts().withoutProcess(host, atNanos, atNanos).stream().findFirst();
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
        Optional<String> target = troubles.facts().handedTo(holder, gap.fromNanos());
        if (target.isPresent()) {
            return handedOver(gap, target.get());
        }
        Optional<Trouble> down = down(holder, gap.fromNanos());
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
        return lapsed(gap, what);
    }

    /** Nobody serves until the target hears of its lease, or that has run out. */
    private List<Cause> handedOver(LeaseGap gap, String target) {
        long at = gap.fromNanos();
        String what =
                gap.holder() + " handed its lease to " + target + " at " + Troubles.seconds(at);
        Cause handed = new Cause(Kind.LEASE, at, what);
        Optional<Trouble> found =
                down(target, at).or(() -> troubles.hindrance(target, at, at + RENEWAL_NANOS));
        if (found.isPresent()) {
            return Chains.inTurn(List.of(handed), troubles.withStep(target, found.get()));
        }
        return troubles.losses(target, at, at + RENEWAL_NANOS).stream()
                .filter(lost -> troubles.isCutAt(lost, at + RENEWAL_NANOS))
                .findFirst()
                .map(lost -> troubles.withStep(
                        new Cause(Kind.NETWORK, lost.fromNanos(), what + ", which was cut off"),
                        target,
                        lost))
                .orElse(List.of(handed));
    }

    /** What lasts until a lease ends, and is enough to end it, comes before what does not. */
    private List<Cause> lapsed(LeaseGap gap, String what) {
        String holder = gap.holder();
        long at = gap.fromNanos();
        Optional<Trouble> hindered = troubles.hindrance(holder, at - BEFORE_EXPIRY_NANOS, at);
        Optional<Losses.Stretch> lost = lostRenewals(gap);
        List<Trouble> others = othersOut(gap);
        List<String> voters = troubles.votersBeside(holder, gap.range(), at);
        List<String> out = others.stream().map(Trouble::host).toList();
        boolean isAlone = isMost(voters, out::contains);
        List<String> cutOff = cutOff(gap);
        boolean isCut =
                !isAlone && isMost(voters, node -> out.contains(node) || cutOff.contains(node))
                        || gap.kind().equals("epoch") && cutOff.contains(judge(gap));
        boolean isGrave = hindered.filter(found -> isGrave(found, at)).isPresent();
        if (isGrave || hindered.isPresent() && !isCut && !isAlone) {
            Trouble found = hindered.get();
            Cause why = new Cause(found.kind(), found.fromNanos(), "it " + found.since());
            return troubles.withStep(because(what, why), holder);
        }
        Optional<Cause> late = renewedLate(gap);
        if (late.isPresent()) {
            return List.of(because(what, late.get()));
        }
        if (isCut || lost.isPresent() && !isAlone) {
            return troubles.withStep(because(what, whyLost(gap, lost.get())), holder, lost.get());
        }
        if (others.isEmpty()) {
            return troubles.withStep(
                    wrongClock(gap)
                            .map(why -> because(what, why))
                            .orElse(new Cause(Kind.LEASE, at, what)),
                    holder);
        }
        List<Cause> chain = List.of(because(what, whyUnheard(gap, others)));
        for (Trouble other : others) {
            List<Cause> own = troubles.withStep(other.host(), other);
            chain = Chains.inTurn(chain, own.subList(1, own.size()));
        }
        return chain;
    }

    /**
     * The holder has put its renewals off, as buggify lets it. That happens often and seldom ends a
     * lease, so any fault of the time is the better reason.
     */
    private Optional<Cause> renewedLate(LeaseGap gap) {
        long at = gap.fromNanos();
        if (gap.kind().equals("expiration") || troubles.hasFault(at - BEFORE_EXPIRY_NANOS, at)) {
            return Optional.empty();
        }
        BuggifyPoint point = gap.kind().equals("epoch")
                ? BuggifyPoint.LIVENESS_BEAT_SKIPPED
                : BuggifyPoint.SUPPORT_ASKED_LATE;
        List<Long> fired = troubles.facts().fired(point, gap.holder(), at - DUE_NANOS, at);
        return fired.stream()
                .findFirst()
                .map(first -> new Cause(
                        Kind.LEASE,
                        first,
                        "buggify's " + point.word() + " fired there "
                                + (fired.size() == 1
                                        ? "at " + Troubles.seconds(first)
                                        : fired.size() + " times from " + Troubles.seconds(first)
                                                + " on")));
    }

    /** Whether it lasts until about then, and is enough to keep a renewal from being made. */
    private boolean isGrave(Trouble found, long at) {
        return found.touches(at - RENEWAL_NANOS, at)
                && Math.min(troubles.delayNanos(found), found.nanosWithin(0, at)) >= RENEWAL_NANOS;
    }

    private static boolean isMost(List<String> nodes, Predicate<String> isMeant) {
        return 2 * nodes.stream().filter(isMeant).count() > nodes.size();
    }

    /** The nodes between which and the holder nothing passed when its lease ended. */
    private List<String> cutOff(LeaseGap gap) {
        long at = gap.fromNanos();
        return troubles.losses(gap.holder(), at - BEFORE_EXPIRY_NANOS, at).stream()
                .filter(lost -> troubles.isCutAt(lost, at))
                .map(lost -> lost.from().equals(gap.holder()) ? lost.to() : lost.from())
                .toList();
    }

    /** Who had the lease of the liveness range then; empty for nobody. */
    private String judge(LeaseGap gap) {
        return troubles.holder(
                        Lane.Kind.LEASE,
                        SimClusters.beside(gap.holder(), LIVENESS),
                        gap.fromNanos())
                .orElse("");
    }

    private static Cause because(String what, Cause why) {
        return new Cause(why.kind(), why.atNanos(), what + ", because " + why.text());
    }

    /**
     * Nodes other than the holder whose processes were down, or which or whose disks stood still,
     * when its lease ended, the first to go first.
     */
    private List<Trouble> othersOut(LeaseGap gap) {
        long at = gap.fromNanos();
        List<Trouble> out = new ArrayList<>();
        for (String node : troubles.nodes()) {
            if (!node.equals(gap.holder())) {
                down(node, at)
                        .or(() -> troubles.facts()
                                .condition(node, at, at, Kind.PAUSE)
                                .filter(pause -> at - pause.fromNanos() >= RENEWAL_NANOS))
                        .or(() -> troubles.hindrance(node, at, at)
                                .filter(found -> found.kind() == Kind.DISK && isGrave(found, at)))
                        .ifPresent(out::add);
            }
        }
        out.sort(Comparator.comparingLong(Trouble::fromNanos));
        return out;
    }

    /** Nothing is wrong with the holder: whoever has to agree to its lease is not there. */
    private static Cause whyUnheard(LeaseGap gap, List<Trouble> others) {
        String who = others.stream().map(Trouble::host).collect(Collectors.joining(", "));
        String down = others.size() == 1 ? " was down" : " were down";
        boolean areDown = others.stream().allMatch(out -> out.kind() == Kind.PROCESS_DOWN);
        return new Cause(
                Kind.QUORUM,
                others.get(0).fromNanos(),
                (gap.kind().equals("epoch") ? "its heartbeats" : "its renewals")
                        + " found no quorum while " + who + (areDown ? down : " did not answer"));
    }

    /** Leases end by the clock: one that is wrong ends them too early. */
    private Optional<Cause> wrongClock(LeaseGap gap) {
        return troubles.clockStep(
                        gap.holder(), gap.fromNanos() - BEFORE_EXPIRY_NANOS, gap.fromNanos())
                .map(from -> new Cause(
                        Kind.CLOCK,
                        from,
                        "its clock was wrong from " + Troubles.seconds(from) + " on"));
    }

    /** What was lost of that by which a node renews what its leases hang on. */
    private Optional<Losses.Stretch> lostRenewals(LeaseGap gap) {
        String holder = gap.holder();
        String judge = judge(gap);
        return troubles
                .losses(holder, gap.fromNanos() - BEFORE_EXPIRY_NANOS, gap.fromNanos())
                .stream()
                .filter(lost -> troubles.mayMatterAt(lost, gap.fromNanos() - RENEWAL_NANOS))
                .max(Comparator.comparing(
                                (Losses.Stretch lost) -> troubles.isCutAt(lost, gap.fromNanos()))
                        .thenComparing(
                                lost -> lost.from().equals(judge) || lost.to().equals(judge))
                        .thenComparing(lost -> lost.from().equals(gap.holder()))
                        .thenComparing(Losses.Stretch::count));
    }

    private static Cause whyLost(LeaseGap gap, Losses.Stretch lost) {
        String beats = gap.kind().equals("epoch") ? "heartbeats" : "messages";
        return new Cause(
                Kind.NETWORK,
                lost.fromNanos(),
                (lost.from().equals(gap.holder())
                                ? "its " + beats + " to " + lost.to()
                                : "the messages of " + lost.from() + " to it")
                        + " were lost from " + Troubles.seconds(lost.fromNanos()) + " on");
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
                                    : "no replica of it gathered a quorum to lead its Raft group"));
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
