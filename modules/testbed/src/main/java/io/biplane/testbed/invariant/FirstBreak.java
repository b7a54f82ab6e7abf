package io.biplane.testbed.invariant;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/** Keeps what some watches found first, and when. */
final class FirstBreak {
    private final LongSupplier nowNanos;
    private Optional<String> text = Optional.empty();
    private OptionalLong atNanos = OptionalLong.empty();

    /** @param nowNanos the simulation's time */
    FirstBreak(LongSupplier nowNanos) {
        this.nowNanos = nowNanos;
    }

    void found(String what) {
        if (text.isEmpty()) {
            text = Optional.of(what);
            atNanos = OptionalLong.of(nowNanos.getAsLong());
        }
    }

    Optional<String> text() {
        return text;
    }

    OptionalLong atNanos() {
        return atNanos;
    }
}
