package io.biplane.sql.scalar;

import io.biplane.base.random.SimRandom;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.UUID;

/** The functions that draw from the server's random stream or use its clock. */
@NullMarked
final class VolatileFunctions {
    private static final double NANOS_PER_SECOND = 1e9;

    private VolatileFunctions() {}

    static List<Function> all() {
        return List.of(
                of(
                        "random",
                        List.of(),
                        SqlType.FLOAT8,
                        (a, session) -> session.random().nextDouble()),
                of(
                        "gen_random_uuid",
                        List.of(),
                        SqlType.UUID,
                        (a, session) -> uuid(session.random())),
                of(
                        "uuid_generate_v4",
                        List.of(),
                        SqlType.UUID,
                        (a, session) -> uuid(session.random())),
                // The binder passes the transaction's time, which a backfill falls back on.
                of(
                        "clock_timestamp",
                        List.of(Kind.TIMESTAMPTZ),
                        SqlType.TIMESTAMPTZ,
                        (a, session) -> session.clockMicros((Long) a[0])),
                of("pg_sleep", List.of(Kind.FLOAT8), SqlType.STRING, (a, session) -> {
                    session.sleep(Math.max(0, Math.round((Double) a[0] * NANOS_PER_SECOND)));
                    return "";
                }));
    }

    private static Function of(
            String name, List<Kind> kinds, SqlType result, Function.Volatile body) {
        return Function.strict(name, kinds, result, body);
    }

    /** Version 4, variant 2. Source: RFC 4122 §4.4. */
    private static UUID uuid(SimRandom random) {
        return new UUID(
                (random.nextLong() & ~0xF000L) | 0x4000L,
                (random.nextLong() >>> 2) | Long.MIN_VALUE);
    }
}
