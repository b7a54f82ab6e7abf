package io.biplane.scenario.timeline;

import io.biplane.scenario.timeline.VerbFacts.Cost;
import io.biplane.scenario.timeline.VerbFacts.Course;
import io.biplane.scenario.timeline.VerbFacts.Role;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/** What an operator does to a replication stream. */
@NullMarked
public sealed interface StreamVerb extends Verb {
    /** The stream's name. */
    String stream();

    @Override
    default String label(List<List<String>> names) {
        return name() + " " + stream();
    }

    /**
     * {@code failover}: {@code COMPLETE REPLICATION}, then the service and the clients.
     *
     * @param toNanos the failover time, since scenario zero; empty for {@code LATEST}
     * @param isPlanned whether the clients are held first, so that nothing is lost
     * @param dnsTtlNanos of the name that the clients connect to; empty if they move at once
     */
    @Declared(
            word = "failover",
            role = Role.OPERATION,
            course = Course.WORKS,
            cost = Cost.NONE,
            doc =
                    "Completes a stream (COMPLETE REPLICATION), starts the standby's service, makes it the default target, and moves the source's clients to it. The source is not stopped.")
    record Failover(
            String stream,

            @Key(
                    name = "to",
                    form = Form.FAILOVER_TIME,
                    isDrawn = true,
                    otherwise = "latest",
                    doc =
                            "The failover time: the replicated time, or a time of the run. For a time in the future, the failover waits until the standby has replicated it.")
            Optional<Long> toNanos,

            @Key(
                    name = "planned",
                    form = Form.BOOLEAN,
                    otherwise = "false",
                    doc =
                            "Whether the clients are held first, and the failover waits for their last write. It then loses nothing, but needs the source.")
            boolean isPlanned,

            Optional<Long> dnsTtlNanos,

            @Key(
                    name = "expect_error",
                    form = Form.REFUSAL,
                    doc =
                            "One of the step's statements must fail with this SQLSTATE, or with a message that contains this text; otherwise the run fails.")
            Optional<Refusal> refusal)
            implements StreamVerb {
        @Override
        public String label(List<List<String>> names) {
            return name() + " " + stream + (isPlanned ? ", planned" : "")
                    + toNanos.map(nanos -> " to " + Amounts.duration(nanos)).orElse("");
        }
    }

    /**
     * {@code failback}: {@code START REPLICATION} in the other direction, then a planned failover.
     */
    @Declared(
            word = "failback",
            role = Role.OPERATION,
            course = Course.WORKS,
            cost = Cost.NONE,
            doc =
                    "Reverses a failover: stops the old primary's service, replicates back to it (START REPLICATION), and makes a planned failover once it has caught up. No stream runs afterwards.")
    record Failback(
            String stream,

            @Key(
                    name = "expect_error",
                    form = Form.REFUSAL,
                    doc =
                            "One of the step's statements must fail with this SQLSTATE, or with a message that contains this text; otherwise the run fails.")
            Optional<Refusal> refusal)
            implements StreamVerb {}

    /** {@code pause_stream}: {@code PAUSE REPLICATION}. */
    @Declared(
            word = "pause_stream",
            role = Role.OPERATION,
            course = Course.STATEMENT,
            cost = Cost.NONE,
            doc = "Pauses a stream (PAUSE REPLICATION).")
    record Pause(String stream) implements StreamVerb {}

    /** {@code resume_stream}: {@code RESUME REPLICATION}. */
    @Declared(
            word = "resume_stream",
            role = Role.OPERATION,
            course = Course.STATEMENT,
            cost = Cost.NONE,
            doc =
                    "Resumes a stream that a step has paused, or that has paused itself after errors (RESUME REPLICATION).")
    record Resume(String stream) implements StreamVerb {}
}
