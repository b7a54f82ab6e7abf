package io.biplane.bench.mutants;

import com.sun.management.OperatingSystemMXBean;

import io.biplane.cli.command.BiplaneCommand;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.Interruption;
import io.biplane.search.process.Timings;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * A process of its own, in which the changed classes come first: shrinks a failing run, and runs
 * the result again and again. {@code FILE SEED VARIANT OUT}; an empty variant stands for the first
 * that fails. The clock it has counts the time of its processors, so that neither the budget nor
 * the figures depend on what else the machine does.
 */
final class MutantShrink {
    static final int REPLAYS = 20;
    private static final OperatingSystemMXBean PROCESS =
            (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();

    private MutantShrink() {}

    public static void main(String[] arguments) throws Exception {
        Locale.setDefault(Locale.ROOT);
        LongSupplier clock = PROCESS::getProcessCpuTime;
        ScenarioEngine engine = ScenarioEngine.installed().orElseThrow();
        CliEnvironment environment = new CliEnvironment(
                System.in,
                System.out,
                System.err,
                new TreeMap<>(),
                new Interruption(),
                Instant::now,
                clock,
                () -> engine,
                new Timings(clock, () -> 0));
        List<String> words = new ArrayList<>(List.of(
                "shrink",
                arguments[0],
                "--seed",
                arguments[1],
                "--out",
                arguments[3],
                "--jobs",
                "1",
                "--budget",
                "60s"));
        if (!arguments[2].isEmpty()) {
            words.addAll(List.of("--variant", arguments[2]));
        }
        int code = BiplaneCommand.execute(environment, words.toArray(String[]::new));
        System.out.println("exit " + code);
        if (code == 0) {
            System.out.println("replays " + sameReplays(engine, Path.of(arguments[3])));
        }
        System.out.flush();
        System.exit(0);
    }

    /** How many of the replays failed in the same way and took the same course as the first. */
    private static int sameReplays(ScenarioEngine engine, Path file) throws Exception {
        ScenarioFile read = ScenarioFile.load(file, Overrides.NONE);
        RunHeader header =
                new RunHeader(read.scenarios(read.seed()), read.file(), "test", List.of());
        TreeSet<String> seen = new TreeSet<>();
        int same = 0;
        for (int i = 0; i < REPLAYS; i++) {
            SeedRun run = SeedRun.measure(engine, header, () -> false, RunObserver.NONE)
                    .orElseThrow();
            String digests =
                    run.variants().stream().map(SeedRun.Variant::digest).toList() + run.crash();
            seen.add(run.failures() + digests);
            same += run.failures().isEmpty() || seen.size() > 1 ? 0 : 1;
        }
        return same;
    }
}
