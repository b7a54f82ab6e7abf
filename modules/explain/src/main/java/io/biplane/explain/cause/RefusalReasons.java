package io.biplane.explain.cause;

import static io.biplane.explain.cause.Reasons.one;

import io.biplane.explain.path.Losses;
import io.biplane.kv.clock.ClockDoor;
import io.biplane.settings.kv.KvConfig;
import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.Cause.Kind;
import io.biplane.testbed.detail.OperationPath.Step;
import io.biplane.testbed.result.Lane;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds why replicas refused a request, or let it wait for a lease. */
record RefusalReasons(Troubles troubles, LeaseReasons leases, MachineReasons machines) {
    /** The longest that a sender pauses between two rounds of refusals. */
    private static final long PAUSE_NANOS_MAX = KvConfig.defaults().routing().backoffMaxNanos();

    /** Or nobody had it, for a part of the wait that is worth telling. */
    List<Cause> onItsWay(Step step) {
        return leases.longestGap(List.of(step.about()), step.fromNanos(), step.untilNanos())
                .filter(gap -> gap.nanosWithin(step.fromNanos(), step.untilNanos())
                        >= Reasons.TOLD_NANOS_MIN)
                .map(leases::of)
                .orElseGet(() ->
                        one(step, Kind.LEASE, "the lease of " + step.about() + " was on its way"));
    }

    /** Replicas are asked in vain for as long as the one that may serve does not answer. */
    List<Cause> refused(Step step) {
        return troubles.segment(Lane.Kind.LEASE, step.about(), step.fromNanos())
                .flatMap(lease -> machines.untrusted(step, lease)
                        .or(() -> before(step, lease))
                        .or(() -> unheard(step, lease)))
                .orElseGet(() -> onItsWay(step));
    }

    /**
     * A wait that was cut to an operation or a stretch may begin amid a pause, whose refusal came
     * when things were otherwise.
     */
    private Optional<List<Cause>> before(Step step, Lane.Segment lease) {
        Step whole = new Step(
                step.part(),
                step.host(),
                step.about(),
                step.fromNanos() - (step.isOwn() ? 0 : PAUSE_NANOS_MAX),
                step.untilNanos(),
                step.isOwn(),
                step.holders());
        long pausedNanos = step.untilNanos() - PAUSE_NANOS_MAX;
        return machines.untrusted(whole, lease)
                .or(() -> leases.longestGap(List.of(step.about()), pausedNanos, step.fromNanos())
                        .filter(gap -> gap.untilNanos() <= step.fromNanos()
                                && gap.untilNanos() > pausedNanos)
                        .map(gap -> paused(step, gap)));
    }

    /** A gap of a moment is that of a hand-over. */
    private List<Cause> paused(Step step, LeaseGap gap) {
        if (gap.untilNanos() - gap.fromNanos() < Reasons.TOLD_NANOS_MIN) {
            return onItsWay(step);
        }
        String text = step.host() + " had been refused, and paused before it asked for "
                + step.about() + " again";
        return Chains.inTurn(one(step, Kind.LEASE, text), leases.of(gap));
    }

    /** The steps that set clocks of machines which refused timestamps, or had theirs refused. */
    Stream<Cause> wrongClocks(String load, Cause refusal) {
        if (refusal.kind() != Kind.REFUSAL || !refusal.text().contains(ClockDoor.TOO_FAR_AHEAD)) {
            return Stream.empty();
        }
        long until = refusal.atNanos();
        long from = until - Reasons.TOLD_NANOS_MIN;
        List<String> refusing = troubles.nodesBeside(troubles.facts().addressOf(load)).stream()
                .filter(node -> troubles.facts().hasClockRefusal(node, from, until))
                .toList();
        return troubles.timeline().ofClocks(refusing, from, until).stream();
    }

    /** A holder that keeps its lease all the time, or loses it while it is cut off. */
    private Optional<List<Cause>> unheard(Step step, Lane.Segment lease) {
        String holder = lease.value();
        Optional<Losses.Stretch> lost = troubles.loss(holder, step.fromNanos(), step.untilNanos());
        long last = step.untilNanos() - 1;
        boolean keepsIt = troubles.holder(Lane.Kind.LEASE, step.about(), last).isPresent()
                && troubles.segments(Lane.Kind.LEASE, step.about(), step.fromNanos(), last)
                        .allMatch(segment -> segment.value().equals(holder));
        // One that has just been given the lease refuses until it has applied that.
        boolean isNew = lost.isEmpty() && step.fromNanos() - lease.fromNanos() < Reasons.SLOW_NANOS;
        if (isNew || !keepsIt && lost.filter(troubles::isCut).isEmpty()) {
            return Optional.empty();
        }
        if (lost.isEmpty()) {
            return Optional.of(passedOver(step, holder));
        }
        List<Cause> chain = new ArrayList<>(one(
                step,
                Kind.NETWORK,
                holder + ", which held the lease of " + step.about()
                        + ", did not answer, and others refused the requests"));
        chain.addAll(machines.lostBetween(lost.get(), holder));
        return Optional.of(chain);
    }

    /** Nothing was lost, so the holder may not have been asked, as by one that has just woken. */
    private List<Cause> passedOver(Step step, String holder) {
        String asking = step.host();
        String text = "replicas of " + step.about() + " refused the requests of " + asking
                + ", while " + holder + " held its lease";
        return Chains.inTurn(
                one(step, Kind.NETWORK, text),
                troubles.facts()
                        .condition(
                                asking,
                                step.fromNanos() - PAUSE_NANOS_MAX,
                                step.fromNanos(),
                                Kind.PAUSE)
                        .map(still -> troubles.withStep(asking, still))
                        .orElse(List.of()));
    }
}
