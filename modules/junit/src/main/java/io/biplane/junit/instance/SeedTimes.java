package io.biplane.junit.instance;

import org.jspecify.annotations.NullMarked;

import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where the real time of a search's runs goes. Each run counts on its own thread, and each instant
 * counts for the innermost phase. No run reads these times.
 */
@NullMarked
public final class SeedTimes {
    private static final ScopedValue<Run> RUN = ScopedValue.newInstance();

    private final Map<Phase, Long> nanos = new EnumMap<>(Phase.class);
    private int runCount;

    /** A part of a run. */
    public enum Phase {
        CLUSTER,
        MIGRATIONS,
        CONTEXT,
        TEST
    }

    /** A phase that has begun. */
    public interface Span extends AutoCloseable {
        @Override
        void close();
    }

    private final class Run {
        private Phase phase = Phase.CLUSTER;
        private long sinceNanos = System.nanoTime();

        void enter(Phase next) {
            long now = System.nanoTime();
            synchronized (SeedTimes.this) {
                nanos.merge(phase, now - sinceNanos, Long::sum);
            }
            phase = next;
            sinceNanos = now;
        }
    }

    /** Measures a run on this thread. Time outside other phases is the cluster's. */
    public <T> T measure(Supplier<T> work) {
        Run run = new Run();
        try {
            return ScopedValue.where(RUN, run).call(work::get);
        } finally {
            run.enter(Phase.CLUSTER);
            synchronized (this) {
                runCount++;
            }
        }
    }

    /** Begins a phase of this thread's run. It does nothing on another thread. */
    public static Span of(Phase phase) {
        if (!RUN.isBound()) {
            return () -> {};
        }
        Run run = RUN.get();
        Phase outer = run.phase;
        run.enter(phase);
        return () -> run.enter(outer);
    }

    /** The mean of each phase: {@code cluster 0.30 s, migrations 0.84 s, …}. */
    public synchronized String perRun() {
        return Stream.of(Phase.values())
                .map(phase -> String.format(
                        Locale.ROOT,
                        "%s %.2f s",
                        phase.name().toLowerCase(Locale.ROOT),
                        nanos.getOrDefault(phase, 0L) / 1e9 / runCount))
                .collect(Collectors.joining(", "));
    }
}
