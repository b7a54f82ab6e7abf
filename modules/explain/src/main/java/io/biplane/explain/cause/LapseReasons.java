package io.biplane.explain.cause;

import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.explain.path.Losses;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.Cause.Kind;
import io.biplane.testbed.result.Lane;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds why a holder that ran did not renew what its lease hangs on. */
final class LapseReasons {
    /** What holds a node up for less than this is not taken to end a lease. Our choice. */
    static final long RENEWAL_NANOS = 1_000_000_000L;

    /**
     * A lease may end this long after what kept its holder from renewing it. Source: a liveness
     * record lives 6 s and is renewed every 3 s (docs/reference/operations.md §1).
     */
    private static final long BEFORE_EXPIRY_NANOS = 10_000_000_000L;

    /** The renewal that would have kept a lease is due within so long before its end. */
    private static final long DUE_NANOS = BEFORE_EXPIRY_NANOS / 2;

    /**
     * A lease that ends so soon after its holder's clock was set ahead ends by that. Our choice.
     */
    private static final long JUMP_NANOS = 100_000_000L;

    private final Troubles troubles;
    private final List<LeaseGap> gaps;

    LapseReasons(Troubles troubles, List<LeaseGap> gaps) {
        this.troubles = troubles.withoutServers();
        this.gaps = gaps;
    }

    /** What lasts until a lease ends, and is enough to end it, comes before what does not. */
    List<Cause> of(LeaseGap gap, String what) {
        String holder = gap.holder();
        long at = gap.fromNanos();
        Optional<Trouble> hindered = troubles.hindrance(holder, at - BEFORE_EXPIRY_NANOS, at);
        Optional<Losses.Stretch> lost = lostRenewals(gap);
        List<Trouble> others = othersOut(gap, at);
        List<String> voters = troubles.votersBeside(holder, gap.range(), at);
        List<String> out = others.stream().map(Trouble::host).toList();
        boolean isAlone = isMost(voters, out::contains);
        List<String> cutOff = cutOff(gap);
        boolean isCut =
                !isAlone && isMost(voters, node -> out.contains(node) || cutOff.contains(node))
                        || gap.kind().equals("epoch") && cutOff.contains(judge(gap));
        boolean isLosing =
                lost.filter(some -> troubles.isFeltAt(some, at - RENEWAL_NANOS)).isPresent();
        boolean isLong = hindered.filter(
                        found -> found.nanosWithin(at - BEFORE_EXPIRY_NANOS, at) >= RENEWAL_NANOS)
                .filter(found -> !isLosing || found.touches(at - RENEWAL_NANOS, at))
                .isPresent();
        boolean isGrave = hindered.filter(found -> isGrave(found, at)).isPresent();
        Optional<Cause> jump = wrongClock(
                gap,
                troubles.ofSteps(step -> step.action().clock().jumpNanos() >= RENEWAL_NANOS
                        && at - step.fromNanos() < JUMP_NANOS));
        if (jump.isPresent() && !isGrave && !isCut && !isAlone) {
            return troubles.withStep(because(what, jump.get()), holder);
        }
        if (isGrave || isLong && !isCut && !isAlone) {
            return hindered(gap, what, hindered.get());
        }
        Optional<Cause> late = renewedLate(gap, 1);
        if (late.isPresent() && !troubles.hasFault(at - BEFORE_EXPIRY_NANOS, at)) {
            return List.of(because(what, late.get()));
        }
        if (isCut || isLosing && !isAlone) {
            return lost(gap, what, lost.get());
        }
        if (isAlone || stopsHeartbeats(gap, out)) {
            return unheard(gap, what, others);
        }
        Optional<Cause> clock = isClockHarmless(gap) ? Optional.empty() : wrongClock(gap, troubles);
        if (clock.isEmpty() && renewedLate(gap, 2).isPresent()) {
            return List.of(because(what, late.orElseThrow()));
        }
        List<Cause> own = clock.map(why -> troubles.withStep(because(what, why), holder))
                .orElseGet(() -> withOwnStep(gap, what));
        if (own.size() > 1) {
            return own;
        }
        // None of these is enough by itself.
        return hindered.map(found -> hindered(gap, what, found))
                .or(() -> lost.map(some -> lost(gap, what, some)))
                .or(() -> stuckJudge(gap, what))
                .orElseGet(() -> {
                    List<Trouble> missed = missed(gap, others);
                    return missed.isEmpty() ? own : unheard(gap, what, missed);
                });
    }

