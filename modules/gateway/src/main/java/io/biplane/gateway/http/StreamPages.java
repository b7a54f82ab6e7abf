package io.biplane.gateway.http;

import io.biplane.gateway.console.StreamCommand;
import io.biplane.gateway.watch.Failovers;
import io.biplane.testbed.replication.Leg;
import io.biplane.testbed.result.StreamCourse;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/** The overview's content between the two clusters. */
@NullMarked
final class StreamPages {
    private StreamPages() {}

    /**
     * @param from the source of the newest stream, which a failback reverses
     * @param switching {@code failover} or {@code failback} while that step runs
     * @param outcomes of its failovers, oldest first
     * @param abandoned which step of the newest stream has ended unfinished, and why
     * @param bothServed whether both virtual clusters take writes
     */
    record Pair(
            String name,
            String from,
            String to,
            Failovers.Stage stage,
            Optional<String> switching,
            List<Outcome> outcomes,
            Optional<String> abandoned,
            boolean bothServed,
            List<StreamCommand.Offer> offers) {}

    /**
     * What all clients lost in a failover. Times are in seconds.
     *
     * @param failback whether it led back to the first primary
     * @param at when it was complete
     * @param writes how many the old primary acknowledged while the stream existed
     * @param rto empty until the new primary has answered
     * @param unanswered whether a load has had only errors since, as when its table was lost
     */
    record Outcome(
            boolean failback,
            double at,
            long writes,
            int lostWrites,
            double rpo,
            Optional<Double> rto,
            boolean unanswered) {}

    static List<Pair> pairs(PageQuery query) {
        Failovers failovers = query.watch().failovers();
        return failovers.pairs().stream()
                .map(pair -> new Pair(
                        pair.name(),
                        failovers
                                .leg(pair)
                                .map(leg -> failovers.currentName(
                                        leg.from(), leg.plan().sourceTenant()))
                                .orElse(pair.from()),
                        failovers
                                .leg(pair)
                                .map(leg -> failovers.currentName(
                                        leg.to(), leg.plan().destination()))
                                .orElse(pair.to()),
                        failovers.stage(pair),
                        failovers.switching(pair).map(step -> step.action().verb()),
                        failovers.outcomes(pair).stream()
                                .flatMap(one ->
                                        outcome(one.failover(), one.leg().to().equals(pair.from()))
                                                .stream())
                                .toList(),
                        failovers.leg(pair).flatMap(Leg::abandonment),
                        failovers.areBothServed(pair),
                        StreamCommand.offers(query.watch(), pair)))
                .toList();
    }

    private static Optional<Outcome> outcome(StreamCourse.Failover failover, boolean isFailback) {
        return failover.completion()
                .map(end -> new Outcome(
                        isFailback,
                        Json.seconds(end.atNanos()),
                        end.writes(),
                        end.lostWrites().size(),
                        Json.seconds(end.rpoNanos()),
                        failover.outage()
                                .filter(StreamCourse.Outage::isOver)
                                .map(outage -> Json.seconds(outage.nanos())),
                        failover.outage().filter(outage -> !outage.isOver()).isPresent()));
    }
}
