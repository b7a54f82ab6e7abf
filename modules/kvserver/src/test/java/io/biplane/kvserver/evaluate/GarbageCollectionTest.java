package io.biplane.kvserver.evaluate;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.key.Timestamp;

import org.junit.jupiter.api.Test;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

class GarbageCollectionTest {
    private static final long TTL_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final Timestamp READ_AT = Timestamp.of(TimeUnit.MINUTES.toNanos(1));

    private final GarbageCollection garbage =
            new GarbageCollection(() -> OptionalLong.of(TTL_NANOS), () -> Timestamp.ZERO);

    /** However late the answer arrives, a record that the read missed has committed above it. */
    @Test
    void when_nothingIsProtected_then_theThresholdIsOneTtlBelowTheReadOfTheRecords() {
        assertThat(garbage.look(TimeUnit.HOURS.toNanos(1), READ_AT, Timestamp.MAX))
                .isEqualTo(READ_AT.plusNanos(-TTL_NANOS));
    }

    @Test
    void when_anOlderTimeIsProtected_then_theThresholdStopsThere() {
        assertThat(garbage.look(0, READ_AT, Timestamp.of(7))).isEqualTo(Timestamp.of(7));
    }
}
