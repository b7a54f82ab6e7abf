package io.biplane.bench.mutants;

import com.sun.management.OperatingSystemMXBean;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.bench.storm.Storm;
import io.biplane.raft.RaftInvariantViolation;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.runner.sweep.FailureClass;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.search.seeds.SeedList;
import io.biplane.search.shrink.Judge;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * A process of its own that runs a swarm's seeds: reads a {@link Job} a line, and prints what
 * {@link SeedProcess} reads. Ends with its input.
 */
final class Seeds {
    /** Ends the answer to a job. */
    static final String END = "end";
    /** Says that the changed classes need a process of their own; an end follows. */
    static final String UNFIT = "unfit";

    /** Before the text of a {@link Shrunk}. */
    static final String SHRUNK = "shrunk\t";

    /** Searches that stand in place of a scenario's file, by name. Each takes a seed. */
    static final Map<String, LongConsumer> BUILT_IN =
            Map.of("storm", Storm::blow, "batches", Batches::run);

    /** In place of a build's id: no build is as this one. */
    private static final String BUILD = "planted";

    private static final OperatingSystemMXBean PROCESS =
            (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();

    private final ScenarioEngine engine = ScenarioEngine.installed().orElseThrow();
    private final PrintStream out;

    private Seeds(PrintStream out) {
        this.out = out;
    }

    /** What a job is for. */
    enum Kind {
        /** A swarm's seeds, until the bug is found; a {@link SeedLine} each. */
        SEARCH,
        /** The same with the file as it is written. */
        WRITTEN,
        /** The one seed's run in a swarm is shrunk; the result stands in {@link Job#small}. */
        SHRINK
    }

    /**
     * What to run.
     *
     * @param bug that is planted, for whoever reads the output; empty when none is
     * @param folder the bug's, with its changed classes, which are put in before and taken out
     *     again unless they are on the class path; empty when nothing is planted
     * @param scenario path of the file, or a name in {@link #BUILT_IN}
     * @param budgetNanos processor time for all seeds
     */
    record Job(
            Kind kind, String bug, String folder, String scenario, String seeds, long budgetNanos) {
        private static final String SEPARATOR = "\t";

        String line() {
            return String.join(
                    SEPARATOR,
                    kind.name(),
                    bug,
                    folder,
                    scenario,
                    seeds,
                    String.valueOf(budgetNanos));
        }

        Path classes() {
            return Path.of(folder, "classes");
        }

        Path small() {
            return Path.of(folder, "shrunk.yaml");
        }

        static Job parse(String line) {
            String[] cells = line.split(SEPARATOR, -1);
            return new Job(
                    Kind.valueOf(cells[0]),
                    cells[1],
                    cells[2],
                    cells[3],
                    cells[4],
                    Long.parseLong(cells[5]));
        }
    }

    /** Started by {@link SeedProcess} only. */
    public static void main(String[] arguments) throws IOException, InvalidScenario {
        Locale.setDefault(Locale.ROOT);
        BufferedReader in =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        Seeds seeds = new Seeds(System.out);
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            seeds.run(Job.parse(line));
        }
        // What a simulation may leave behind must not hold its process up.
        System.exit(0);
    }

    private void run(Job job) throws IOException, InvalidScenario {
        boolean isPlantedNow = !job.bug().isEmpty() && Redefinition.isPossible();
        if (isPlantedNow && !Redefinition.plant(job.classes())) {
            out.println(UNFIT);
        } else {
            out.println(job.bug().isEmpty() ? "no mutant" : "mutant: " + job.bug());
            if (job.kind() == Kind.SHRINK) {
                shrink(job);
            } else {
                search(job);
            }
            if (isPlantedNow) {
                Redefinition.restore(job.classes());
            }
        }
        out.println(END);
        out.flush();
    }

    private void shrink(Job job) throws IOException, InvalidScenario {
        Overrides seed = Overrides.NONE.withSeed(Long.parseLong(job.seeds()));
        ScenarioFile file = ScenarioFile.load(Path.of(job.scenario()), seed).swarming();
        SeedShrinker shrinker =
                new SeedShrinker(new Judge(engine, file.file(), BUILD), PROCESS::getProcessCpuTime);
        out.println(
                SHRUNK + shrinker.shrink(file, job.budgetNanos(), job.small()).text());
    }

    /** Until a seed is broken in which the bug did something; all seeds when nothing is planted. */
    private void search(Job job) throws IOException, InvalidScenario {
        long beganAt = PROCESS.getProcessCpuTime();
        LongConsumer builtIn = BUILT_IN.get(job.scenario());
        Look look = builtIn != null ? seed -> failures(builtIn, seed) : scenario(job, beganAt);
        Planted.take();
        boolean isMet = false;
        for (long seed : SeedList.parse(job.seeds()).seeds()) {
            // What the first third does not meet, the rest will hardly.
            long limitNanos = isMet ? job.budgetNanos() : job.budgetNanos() / 3;
            Optional<List<String>> failures = look.at(seed);
            if (failures.isEmpty()) {
                return;
            }
            long nanos = PROCESS.getProcessCpuTime() - beganAt;
            SeedLine line = new SeedLine(seed, Planted.take(), nanos, failures.get());
            out.println(line.text());
            out.flush();
            isMet |= line.marks() > 0 || job.bug().isEmpty();
            boolean isOver = nanos > (isMet ? job.budgetNanos() : limitNanos);
            if (!job.bug().isEmpty() && line.isFound() || isOver) {
                return;
            }
        }
    }

    /** What a seed is run with. */
    private interface Look {
        /** What the seed broke, the worst first; empty when the budget ended before it. */
        Optional<List<String>> at(long seed) throws InvalidScenario;
    }

    private Look scenario(Job job, long beganAt) throws IOException, InvalidScenario {
        ScenarioFile written = ScenarioFile.load(Path.of(job.scenario()), Overrides.NONE);
        ScenarioFile file = job.kind() == Kind.SEARCH ? written.swarming() : written;
        return seed -> SeedRun.measure(
                        engine,
                        new RunHeader(file.scenarios(seed), file.file(), BUILD, List.of()),
                        () -> PROCESS.getProcessCpuTime() - beganAt > job.budgetNanos(),
                        RunObserver.NONE)
                .map(run -> run.failures().stream().map(Seeds::words).toList());
    }

    private static Optional<List<String>> failures(LongConsumer search, long seed) {
        try {
            search.accept(seed);
            return Optional.of(List.of());
        } catch (RaftInvariantViolation | InvariantViolation violation) {
            return Optional.of(List.of(words(FailureClass.ofInvariant(violation.getMessage()))));
        } catch (RuntimeException failure) {
            return Optional.of(List.of(words(FailureClass.ofException(failure))));
        }
    }

    private static String words(FailureClass failure) {
        return word(failure.kind()) + " " + failure;
    }

    /** With which the words of such a failure begin. */
    static String word(FailureClass.Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }
}
