package io.biplane.junit.seeds;

import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.types.DurationText;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * One search's use of {@code biplane.budget}, the real time of all searches in the JVM together.
 */
@NullMarked
public final class SharedBudget implements AutoCloseable {
    private static final String KEY = "biplane.budget";

    /** By the searches that have ended. Static, since a build may launch each class by itself. */
    private static final AtomicLong SPENT_NANOS = new AtomicLong();

    private final long limitNanos;
    private final long startedAtNanos = System.nanoTime();

    /** @throws ExtensionConfigurationException if the setting is not a duration */
    public SharedBudget(ExtensionContext context) {
        this.limitNanos = limitNanos(key -> Setting.text(context, key));
    }

    /** @throws ExtensionConfigurationException if the setting is not a duration */
    public static long limitNanos(Function<String, Optional<String>> settings) {
        return settings.apply(KEY).map(SharedBudget::parse).orElse(Long.MAX_VALUE);
    }

    private static long parse(String text) {
        try {
            return DurationText.parse(text);
        } catch (BadValue bad) {
            throw new ExtensionConfigurationException(
                    KEY + "=" + text + ": " + bad.getMessage() + ", write it like 30s or 10m");
        }
    }

    public boolean isOver() {
        return SPENT_NANOS.get() + System.nanoTime() - startedAtNanos >= limitNanos;
    }

    @Override
    public void close() {
        SPENT_NANOS.addAndGet(System.nanoTime() - startedAtNanos);
    }
}
