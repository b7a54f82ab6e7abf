package io.biplane.recovery.change;

import io.biplane.base.key.Timestamp;
import io.biplane.kernel.trace.StateChange;

import java.util.List;

/** The changes of a changefeed's job. Its coordinator emits them. */
public sealed interface ChangefeedChange extends StateChange {
    long job();

    /**
     * A coordinator begins: after CREATE CHANGEFEED, RESUME JOB or an adoption.
     *
     * @param tables their ids
     * @param start the feed delivers the versions above it
     * @param from the stored high-water mark, or {@code start} if there is none
     */
    record Started(
            String virtualCluster, long job, List<Long> tables, Timestamp start, Timestamp from)
            implements ChangefeedChange {
        @Override
        public String kind() {
            return "changefeed.started";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("scope", virtualCluster, "job", job, "start", start, "from", from);
        }
    }

    /** The high-water mark is stored: the sink has acknowledged all changes at or below it. */
    record Checkpointed(String virtualCluster, long job, Timestamp highWater)
            implements ChangefeedChange {
        @Override
        public String kind() {
            return "changefeed.checkpoint";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("scope", virtualCluster, "job", job, "high_water", highWater);
        }
    }

    /** The coordinator has stopped its aggregators, and goes back to the stored mark. */
    record Restarted(String virtualCluster, long job, String reason) implements ChangefeedChange {
        @Override
        public String kind() {
            return "changefeed.restarted";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("scope", virtualCluster, "job", job, "reason", reason);
        }
    }
}
