package io.biplane.sqlserver.session;

import io.biplane.base.id.TenantId;
import io.biplane.kernel.trace.Measurement;

import org.jspecify.annotations.NullMarked;

/** What a session reports to observers of SQL activity. */
@NullMarked
public sealed interface SessionMeasurement extends Measurement {
    /** A session has opened. Its activity stays current until {@link Closed}. */
    record Opened(TenantId tenant, SessionActivity activity) implements SessionMeasurement {}

    /** A session has closed. Not reported if its server or process ends first. */
    record Closed(SessionActivity activity) implements SessionMeasurement {}

    /**
     * A statement has ended.
     *
     * @param sql as the client sent it, with its constants and secrets
     */
    record Ran(
            TenantId tenant,
            String virtualCluster,
            String client,
            String sql,
            boolean isSuccess,
            long tookNanos)
            implements SessionMeasurement {}
}