    /** Of the steps that name the holder, one that can keep it from renewing comes first. */
    private List<Cause> withOwnStep(LeaseGap gap, String what) {
        Cause lapse = new Cause(Kind.LEASE, gap.fromNanos(), what);
        List<Cause> grave = troubles.ofSteps(step -> step.action().delayNanos() >= RENEWAL_NANOS)
                .withStep(lapse, gap.holder());
        return grave.size() > 1 ? grave : troubles.withStep(lapse, gap.holder());
    }

    /**
     * Those who were away or stuck when a renewal was due, if they are enough to fail it; else
     * those of {@code others} who had not even begun to start.
     */
    private List<Trouble> missed(LeaseGap gap, List<Trouble> others) {
        long at = gap.fromNanos();
        String range = gap.kind().equals("epoch") ? records(gap) : gap.range();
        List<Trouble> lately = new ArrayList<>(othersOut(gap, at - DUE_NANOS));
        for (String node : troubles.votersBeside(gap.holder(), range, at)) {
            troubles.timeline()
                    .stuck(node, range, at - DUE_NANOS, at, RENEWAL_NANOS)
                    .filter(step -> lately.stream().noneMatch(out -> out.host().equals(node)))
                    .map(step -> new Trouble(Kind.LEASE, node, "was stuck", step.atNanos(), at))
                    .ifPresent(lately::add);
        }
        List<String> out = lately.stream().map(Trouble::host).toList();
        return isMost(troubles.votersBeside(gap.holder(), gap.range(), at), out::contains)
                        || stopsHeartbeats(gap, out)
                ? lately.stream()
                        .sorted(Comparator.comparingLong(Trouble::fromNanos))
                        .toList()
                : others.stream()
                        .filter(one -> !troubles.facts().wasStarting(one.host(), at - 1, at))
                        .toList();
    }

    /** Heartbeats wait for whoever has the lease of the liveness range. */
    private Optional<List<Cause>> stuckJudge(LeaseGap gap, String what) {
        long at = gap.fromNanos();
        String judge = judge(gap);
        return troubles.timeline()
                .stuck(judge, records(gap), at - DUE_NANOS, at, RENEWAL_NANOS)
                .filter(step -> gap.kind().equals("epoch"))
                .map(step -> List.of(
                        because(
                                what,
                                new Cause(
                                        Kind.LEASE,
                                        step.atNanos(),
                                        "its heartbeats were not answered by " + judge)),
                        step));
    }

    private List<Cause> hindered(LeaseGap gap, String what, Trouble found) {
        Cause why = new Cause(found.kind(), found.fromNanos(), "it " + found.since());
        return troubles.withStep(because(what, why), gap.holder());
    }

    private List<Cause> lost(LeaseGap gap, String what, Losses.Stretch lost) {
        return troubles.withStep(because(what, whyLost(gap, lost)), gap.holder(), lost);
    }

    private List<Cause> unheard(LeaseGap gap, String what, List<Trouble> others) {
        List<Cause> chain = List.of(because(what, whyUnheard(gap, others)));
        for (Trouble other : others) {
            List<Cause> own = troubles.withStep(other.host(), other);
            chain = Chains.inTurn(chain, own.subList(1, own.size()));
        }
        return chain;
    }

    /** Whether one of these held the lease of the liveness range, or it has no quorum without. */
    private boolean stopsHeartbeats(LeaseGap gap, List<String> out) {
        long at = gap.fromNanos();
        String records = records(gap);
        return gap.kind().equals("epoch")
                && (out.contains(judge(gap))
                        || isMost(troubles.votersBeside(gap.holder(), records, at), out::contains)
                        || gaps.stream()
                                .anyMatch(none -> none.range().equals(records)
                                        && none.nanosWithin(at - DUE_NANOS, at) > 0
                                        && out.contains(none.holder())));
    }

    private static String records(LeaseGap gap) {
        return SimClusters.beside(gap.holder(), LeaseReasons.LIVENESS);
    }

