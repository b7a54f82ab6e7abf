package io.biplane.search.explain;

import io.biplane.report.outline.Durations;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.detail.Explained;
import io.biplane.testbed.detail.Explanations;
import io.biplane.testbed.detail.Outage;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.Lane;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What there is to say to a question about a variant, before it is put into words.
 *
 * @param troubles what was wrong at the instant asked about, a clause each; none without one
 * @param outages that touch the instant, or all of the run
 * @param operations that were asked for; of the whole run the slowest of each phase
 */
public record Answer(List<String> troubles, List<Outage> outages, List<Explained> operations) {
    public Answer {
        troubles = List.copyOf(troubles);
        outages = List.copyOf(outages);
        operations = List.copyOf(operations);
    }

    /** To a question about an instant, about an operation, or about the whole run. */
    public static Answer of(
            VariantResult variant, Optional<Integer> operation, OptionalLong instant) {
        Explanations all = variant.details().explanations();
        if (instant.isPresent()) {
            long endedAt = variant.trace().endedAtNanos();
            if (Narrator.isBehind(instant.getAsLong(), endedAt)) {
                String over = "the run is over, since " + Durations.exact(endedAt);
                return new Answer(List.of(over), List.of(), List.of());
            }
            long at = Math.min(instant.getAsLong(), endedAt);
            return new Answer(
                    troubles(variant, at),
                    all.outages().stream()
                            .filter(outage -> outage.fromNanos() <= at && outage.untilNanos() >= at)
                            .toList(),
                    all.wanted());
        }
        return operation.isPresent()
                ? new Answer(List.of(), List.of(), all.wanted())
                : new Answer(List.of(), all.outages(), all.slowest());
    }

    private static List<String> troubles(VariantResult variant, long at) {
        if (variant.course().equals(VariantResult.Course.NONE)) {
            return List.of("the run has not got beyond its set-up");
        }
        List<String> found = new ArrayList<>();
        for (FaultWindow step : variant.course().faults()) {
            if (step.fromNanos() <= at && step.endNanos(variant.trace().endedAtNanos()) >= at) {
                long healed = step.healedNanos().orElse(Long.MAX_VALUE);
                found.add(step.label()
                        + (at < healed
                                ? " goes on, since " + Durations.exact(step.fromNanos())
                                : " is healed since " + Durations.exact(healed)
                                        + ", and a node that it has ended is not back yet"));
            }
        }
        // What lasts when the run ends is closed at its last instant, and is still so at it. A
        // run of no length has nothing in its lanes.
        long seen = Math.min(at, variant.trace().endedAtNanos() - 1);
        for (Lane lane : seen < 0 ? List.<Lane>of() : variant.course().lanes()) {
            Optional<Lane.Segment> now = lane.segments().stream()
                    .filter(segment -> segment.fromNanos() <= seen && segment.untilNanos() > seen)
                    .findFirst();
            trouble(lane, now).ifPresent(found::add);
        }
        return found;
    }

    /** What a lane shows to be wrong; empty when all is well. */
    private static Optional<String> trouble(Lane lane, Optional<Lane.Segment> now) {
        String who = lane.subject();
        return switch (lane.kind()) {
            case NODE -> now.filter(Answer::isNotLive).map(state -> who + " is " + since(state));
            case LIVENESS ->
                now.filter(Answer::isNotLive)
                        .map(state -> "node liveness has " + who + " as " + since(state));
            case DISK -> now.map(state -> "the disk of " + who + " is " + since(state));
            case PROCESSOR -> now.map(state -> "the processors of " + who + " are " + since(state));
            case LEASE ->
                now.isPresent() ? Optional.empty() : Optional.of("no node may serve " + who);
            case LEADER ->
                now.isPresent()
                        ? Optional.empty()
                        : Optional.of("no node leads the Raft group of " + who);
            case DESCRIPTOR_LEASE ->
                now.map(wait -> "schema changes wait for the descriptor lease of " + who
                        + ", since " + Durations.exact(wait.fromNanos()));
            case CONNECTIONS, QUORUM -> Optional.empty();
            case BACKEND ->
                now.map(state -> "the load balancer has marked " + who + " as " + since(state));
        };
    }

    private static boolean isNotLive(Lane.Segment segment) {
        return !segment.value().equals("LIVE");
    }

    private static String since(Lane.Segment state) {
        String detail = state.detail().isEmpty() ? "" : " (" + state.detail() + ")";
        return state.value() + detail + ", since " + Durations.exact(state.fromNanos());
    }
}
