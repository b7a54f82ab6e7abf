package io.biplane.recovery.changefeed;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.key.Timestamp;
import io.biplane.sqlserver.record.JobProgress;
import io.biplane.sqlserver.record.JobRecord;

/**
 * The checkpoint of a changefeed.
 *
 * @param highWater zero until the first checkpoint, which follows the initial scan
 * @param protectedAt the time of its protected timestamp
 */
record FeedState(Timestamp highWater, Timestamp protectedAt) {
    private static final int FORMAT = 1;

    static FeedState of(JobRecord job) {
        ByteReader in = new ByteReader(job.progress().state());
        in.version(FORMAT);
        return new FeedState(in.timestamp(), in.timestamp());
    }

    JobProgress progress(String runningStatus) {
        return new JobProgress(
                0,
                runningStatus,
                new ByteWriter(32)
                        .varint(FORMAT)
                        .timestamp(highWater)
                        .timestamp(protectedAt)
                        .toBytes());
    }
}
