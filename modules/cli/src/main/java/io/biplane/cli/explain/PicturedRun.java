package io.biplane.cli.explain;

import io.biplane.kernel.trace.ReplayDiverged;
import io.biplane.report.cone.ConePage;
import io.biplane.report.outline.Account;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.ScenarioEngine.RunCrashed;
import io.biplane.runner.api.VariantResult;
import io.biplane.runner.cone.CauseLog;
import io.biplane.runner.cone.Cone;
import io.biplane.runner.cone.ConeReader;
import io.biplane.runner.cone.Follow;
import io.biplane.runner.cone.Questions;
import io.biplane.runner.cone.SpaceTime;
import io.biplane.runner.cone.Violations;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.Scenario;
import io.biplane.search.explain.Narrator;
import io.biplane.search.process.BuildId;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.ExitCode;
import io.biplane.search.process.Interruption;
import io.biplane.search.store.Aside;
import io.biplane.search.store.ReplayLine;
import io.biplane.search.store.RunDirectory;
import io.biplane.testbed.detail.Following;
import io.biplane.testbed.files.WholeFile;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes a variant's run twice: once to learn what led to what, in numbers alone, and once for the
 * messages that a picture shows. So neither needs more room than any other run.
 */
public final class PicturedRun {
    private final CliEnvironment environment;
    private final Path folder;
    private final RunHeader header;
    /** Empty of a run that has left no results. */
    private final Optional<ReplayLine> recorded;

    private PicturedRun(
            CliEnvironment environment,
            Path folder,
            RunHeader header,
            Optional<ReplayLine> recorded) {
        this.environment = environment;
        this.folder = folder;
        this.header = header;
        this.recorded = recorded;
    }

    /** The run of a folder; one that the simulator did not finish has left its scenario only. */
    public static PicturedRun of(CliEnvironment environment, Path folder)
            throws InvalidScenario, IOException {
        Optional<ScenarioFile> crashed = RunDirectory.ofCrash(folder);
        if (crashed.isPresent()) {
            ScenarioFile file = crashed.get();
            String build = BuildId.running();
            return new PicturedRun(
                    environment,
                    folder,
                    new RunHeader(file.scenarios(file.seed()), file.file(), build, List.of()),
                    Optional.empty());
        }
        RunDirectory past = RunDirectory.read(folder);
        ReplayLine line = past.line();
        return new PicturedRun(
                environment,
                folder,
                new RunHeader(
                        past.file().scenarios(line.seed()),
                        line.file(),
                        line.buildId(),
                        line.overrides()),
                Optional.of(line));
    }

    /** Variants that it has begun. */
    private int count() {
        return recorded.map(line -> line.digests().size())
                .orElse(header.scenarios().size());
    }

    /**
     * Tells of a variant, and writes its picture into the run's folder.
     *
     * @param follow whom to follow; empty: what led to the violation
     * @throws CommandFailure when the run cannot be made again
     */
    private Told tell(int variant, Optional<Follow> follow)
            throws IOException, Questions.NothingToFollow {
        Scenario scenario = header.scenarios().get(variant);
        CauseLog log = new CauseLog();
        Optional<VariantResult> result = Optional.empty();
        OptionalLong crashedAt = OptionalLong.empty();
        Optional<Cone> cone;
        say("running " + header.file() + " with seed " + scenario.seed()
                + " again, to record the causal history");
        try {
            RunResult run = first(variant, log);
            check(variant, run);
            result = Optional.of(run.variants().get(0));
            cone = follow.isPresent()
                    ? Optional.of(new Questions(log).of(follow.get()))
                    : new Violations(log).of(scenario, run.variants().get(0));
        } catch (RunCrashed crash) {
            if (ReplayDiverged.in(crash).isPresent()) {
                throw crash;
            }
            cone = Optional.of(
                    follow.isPresent()
                            ? new Questions(log).of(follow.get())
                            : new Violations(log).of(crash));
            Optional<RunResult> soFar = crash.result(header.only(scenario));
            soFar.ifPresent(run -> check(variant, run));
            result = soFar.map(run -> run.variants().get(0));
            crashedAt = crash.atNanos();
        }
        Told told = new Told(
                scenario.variant().label(),
                follow.isPresent() ? List.of() : words(result, crashedAt),
                result,
                Optional.empty(),
                Optional.empty());
        if (cone.isEmpty()) {
            return told.after(result.map(PicturedRun::broken).orElse(List.of()));
        }
        say("running it once more, to record the messages for the diagram");
        return drawn(told, scenario, second(scenario, cone.get().reader()), follow);
    }

