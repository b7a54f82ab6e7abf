package io.biplane.bench.cluster;

import com.sun.management.OperatingSystemMXBean;

import io.biplane.bench.figure.Figure;
import io.biplane.bench.figure.Figures;

import java.lang.management.ManagementFactory;

/**
 * How long {@code biplane failover} takes in a warm process: one that has made the same table once.
 */
public final class FailoverBench {
    private static final OperatingSystemMXBean PROCESS =
            (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    private static final int FAILURES = 20;
    private static final double WALL_SECONDS_MAX = 60;

    private FailoverBench() {}

    /** Makes the table twice; the second one counts. */
    public static void run(Figures figures) {
        figures.progress("all of failover, " + FAILURES + " of each, twice");
        figures.add(add(figures, "in a fresh process"));
        figures.add(add(figures, "in a warm process").atMost(WALL_SECONDS_MAX));
    }

    private static Figure add(Figures figures, String when) {
        long cpuBefore = PROCESS.getProcessCpuTime();
        long wallBefore = System.nanoTime();
        Commands.run("failover", "--failures", String.valueOf(FAILURES));
        String what = "failover --failures " + FAILURES + ", " + when;
        figures.add(Figure.of(
                what + ", all threads", (PROCESS.getProcessCpuTime() - cpuBefore) / 1e9, "CPU s"));
        return Figure.of(what, (System.nanoTime() - wallBefore) / 1e9, "s");
    }
}
