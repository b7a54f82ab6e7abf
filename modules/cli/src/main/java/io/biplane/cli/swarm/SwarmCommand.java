package io.biplane.cli.swarm;

import io.biplane.cli.flags.ConsoleFlags;
import io.biplane.cli.flags.HelpFlag;
import io.biplane.cli.flags.Problems;
import io.biplane.cli.flags.ScenarioFlags;
import io.biplane.runner.swarm.Swarm;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.language.grammar.ScenarioKeys;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.ExitCode;
import io.biplane.search.process.Timings;
import io.biplane.search.seeds.SeedList;
import io.biplane.search.swarm.Driver;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** {@code biplane swarm}: looks for seeds that break a promise. */
@Command(
        name = "swarm",
        description = "Run scenarios with many seeds, each with its own subset of faults, and"
                + " search for failures.")
public final class SwarmCommand implements Callable<Integer> {
    static final String FLAG = "--swarm";

    /** What seeds draw is checked beforehand in one such part of a budget. Our choice. */
    private static final int CHECK_SHARE = 50;

    private final CliEnvironment environment;

    @Parameters(paramLabel = "FILE", arity = "1..*", description = "Scenario files.")
    private List<Path> files = new ArrayList<>();

    @Mixin
    private SwarmFlags flags;

    @Mixin
    private ScenarioFlags scenarioFlags;

    @Mixin
    private ConsoleFlags consoleFlags;

    @Mixin
    private HelpFlag help;

    /** One command line's. */
    public SwarmCommand(CliEnvironment environment) {
        this.environment = environment;
    }

    /**
     * Flags that change the scenarios, seed apart.
     *
     * @param typed as a shell takes them, for replay commands
     * @param arguments as another process takes them
     */
    record Changes(List<String> typed, List<String> arguments) {
        Changes {
            typed = List.copyOf(typed);
            arguments = List.copyOf(arguments);
        }

        /** Those that not every swarm has. */
        List<String> ofFiles() {
            return typed.stream().filter(flag -> !flag.equals(FLAG)).toList();
        }
    }

    @Override
    public Integer call() {
        environment.timings().enter(Timings.Phase.LANGUAGE);
        if (scenarioFlags.hasSeed()) {
            throw CommandFailure.usage("a swarm takes --seeds, not --seed");
        }
        if (scenarioFlags.arguments().contains(FLAG)) {
            throw CommandFailure.usage(FLAG + " is what this command does; leave it out");
        }
        if (scenarioFlags.arguments().contains("--draws-of")) {
            throw CommandFailure.usage(
                    "--draws-of is for one run of a swarm: biplane run FILE --seed N --swarm --draws-of …");
        }
        SeedList seeds = flags.seeds();
        flags.from().ifPresent(from -> scenarioFlags.set(ScenarioKeys.FROM.name(), from));
        scenarioFlags.readWith(seeds.seeds().get(0));
        long startedAt = environment.nanos().getAsLong();
        List<ScenarioFile> scenarios = new ArrayList<>();
        Problems problems = new Problems(environment, consoleFlags);
        for (Path file : distinct(files)) {
            try {
                ScenarioFile scenario = scenarioFlags.load(file, environment);
                Driver.checkDraws(
                        scenario.swarming(),
                        seeds,
                        startedAt + flags.budgetNanos() / CHECK_SHARE,
                        environment);
                scenarios.add(scenario);
            } catch (InvalidScenario invalid) {
                problems.add(invalid.problems(), file, files.size() == 1);
            }
        }
        if (problems.print()) {
            return ExitCode.BAD_SCENARIO.number();
        }
        scenarios.forEach(scenario -> Problems.printNotes(scenario, environment));
        Problems.tellWhatSwarmsLeaveOut(scenarios, environment);
        Changes changes = new Changes(with(scenarioFlags.again()), with(scenarioFlags.arguments()));
        return new SwarmRunner(
                        environment, flags, consoleFlags, changes, scenarios, seeds, startedAt)
                .run()
                .number();
    }

    /** Each file once, as it was named first. */
    private static Collection<Path> distinct(List<Path> files) {
        Map<Path, Path> named = new LinkedHashMap<>();
        files.forEach(file -> named.putIfAbsent(real(file), plain(file)));
        return named.values();
    }

    private static Path real(Path file) {
        try {
            return file.toRealPath();
        } catch (IOException toldWhenItIsRead) {
            return file;
        }
    }

    /**
     * Without "./", so that a file has one name in the corpus; ".." may lead through a link, and
     * "-" begins a flag.
     */
    private static Path plain(Path file) {
        Path plain = file.normalize();
        return file.toString().contains("..") || plain.toString().startsWith("-") ? file : plain;
    }

    private static List<String> with(List<String> flags) {
        return Stream.concat(flags.stream(), Stream.of(FLAG)).toList();
    }

    /** What a swarm has come to. */
    static ExitCode code(Swarm swarm, List<String> missed, boolean isInterrupted) {
        if (isInterrupted) {
            return ExitCode.INTERRUPTED;
        }
        if (swarm.runs().stream()
                .flatMap(run -> run.run().stream())
                .anyMatch(run -> run.ending() == SeedRun.Ending.CRASHED)) {
            return ExitCode.INTERNAL;
        }
        if (!swarm.diverged().isEmpty()) {
            return ExitCode.DIVERGED;
        }
        if (swarm.share(SwarmRun.Verdict.BROKEN).count() > 0) {
            return ExitCode.BROKEN;
        }
        return missed.isEmpty() ? ExitCode.OK : ExitCode.INCONCLUSIVE;
    }

    /** The same as its verdict. */
    static String word(ExitCode code) {
        return switch (code) {
            case OK -> "HELD";
            case INCONCLUSIVE -> "INCONCLUSIVE";
            case BROKEN, INTERNAL -> "BROKEN";
            case DIVERGED -> "DIVERGED";
            case INTERRUPTED -> "INTERRUPTED";
            case BAD_SCENARIO, USAGE -> throw new IllegalArgumentException("" + code);
        };
    }
}
