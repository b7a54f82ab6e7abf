package io.biplane.search.swarm;

import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.runner.api.ScenarioEngine.RunCrashed;
import io.biplane.runner.api.VariantResult;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What a swarm costs: processor time of this process since it was made, and how much of it the
 * threads that simulate and the garbage collector had. Nearly all of the rest is the compilers'.
 */
public final class Cost {

    private final long atBeginNanos = processNanos();
    private final long collectedAtBeginNanos = collectingNanos();
    private final AtomicLong simulatingNanos = new AtomicLong();
    private final AtomicInteger runs = new AtomicInteger();

    private final AtomicLong virtualNanos = new AtomicLong();
    private final AtomicLong events = new AtomicLong();

    private static long processNanos() {
        return ManagementFactory.getOperatingSystemMXBean()
                        instanceof com.sun.management.OperatingSystemMXBean system
                ? system.getProcessCpuTime()
                : 0;
    }

    /** Java tells the length of pauses: the processor time of the launcher's serial collector. */
    private static long collectingNanos() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(collector -> Math.max(0, collector.getCollectionTime()))
                .map(TimeUnit.MILLISECONDS::toNanos)
                .sum();
    }

    /** The same engine, whose time counts as simulating. */
    public ScenarioEngine of(ScenarioEngine engine) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return (request, observer) -> {
            long begin = threads.getCurrentThreadCpuTime();
            try {
                RunResult result = engine.run(request, observer);
                count(result.variants());
                return result;
            } catch (RunCrashed crash) {
                count(crash.results());
                throw crash;
            } finally {
                simulatingNanos.addAndGet(threads.getCurrentThreadCpuTime() - begin);
                runs.incrementAndGet();
            }
        };
    }

    private void count(List<VariantResult> variants) {
        for (VariantResult variant : variants) {
            virtualNanos.addAndGet(variant.trace().endedAtNanos());
            events.addAndGet(variant.trace().eventCount());
        }
    }

    /**
     * So far.
     *
     * @param all runs of the swarm; one that was given up is none
     */
    public SwarmTimings.Work work(int all) {
        return new SwarmTimings.Work(
                Math.min(all, runs.get()),
                virtualNanos.get(),
                events.get(),
                processNanos() - atBeginNanos,
                simulatingNanos.get(),
                collectingNanos() - collectedAtBeginNanos);
    }
}
