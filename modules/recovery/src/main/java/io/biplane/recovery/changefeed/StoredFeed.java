package io.biplane.recovery.changefeed;

import io.biplane.base.key.Timestamp;
import io.biplane.sqlserver.record.JobRecord;

import java.util.List;
import java.util.Optional;

/**
 * A changefeed as its job's row describes it, for an observer outside the cluster.
 *
 * @param topics the names of its tables if the sink is not Kafka
 * @param highWater zero until the first checkpoint
 */
public record StoredFeed(
        JobRecord job, boolean isToKafka, List<String> topics, Timestamp highWater) {
    /** Empty for a job of another type. */
    public static Optional<StoredFeed> of(JobRecord job) {
        if (!job.spec().type().equals(ChangefeedJob.NAME)) {
            return Optional.empty();
        }
        FeedPlan plan = FeedPlan.decode(job.spec().payload());
        return Optional.of(new StoredFeed(
                job,
                plan.sink().kind() == Sink.Kind.KAFKA,
                plan.targets().stream().map(FeedPlan.Target::topic).distinct().toList(),
                FeedState.of(job).highWater()));
    }
}