    /**
     * The holder has put its renewals off, as buggify lets it. That happens often and seldom ends a
     * lease, so a fault of the time is the better reason, unless it happened several times.
     */
    private Optional<Cause> renewedLate(LeaseGap gap, int timesMin) {
        long at = gap.fromNanos();
        if (gap.kind().equals("expiration")) {
            return Optional.empty();
        }
        BuggifyPoint point = gap.kind().equals("epoch")
                ? BuggifyPoint.LIVENESS_BEAT_SKIPPED
                : BuggifyPoint.SUPPORT_ASKED_LATE;
        List<Long> fired = troubles.facts().fired(point, gap.holder(), at - DUE_NANOS, at);
        return fired.stream()
                .findFirst()
                .filter(first -> fired.size() >= timesMin)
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

    /** Whether a machine has stood still until then for so long that its speed does not matter. */
    static boolean isStandstill(Trouble found, long at) {
        return found.kind() == Kind.PAUSE
                && found.touches(at, at)
                && found.nanosWithin(0, at) >= RENEWAL_NANOS;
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
        return troubles.holder(Lane.Kind.LEASE, records(gap), gap.fromNanos()).orElse("");
    }

    private static Cause because(String what, Cause why) {
        return new Cause(why.kind(), why.atNanos(), what + ", because " + why.text());
    }

    /**
     * Nodes that have a say in the lease and whose processes were down, or which or whose disks
     * stood still, when its lease ended, the first to go first.
     *
     * @param sinceNanos one that was down or starting after this instant counts, too
     */
    private List<Trouble> othersOut(LeaseGap gap, long sinceNanos) {
        long at = gap.fromNanos();
        long placedNanos = troubles.voters().sinceNanos(gap.range(), at);
        List<Trouble> out = new ArrayList<>();
        Set<String> agreeing = new TreeSet<>(troubles.votersBeside(gap.holder(), gap.range(), at));
        if (gap.kind().equals("epoch")) {
            agreeing.addAll(troubles.votersBeside(gap.holder(), records(gap), at));
        }
        for (String node : troubles.nodes()) {
            if (agreeing.contains(node)) {
                troubles.facts().withoutReplica(node, placedNanos, sinceNanos, at).stream()
                        .max(Comparator.comparingLong(Trouble::fromNanos))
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
    private Cause whyUnheard(LeaseGap gap, List<Trouble> others) {
        long at = gap.fromNanos();
        boolean hasStart = others.stream()
                .anyMatch(out -> troubles.facts().wasStarting(out.host(), out.fromNanos(), at));
        String who = others.stream().map(Trouble::host).collect(Collectors.joining(", "));
        String down = (others.size() == 1 ? " was down" : " were down")
                + (hasStart ? " or starting" : "");
        boolean areDown = others.stream().allMatch(out -> out.kind() == Kind.PROCESS_DOWN);
        return new Cause(
                Kind.QUORUM,
                others.get(0).fromNanos(),
                (gap.kind().equals("epoch") ? "its heartbeats" : "its renewals")
                        + " found no quorum while " + who + (areDown ? down : " did not answer"));
    }

    private boolean isClockHarmless(LeaseGap gap) {
        long at = gap.fromNanos();
        long from = at - BEFORE_EXPIRY_NANOS;
        return !troubles.facts().hasClockRefusal(gap.holder(), from, at)
                && troubles.timeline().ofClock(gap.holder(), from, at).areSlight();
    }

    /** Leases end by the clock: one that is wrong ends them too early. */
    private static Optional<Cause> wrongClock(LeaseGap gap, Troubles troubles) {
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
                        .thenComparing(lost -> !troubles.timeline().isAgainstItsStep(lost))
                        .thenComparing(lost -> lost.from().equals(gap.holder()))
                        .thenComparing(Losses.Stretch::count));
    }

    private Cause whyLost(LeaseGap gap, Losses.Stretch lost) {
        // Heartbeats go to who has the lease of the liveness range, and to nobody else.
        String beats = gap.kind().equals("epoch") && lost.to().equals(judge(gap))
                ? "heartbeats"
                : "messages";
        return new Cause(
                Kind.NETWORK,
                lost.fromNanos(),
                (lost.from().equals(gap.holder())
                                ? "its " + beats + " to " + lost.to()
                                : "the messages of " + lost.from() + " to it")
                        + " " + lost.fate() + " from " + Troubles.seconds(lost.fromNanos())
                        + " on");
    }
}
