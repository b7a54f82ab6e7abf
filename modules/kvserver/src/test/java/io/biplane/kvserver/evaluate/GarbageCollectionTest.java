package io.biplane.kvserver.evaluate;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.key.Timestamp;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

class GarbageCollectionTest {
    @ParameterizedTest
    @ValueSource(longs = {0, 500, 1_500, 5_000})
    void the_ttl_holds_for_a_clock_that_is_as_far_behind_as_it_may(long offsetMillis) {
        long offsetNanos = TimeUnit.MILLISECONDS.toNanos(offsetMillis);
        GarbageCollection garbage = new GarbageCollection(
                () -> OptionalLong.of(TimeUnit.SECONDS.toNanos(2)),
                () -> Timestamp.ZERO,
                offsetNanos);
        Timestamp now = Timestamp.ZERO.plusNanos(TimeUnit.MINUTES.toNanos(1));

        Timestamp gone = garbage.look(0, now, Timestamp.MAX);

        assertThat(gone).isLessThan(now.plusNanos(-offsetNanos - TimeUnit.SECONDS.toNanos(2)));
    }
}
