package io.biplane.sqlserver.tenant;

import org.jspecify.annotations.NullMarked;

/**
 * Numbers that no other node gives. Source: CockroachDB {@code unique_rowid()}: 10-microsecond
 * ticks in the high 48 bits, node in the low 15.
 */
@NullMarked
final class UniqueIds {
    private static final long NANOS_PER_TICK = 10_000L;
    private static final int NODE_BITS = 15;

    private final TenantServerSetup setup;
    /** Time part of the last number; each is above the one before, whatever the clock does. */
    private long lastTick;

    UniqueIds(TenantServerSetup setup) {
        this.setup = setup;
    }

    long next() {
        lastTick = Math.max(lastTick + 1, setup.services().wallNanos() / NANOS_PER_TICK);
        return lastTick << NODE_BITS | setup.node().value();
    }
}
