package io.biplane.sqlserver.job;

import io.biplane.base.async.Promise;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sqlserver.record.JobProgress;

import java.util.function.Function;

/** How an attempt ends without an error. */
public sealed interface JobEnd {
    /**
     * The work is done.
     *
     * @param result becomes the state of the job's progress
     * @param writes committed together with the status, and only if the job was not paused,
     *     canceled or adopted meanwhile. It may run several times, and may use only the range of
     *     the system tables.
     */
    record Succeeded(byte[] result, Function<KvTransaction, Promise<?>> writes) implements JobEnd {
        public Succeeded(byte[] result) {
            this(result, transaction -> Promise.done());
        }
    }

    /** The job gives up its claim, and any server resumes it at that time of the hybrid clock. */
    record Suspended(long untilNanos, JobProgress progress) implements JobEnd {}

    /** The job waits for RESUME JOB. */
    record Paused(JobProgress progress) implements JobEnd {}
}
