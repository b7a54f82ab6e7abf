package io.biplane.recovery.standby;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.recovery.ingestion.IngestionPlan;
import io.biplane.recovery.source.ReplicatedSpans;
import io.biplane.sql.error.SqlError;
import io.biplane.sqlserver.bulk.BulkKv;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.control.TenantData;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Splits the destination at the source's range boundaries and scatters the ranges, so that the
 * ingestion is spread over the nodes. Source: docs/reference/cockroachdb-replication.md §3, step 3.
 */
final class InitialSplits {
    private static final Duration ENFORCED_MIN = Duration.ofHours(6);
    private static final Duration ENFORCED_PER_SPLIT = Duration.ofMinutes(10);
    private static final Duration ENFORCED_MAX = Duration.ofDays(7);

    private InitialSplits() {}

    /** It can be repeated. */
    static Promise<Unit> create(ControlContext context, IngestionPlan plan, List<Key> sourceKeys) {
        Duration enforced = Collections.min(List.of(
                ENFORCED_MIN.plus(ENFORCED_PER_SPLIT.multipliedBy(sourceKeys.size())),
                ENFORCED_MAX));
        Timestamp until = context.server().clock().now().plusNanos(enforced.toNanos());
        List<Key> keys = sourceKeys.stream()
                .map(key -> ReplicatedSpans.rewrite(key, plan.sourceTenant(), plan.destination()))
                .filter(key -> TenantKeys.isSplittable(key)
                        && !key.equals(TenantKeys.prefix(plan.destination())))
                .toList();
        return TenantData.splitOff(context, plan.destination())
                .andThen(() -> removeLeftovers(context, plan))
                .andThen(() -> Async.each(keys, key -> context.ranges().split(key, until)))
                .andThen(() -> context.ranges().scatterEvenly(keys));
    }

    /**
     * A CREATE VIRTUAL CLUSTER that was interrupted, or lost this id to the stream, has left its
     * version and its root user, which would hide the source's. The fence keeps a late attempt from
     * removing ingested data.
     */
    private static Promise<Unit> removeLeftovers(ControlContext context, IngestionPlan plan) {
        return context.bulk()
                .removeAll(TenantKeys.span(plan.destination()), plan.epoch() - 1)
                .recover(
                        SqlError.class,
                        error -> BulkKv.isFenced(error) ? Promise.done() : Promise.failed(error))
                .flatMap(removed -> context.bulk().fence(plan.destination(), plan.epoch()));
    }
}
