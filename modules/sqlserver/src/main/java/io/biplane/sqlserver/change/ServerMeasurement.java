package io.biplane.sqlserver.change;

import io.biplane.base.id.TenantId;
import io.biplane.kernel.trace.Measurement;

import org.jspecify.annotations.NullMarked;

/** What a SQL server counts beside its statements. */
@NullMarked
public sealed interface ServerMeasurement extends Measurement {
    String virtualCluster();

    /** A server is about to read its rows. Reported whether or not anyone measures. */
    record Starting(TenantId tenant, String virtualCluster) implements ServerMeasurement {}

    /** A transaction has become open, or is no longer; one of a single statement never is. */
    record TransactionOpen(String virtualCluster, boolean isOpen) implements ServerMeasurement {}

    /** A transaction has ended, including one of a single statement. */
    record TransactionEnded(String virtualCluster, long tookNanos) implements ServerMeasurement {}

    /** A statement has failed, and with it its transaction. */
    record TransactionAborted(String virtualCluster) implements ServerMeasurement {}

    /** The attempt at a job on this server is over, whatever its outcome. */
    record JobAttemptEnded(String virtualCluster, long job) implements ServerMeasurement {}
}
