package io.biplane.testbed.replication;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Span;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.testbed.replication.CommittedVersions.Stay;
import io.biplane.testbed.result.StreamCourse;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds out whether a stream delivered data more slowly than its source wrote it. */
@NullMarked
final class Backlogs {
    /** Our choice: above the lag of a healthy stream with the default checkpoints. */
    private static final long LAG_NANOS_MIN = 40_000_000_000L;

    /** Our choice: flushes make the rates of a short window differ by less. */
    private static final double DELIVERED_SHARE_MAX = 0.9;

    private Backlogs() {}

    /**
     * Looks at the later half of the time that the stream lagged by at the source's last write.
     * Empty for a stream that delivered nothing then, since its rate is not the cause.
     *
     * @param endNanos of the simulation; later writes do not count
     */
    static Optional<StreamCourse.Backlog> of(
            Leg leg,
            CommittedVersions source,
            CommittedVersions standby,
            StreamAudit.Zero zero,
            long endNanos) {
        List<Stay> written = rows(source, leg.plan().sourceTenant());
        long untilNanos = written.stream()
                .mapToLong(Stay::fromNanos)
                .filter(atNanos -> atNanos <= endNanos)
                .max()
                .orElse(0);
        long replicatedNanos = leg.checkpoints().entrySet().stream()
                .filter(checkpoint -> checkpoint.getValue() <= untilNanos)
                .map(Map.Entry::getKey)
                .mapToLong(time -> time.wallNanos() - zero.wallNanos() + zero.atNanos())
                .max()
                .orElse(leg.beganAtNanos());
        if (untilNanos - replicatedNanos < LAG_NANOS_MIN) {
            return Optional.empty();
        }
        long fromNanos = (Math.max(replicatedNanos, zero.atNanos()) + untilNanos) / 2;
        double writeRate = rate(written, fromNanos, untilNanos);
        double newRate = rate(rows(standby, leg.plan().destination()), fromNanos, untilNanos);
        double deliveryRate =
                leg.flushedBytes(fromNanos, untilNanos) * 1e9 / Math.max(1, untilNanos - fromNanos);
        return newRate > 0 && newRate < DELIVERED_SHARE_MAX * writeRate
                ? Optional.of(new StreamCourse.Backlog(
                        fromNanos - zero.atNanos(),
                        untilNanos - zero.atNanos(),
                        writeRate,
                        deliveryRate,
                        newRate))
                : Optional.empty();
    }

    private static List<Stay> rows(CommittedVersions versions, TenantId tenant) {
        return versions.in(new Span(
                        TenantKeys.table(tenant, TenantKeys.FIRST_USER_TABLE_ID),
                        TenantKeys.tables(tenant).end()))
                .toList();
    }

    private static double rate(List<Stay> stays, long fromNanos, long untilNanos) {
        long bytes = stays.stream()
                .filter(stay -> stay.fromNanos() > fromNanos && stay.fromNanos() <= untilNanos)
                .mapToLong(
                        stay -> stay.version().key().length() + stay.version().valueBytes())
                .sum();
        return bytes * 1e9 / Math.max(1, untilNanos - fromNanos);
    }
}