    /** With the picture, and its page if that can be written. */
    private Told drawn(Told told, Scenario scenario, SpaceTime picture, Optional<Follow> follow) {
        String name = Stream.of("explained", scenario.variant().fileName())
                        .filter(part -> header.scenarios().size() > 1 || part.equals("explained"))
                        .collect(Collectors.joining("-"))
                + follow.map(each -> "-" + each.toString().replaceAll("[^A-Za-z0-9.-]+", "-"))
                        .orElse("");
        Path page = folder.resolve(name + ".html");
        try {
            WholeFile.write(
                    page,
                    ConePage.of(
                            scenario.heading().title(),
                            picture,
                            told.words().stream()
                                    .takeWhile(line -> !line.startsWith("slowest "))
                                    .toList()));
            return told.with(picture, Optional.of(page));
        } catch (IOException unwritable) {
            say(CommandFailure.unwritable(
                            "the diagram", unwritable, "copy the folder to another disk")
                    .getMessage());
            return told.with(picture, Optional.empty());
        }
    }

    /**
     * Outages with their reasons, and the slowest operations; of a run that crashed, first what was
     * wrong just before.
     */
    private static List<String> words(Optional<VariantResult> result, OptionalLong crashedAt) {
        if (result.isEmpty()) {
            return List.of();
        }
        Narrator narrator = new Narrator(result.get());
        List<String> words = new ArrayList<>();
        // Of the recovery behind the horizon a result knows nothing.
        long endedAt = result.get().trace().endedAtNanos();
        crashedAt.stream()
                .filter(nanos -> nanos > 0 && nanos <= endedAt)
                .forEach(nanos -> words.addAll(narrator.troubles(nanos - 1)));
        words.addAll(narrator.tell(Optional.empty(), OptionalLong.empty()));
        return words;
    }

    /** What is broken, for a run of which no picture says it. */
    private static List<String> broken(VariantResult result) {
        return new Account(result)
                .failures().stream()
                        .map(one -> "failed, with no events to show: " + one.name() + ": "
                                + one.detail())
                        .toList();
    }

    /**
     * Tells of each variant. Whom one lacks another may have.
     *
     * @param follow whom to follow; empty: what led to the violation
     * @throws CommandFailure when the run cannot be made again, or no variant has anybody of that
     *     name
     */
    public List<Told> tell(Optional<Follow> follow) throws IOException {
        List<Told> all = new ArrayList<>();
        for (int variant = 0; variant < count(); variant++) {
            try {
                all.add(tell(variant, follow));
            } catch (Questions.NothingToFollow nothing) {
                String label = header.scenarios().get(variant).variant().label();
                String words = "--follow " + follow.orElseThrow() + ": " + nothing.getMessage();
                if (count() > 1) {
                    say(label + ": " + words);
                }
                all.add(new Told(
                        label,
                        List.of(words),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()));
            }
        }
        if (follow.isPresent()
                && !all.isEmpty()
                && all.stream().allMatch(told -> told.picture().isEmpty())) {
            throw CommandFailure.usage(all.get(0).words().get(0));
        }
        return all;
    }

    private void say(String text) {
        environment.tell(text);
    }

    private RunResult first(int variant, CauseLog log) throws IOException {
        Scenario scenario = header.scenarios().get(variant);
        try (Aside aside = Aside.create();
                Interruption.Polling polling = environment.interruption().poll()) {
            RunRequest request = new RunRequest(
                            header.only(scenario),
                            aside.path(),
                            1_000_000_000L,
                            environment.interruption()::isRequested)
                    .following(Following.SLOWEST.tellingCauses(log));
            RunRequest cut =
                    recorded.map(line -> line.asFarAsRecorded(request, variant)).orElse(request);
            return environment.engine().get().run(cut, log);
        }
    }

    private SpaceTime second(Scenario scenario, ConeReader reader) {
        try (Interruption.Polling polling = environment.interruption().poll()) {
            RunRequest request = RunRequest.measuring(
                            header.only(scenario),
                            () -> reader.isOver() || environment.interruption().isRequested())
                    .following(Following.SLOWEST.tellingCauses(reader));
            environment.engine().get().run(request, reader);
        } catch (RunCrashed again) {
            // It did the first time, too: the picture leads there.
        }
        interrupted();
        return reader.picture();
    }

    private void interrupted() {
        if (environment.interruption().isRequested()) {
            throw new CommandFailure(ExitCode.INTERRUPTED, "interrupted; nothing was written");
        }
    }

    private void check(int variant, RunResult run) {
        interrupted();
        String digest = run.digests().get(0);
        String wanted = recorded.map(line -> line.digests().get(variant)).orElse(digest);
        if (!wanted.equals(digest)) {
            throw new CommandFailure(
                    ExitCode.DIVERGED,
                    "the rerun diverged: trace [" + digest + "], recorded " + wanted
                            + "; nothing was written");
        }
    }
}
