package io.biplane.scenario.timeline;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/** What an operator does to a replication stream. */
@NullMarked
public sealed interface StreamVerb extends Verb {
    /** The stream's name. */
    String stream();

    @Override
    default List<List<Target>> sides() {
        return List.of();
    }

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
    record Failover(
            String stream,
            Optional<Long> toNanos,
            boolean isPlanned,
            Optional<Long> dnsTtlNanos,
            Optional<Refusal> refusal)
            implements StreamVerb {
        public static final VerbFacts FACTS =
                new VerbFacts("failover", VerbFacts.Course.WORKS, false, VerbFacts.Effect.NONE);

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

        @Override
        public String label(List<List<String>> names) {
            return name() + " " + stream + (isPlanned ? ", planned" : "")
                    + toNanos.map(nanos -> " to " + Amounts.duration(nanos)).orElse("");
        }
    }

    /**
     * {@code failback}: {@code START REPLICATION} in the other direction, then a planned failover.
     */
    record Failback(String stream, Optional<Refusal> refusal) implements StreamVerb {
        public static final VerbFacts FACTS =
                new VerbFacts("failback", VerbFacts.Course.WORKS, false, VerbFacts.Effect.NONE);

        @Override
        public VerbFacts facts() {
            return FACTS;
        }
    }

    /** {@code pause_stream}: {@code PAUSE REPLICATION}. */
    record Pause(String stream) implements StreamVerb {
        public static final VerbFacts FACTS = new VerbFacts(
                "pause_stream", VerbFacts.Course.STATEMENT, false, VerbFacts.Effect.NONE);

        @Override
        public VerbFacts facts() {
            return FACTS;
        }
    }

    /** {@code resume_stream}: {@code RESUME REPLICATION}. */
    record Resume(String stream) implements StreamVerb {
        public static final VerbFacts FACTS = new VerbFacts(
                "resume_stream", VerbFacts.Course.STATEMENT, false, VerbFacts.Effect.NONE);

        @Override
        public VerbFacts facts() {
            return FACTS;
        }
    }
}
