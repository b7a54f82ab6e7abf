package io.biplane.sql.session;

import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;
import io.biplane.sql.admin.RangePort;
import io.biplane.sql.types.Bytes;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.TimestampText;
import io.biplane.sql.types.array.SqlArray;
import io.biplane.sql.types.registry.Types;

import org.jspecify.annotations.NullMarked;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** The columns and rows of range statements. Source: docs/reference/operations.md §7. */
@NullMarked
final class RangeRows {
    private static final Kind JSONB = Types.named("jsonb").orElseThrow();

    private static final SqlType INTEGERS = SqlType.of(Types.arrayOf(Kind.INT8).orElseThrow());
    private static final SqlType STRINGS = SqlType.of(Types.arrayOf(Kind.STRING).orElseThrow());
    private static final long NANOS_PER_MICRO = 1_000;

    /** {@code range_size_mb} counts millions of bytes. */
    private static final int MEGABYTE_DIGITS = 6;

    private static final ResultColumn KEY = new ResultColumn("key", SqlType.BYTES);
    private static final ResultColumn PRETTY = new ResultColumn("pretty", SqlType.STRING);
    private static final ResultColumn ENFORCED_UNTIL =
            new ResultColumn("split_enforced_until", SqlType.TIMESTAMP);

    static final List<ResultColumn> SPLIT = List.of(KEY, PRETTY, ENFORCED_UNTIL);
    static final List<ResultColumn> KEY_AND_LABEL = List.of(KEY, PRETTY);

    /** Where the columns of the leaseholder go among those of SHOW RANGES. */
    private static final int DETAILS_AT = 3;

    static final List<ResultColumn> RELOCATE = List.of(
            new ResultColumn("range_id", SqlType.INT8),
            new ResultColumn("pretty", SqlType.STRING),
            new ResultColumn("result", SqlType.STRING));

    private RangeRows() {}

    static List<ResultColumn> showColumns(boolean hasDetails) {
        List<ResultColumn> columns = new ArrayList<>(List.of(
                new ResultColumn("start_key", SqlType.STRING),
                new ResultColumn("end_key", SqlType.STRING),
                new ResultColumn("range_id", SqlType.INT8),
                new ResultColumn("replicas", INTEGERS),
                new ResultColumn("replica_localities", STRINGS),
                new ResultColumn("voting_replicas", INTEGERS),
                new ResultColumn("non_voting_replicas", INTEGERS),
                new ResultColumn("learner_replicas", INTEGERS),
                ENFORCED_UNTIL));
        if (hasDetails) {
            columns.addAll(
                    DETAILS_AT,
                    List.of(
                            new ResultColumn("range_size_mb", SqlType.DECIMAL),
                            new ResultColumn("lease_holder", SqlType.INT8),
                            new ResultColumn("lease_holder_locality", SqlType.STRING)));
            columns.add(new ResultColumn("range_size", SqlType.INT8));
            columns.add(new ResultColumn("span_stats", SqlType.of(JSONB)));
        }
        return List.copyOf(columns);
    }

    static Object[] show(
            RangePort.Range range,
            Optional<RangePort.Details> details,
            Function<Key, String> label) {
        List<Object> row = new ArrayList<>(List.of(
                label.apply(range.span().start()),
                label.apply(range.span().end()),
                range.id(),
                nodes(range, replica -> true),
                new SqlArray(range.replicas().stream()
                        .<Object>map(RangePort.Replica::locality)
                        .toList()),
                nodes(range, RangePort.Replica::isVoter),
                nodes(range, RangePort.Replica::isNonVoter),
                nodes(range, replica -> !replica.isVoter() && !replica.isNonVoter()),
                time(range.splitEnforcedUntil())));
        details.ifPresent(held -> {
            row.addAll(
                    DETAILS_AT,
                    List.of(
                            BigDecimal.valueOf(held.totalBytes(), MEGABYTE_DIGITS),
                            held.leaseholder(),
                            held.leaseholderLocality()));
            row.add(held.totalBytes());
            row.add(JSONB.parse(String.format(
                    Locale.ROOT,
                    "{\"key_count\": %d, \"live_bytes\": %d, \"live_count\": %d, \"val_count\": %d}",
                    held.keyCount(),
                    held.liveBytes(),
                    held.liveCount(),
                    held.versionCount())));
        });
        return row.toArray();
    }

    static Object[] split(Key key, String pretty, Timestamp enforcedUntil) {
        return new Object[] {Bytes.wrap(key.bytes()), pretty, time(enforcedUntil)};
    }

    static Object[] keyAndLabel(Key key, String pretty) {
        return new Object[] {Bytes.wrap(key.bytes()), pretty};
    }

    private static SqlArray nodes(RangePort.Range range, Predicate<RangePort.Replica> which) {
        return new SqlArray(range.replicas().stream()
                .filter(which)
                .<Object>map(RangePort.Replica::node)
                .toList());
    }

    /** Rounds up, so that no expiration reads 2262-04-11 23:47:16.854776, as in CockroachDB. */
    private static Object time(Timestamp at) {
        return at.isZero()
                ? Null.NULL
                : -Math.floorDiv(-at.wallNanos(), NANOS_PER_MICRO) - TimestampText.EPOCH_MICROS;
    }

    /** The instant of a TIMESTAMPTZ value; {@link Timestamp#MAX} for NULL and beyond its range. */
    static Timestamp instant(Object value) {
        return value instanceof Long micros
                        && micros < Long.MAX_VALUE / NANOS_PER_MICRO - TimestampText.EPOCH_MICROS
                ? Timestamp.of(Math.max(0, micros + TimestampText.EPOCH_MICROS) * NANOS_PER_MICRO)
                : Timestamp.MAX;
    }
}
