package io.biplane.junit;

import io.biplane.junit.instance.Place;
import io.biplane.junit.instance.TestBody;
import io.biplane.junit.logs.QuietLogs;
import io.biplane.junit.seeds.Folders;
import io.biplane.junit.seeds.SkippedVariant;
import io.biplane.junit.shrink.Course;
import io.biplane.junit.shrink.Part;
import io.biplane.junit.shrink.Shrinker.Removable;
import io.biplane.junit.shrink.SqlRecord;
import io.biplane.junit.shrink.TestTrace;
import io.biplane.junit.sim.Claims;
import io.biplane.junit.sim.Migrations;
import io.biplane.junit.sim.RunningTest;
import io.biplane.junit.threads.SeedThread;
import io.biplane.report.past.TestFolder;
import io.biplane.runner.BiplaneEngine;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.ScenarioEngine.RunCrashed;
import io.biplane.runner.api.StepOutcome;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.runner.driven.DrivenRun;
import io.biplane.runner.driven.Driver;
import io.biplane.runner.sweep.FailureClass;
import io.biplane.scenario.expect.Check;
import io.biplane.scenario.expect.Threshold;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.language.ScenarioSecrets;
import io.biplane.scenario.language.StepReader;
import io.biplane.scenario.language.bind.LiveNames;
import io.biplane.scenario.language.grammar.ScenarioKeys;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.Variant;
import io.biplane.scenario.timeline.NetworkFault;
import io.biplane.scenario.timeline.ProcessVerb;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.sqlserver.control.AuthenticationRules;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.result.Outcome;

import org.opentest4j.TestAbortedException;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs a test with one seed: once for each variant that is compared. */
final class Trial {
    /**
     * When a test without a file begins. By then the clients are connected: with a hundredth of a
     * second each for TLS and a password, they have been for long.
     */
    private static final long CONNECTED_NANOS = 1_000_000_000L;

    /** Our choice: longer than a whole cluster takes to come back. */
    private static final long STARTING_NANOS_MAX = 30_000_000_000L;

    private static final long LOOK_NANOS = 100_000_000L;

    static {
        // Once, while other threads wait: SLF4J complains of those that log while it is set up.
        LoggerFactory.getILoggerFactory();
    }

    private final TestPlan plan;
    private final TestBody body;
    private final Claims claims;

    private final long limitNanos;
    private final TestBody.Phases phases;

    /** Repeats the run, if its seed and part do not. */
    private final Optional<String> command;

    Trial(TestPlan plan, TestBody body, Claims claims) {
        this(plan, body, claims, Long.MAX_VALUE, plan.commits(), Optional.empty());
    }

    private Trial(
            TestPlan plan,
            TestBody body,
            Claims claims,
            long limitNanos,
            TestBody.Phases phases,
            Optional<String> command) {
        this.plan = plan;
        this.body = body;
        this.claims = claims;
        this.limitNanos = limitNanos;
        this.phases = phases;
        this.command = command;
    }

    /** The same, with the test cut short where it lets time go beyond an instant. */
    Trial within(long nanos) {
        return new Trial(plan, body, claims, nanos, phases, command);
    }

    /** The same, with other actions between the parts of an application's test. */
    Trial with(TestBody.Phases actions) {
        return new Trial(plan, body, claims, limitNanos, actions, command);
    }

    /** The command that repeats a run. */
    String replay(long seed, Part part) {
        return command.orElseGet(() -> FailureText.replay(plan.test(), seed, part));
    }

    /** The same, with another command in its report. */
    Trial repeatedBy(String replay) {
        return new Trial(plan, body, claims, limitNanos, phases, Optional.of(replay));
    }

    /**
     * What a run came to.
     *
     * @param course what there was in it
     * @param removable what of it, besides steps, may be left out without making another test of it
     * @param connections see {@link SqlRecord#summary}
     */
    record Run(TrialResult result, Course course, Set<Removable> removable, String connections) {
        private static Run of(TrialResult result, Leader leader) {
            Set<Removable> removable = EnumSet.allOf(Removable.class);
            boolean isOver = result.cause().isPresent();
            // A step is cut off by any end that comes earlier.
            if (isOver || CheckResult.isOfStrict(result.kind())) {
                removable.remove(Removable.END);
            }
            boolean isOfMany = result.broken().equals(Optional.of(FailureClass.Kind.THRESHOLD))
                    || CheckResult.isOfUnansweredLoad(result.kind());
            boolean isOfSafety = leader.thrown.isEmpty()
                    && result.broken().stream().allMatch(FailureClass.Kind::isOfSafety);
            if (!isOfSafety) {
                removable.remove(Removable.REMEDIES);
            }
            if (isOfMany || leader.thrown.isPresent() && leader.trace.isAboutClients()) {
                removable.clear();
            }
            return new Run(result, leader.course, removable, leader.trace.sql().summary());
        }
    }

    /** The whole run of a seed, for its result. */
    TrialResult run(long seed) {
        return run(seed, Part.WHOLE, Optional.empty()).result();
    }

    /**
     * Some of a seed's run.
     *
     * @param folder where a full report is wanted; it is emptied first. Run again if the test's
     *     commits are missing afterwards.
     */
    Run run(long seed, Part part, Optional<Path> folder) {
        // Always with seed 1 and after another run, so that a replay counts as the search did.
        plan.commits()
                .count(counter -> new Trial(plan, body, new Claims())
                        .with(counter)
                        .runOnce(1, Part.WHOLE, Optional.empty()));
        boolean wasCounted = plan.commits().isKnown();
        Run run = runOnce(seed, part, folder);
        boolean lacksFaults =
                !wasCounted && (plan.commits().isMissing() || plan.commits().isKnown());
        return lacksFaults && folder.isEmpty() ? run(seed, part, folder) : run;
    }

    private Run runOnce(long seed, Part part, Optional<Path> folder) {
        return plan.copy()
                .run(
                        migrations -> runOnce(seed, part, folder, migrations),
                        (fixed, actions, migrations) -> new Trial(plan, body, new Claims())
                                .with(actions)
                                .runOnce(fixed, Part.WHOLE, Optional.empty(), migrations));
    }

    private Run runOnce(long seed, Part part, Optional<Path> folder, Migrations migrations) {
        folder.ifPresent(path -> empty(path, replay(seed, part)));
        return QuietLogs.during(() -> SeedThread.call(
                plan.test() + ": seed " + seed,
                () -> body.times().measure(() -> runHere(seed, part, folder, migrations))));
    }

    private Run runHere(long seed, Part part, Optional<Path> folder, Migrations migrations) {
        return plan.test().isWithoutClusters()
                ? new Run(
                        new ActorTrial(plan.test(), body, claims, seed).run(folder),
                        Course.NONE,
                        Set.of(),
                        "")
                : QuietLogs.ofClusters(() -> runClusters(seed, part, folder, migrations));
    }

    private Run runClusters(long seed, Part part, Optional<Path> folder, Migrations migrations) {
        ScenarioFile file = file(seed, part);
        RunHeader header = header(file, seed, part);
        folder.ifPresent(path -> write(
                path.resolve("scenario.yaml"), ScenarioSecrets.withStandIns(file.expanded(seed))));
        Iterator<Scenario> variants = header.scenarios().iterator();
        RunHeader whole = part.isWhole() ? header : header(plan.file(), seed, part);
        List<TimelineStep> written = Stream.concat(
                        whole.first().timeline().stream(), plan.scenario().swarmedSteps())
                .toList();
        Supplier<Run> next = () -> untilOneThrows(
                variants,
                request(header, folder),
                () -> new Leader(file, seed, new TestTrace(part, written, limitNanos), migrations));
        Run told = next.get();
        // A known bug in one variant says nothing of those behind it.
        while (variants.hasNext() && plan.isKnownBug(told.result())) {
            Run later = next.get();
            told = later.result().isBroken() && !plan.isKnownBug(later.result()) ? later : told;
        }
        return told;
    }

    /** @param variants one at least; those behind a failure of the test are left in it */
    private Run untilOneThrows(
            Iterator<Scenario> variants, RunRequest request, Supplier<Leader> leaders) {
        RunHeader header = request.header();
        long seed = header.first().seed();
        List<VariantResult> results = new ArrayList<>();
        List<VariantResult> counted = new ArrayList<>();
        List<Variant> answered = new ArrayList<>();
        Leader leader = leaders.get();
        List<Leader> broken = new ArrayList<>();
        while (variants.hasNext()) {
            Scenario scenario = variants.next();
            leader = leaders.get();
            VariantResult result;
            try {
                result = drive(request, scenario, leader);
            } catch (RunCrashed crash) {
                results.addAll(crash.results());
                RunCrashed told = crash.results().isEmpty() ? crash : crash.with(results);
                return crashed(TrialResult.crashed(seed, header, told), leader);
            }
            claims.addAll(leader.claims, leader.thrown.isEmpty());
            if (leader.thrown.isEmpty()) {
                claimBounds(result);
                claimSteps(scenario, result, leader.trace);
                counted.add(result);
            } else if (leader.thrown.get() instanceof TestAbortedException assumption) {
                noteSkipped(scenario, assumption);
            }
            if (leader.trace.standsForLoad()) {
                answered.add(scenario.variant());
            }
            results.add(leader.thrown.isEmpty() ? result : cutShort(result, scenario));
            if (result.verdict() == RunVerdict.FAILED) {
                broken.add(leader);
            }
            if (leader.thrown
                    .filter(one -> !(one instanceof TestAbortedException))
                    .isPresent()) {
                RunResult soFar = RunResult.of(header, results);
                return Run.of(
                        TrialResult.failed(plan.test(), soFar, leader.thrown.get())
                                .with(leader.trace.remarks()),
                        leader);
            }
        }
        RunResult all = RunResult.of(header, results);
        if (all.verdict() == RunVerdict.FAILED) {
            return Run.of(
                    TrialResult.of(all, answered), broken.stream().findFirst().orElse(leader));
        }
        return Run.of(
                counted.isEmpty()
                        ? TrialResult.thrown(
                                plan.test(), seed, Optional.of(all), leader.thrown.get())
                        : TrialResult.of(RunResult.of(header, counted), answered),
                leader);
    }

    /** Runs one variant, and adds its application's connections to its folder and its result. */
    private static VariantResult drive(RunRequest request, Scenario scenario, Leader leader) {
        Optional<Path> folder = BiplaneEngine.folder(request, scenario);
        folder.ifPresent(_ -> leader.trace.beReported());
        try {
            VariantResult result =
                    new BiplaneEngine().drive(request, scenario, leader, RunObserver.NONE);
            return result.with(result.details().with(leader.trace.sql().lanes()));
        } finally {
            String log = leader.trace.sql().log();
            folder.filter(_ -> !log.isEmpty())
                    .ifPresent(path -> write(path.resolve(SqlRecord.LOG_FILE), log));
        }
    }

    /** With what the test had thrown before. */
    private Run crashed(TrialResult crashed, Leader leader) {
        return Run.of(
                leader.thrown.map(thrown -> crashed.after(plan.test(), thrown)).orElse(crashed),
                leader);
    }

    /** Of a run that its test has left, that alone is judged which has to hold of any part. */
    private static VariantResult cutShort(VariantResult result, Scenario scenario) {
        List<String> safety = scenario.expectations().always().stream()
                .filter(Check::hasToHold)
                .map(Check::label)
                .toList();
        return result.judgedBy(result.findings().checks().stream()
                .filter(check -> safety.contains(check.name())
                        || check.isMistake()
                        || check.name().equals(CheckResult.NO_LOST_RANGES))
                .toList());
    }

    private void noteSkipped(Scenario scenario, TestAbortedException assumption) {
        String why = Place.of(plan.test().type(), assumption) + ": " + assumption.getMessage();
        claims.add(new SkippedVariant(scenario.variant().label(), scenario.seed(), why, 1));
    }

    /** A bound that no seed decides has not been tried. */
    private void claimBounds(VariantResult result) {
        for (ThresholdResult bound : result.findings().thresholds()) {
            claims.add(
                    judged(bound.threshold(), result.variant()),
                    bound.outcome() != Outcome.UNKNOWN);
        }
    }

    /** Else a test would find that what never takes place does no harm. */
    private void claimSteps(Scenario scenario, VariantResult result, TestTrace trace) {
        String with = with(result.variant().label());
        // What a step waits for may be left out; if by a swarm, another seed has to have it.
        boolean isOwed = scenario.omitted().steps().isEmpty() || plan.scenario().onlySwarmOmits();
        for (StepOutcome step : result.findings().steps()) {
            boolean hasFired = step.ending() != StepOutcome.Ending.NEVER_FIRED;
            if (!step.isDrawn() && !TestTrace.isRandom(step.step()) && (hasFired || isOwed)) {
                claims.add("step " + step.group() + " fired" + with, hasFired);
            }
        }
        List<TimelineStep> steps = Stream.concat(
                        scenario.timeline().stream(), trace.begun().stream())
                .toList();
        for (CheckResult check : result.findings().checks()) {
            check.demandAmong(steps)
                    .ifPresent(demand -> claims.add(
                            "there was an answer with which to check " + demand + with,
                            check.outcome() != Outcome.UNKNOWN));
        }
        trace.begun().stream()
                .filter(step -> step.verb().facts().fault() && !TestTrace.isRandom(step.id()))
                .forEach(step -> claims.add(
                        "the test's " + step.verb().name() + " took effect" + with,
                        tookEffect(step.id(), result)));
    }

    /** On one of its machines at least. */
    private static boolean tookEffect(String step, VariantResult result) {
        return result.findings().effective(result.course().faults()).stream()
                .anyMatch(window -> window.step().equals(step));
    }

    /** The claim that a bound was tried. */
    static String judged(Threshold bound, Variant variant) {
        return "there was something with which to check '" + bound.text() + "'"
                + with(variant.label());
    }

    private static String with(String variant) {
        return variant.isEmpty() ? "" : " with " + variant;
    }

    private static void empty(Path folder, String replay) {
        try {
            Folders.makeEmpty(folder);
            TestFolder.mark(folder, replay);
        } catch (IOException unwritable) {
            throw new UncheckedIOException("cannot write " + folder, unwritable);
        }
    }

    private static void write(Path file, String text) {
        try {
            Files.writeString(file, text, StandardCharsets.UTF_8);
        } catch (IOException unwritable) {
            throw new UncheckedIOException("cannot write " + file, unwritable);
        }
    }

    private static RunRequest request(RunHeader header, Optional<Path> folder) {
        return folder.map(path -> new RunRequest(header, path, Long.MAX_VALUE, () -> false))
                .orElseGet(() -> RunRequest.measuring(header, () -> false));
    }

    private ScenarioFile file(long seed, Part part) {
        try {
            return part.of(plan.file(), seed);
        } catch (InvalidScenario | IllegalArgumentException impossible) {
            throw TestPlan.refused(
                    plan.test(),
                    "of seed " + seed + " there is no part '" + part + "'\n"
                            + impossible.getMessage());
        }
    }

    private RunHeader header(ScenarioFile file, long seed, Part part) {
        try {
            return new RunHeader(
                    file.scenarios(seed),
                    file.file(),
                    FailureText.build(),
                    List.of(),
                    Optional.of(replay(seed, part)));
        } catch (InvalidScenario drawn) {
            throw TestPlan.refused(
                    plan.test(),
                    "seed " + seed + " chooses an impossible value\n" + drawn.getMessage());
        }
    }

    /** Lets the test lead a run, and the file's story go on behind it. */
    private final class Leader implements Driver {
        private final ScenarioFile file;
        private final long seed;
        private final TestTrace trace;
        private final Migrations migrations;
        private final Claims claims = new Claims();
        private Course course = Course.NONE;
        private Optional<Throwable> thrown = Optional.empty();

        Leader(ScenarioFile file, long seed, TestTrace trace, Migrations migrations) {
            this.file = file;
            this.seed = seed;
            this.trace = trace;
            this.migrations = migrations;
        }

        @Override
        public boolean startsAtMidnight() {
            return plan.test().isApplication();
        }

        /** An application connects without TLS, as only an insecure cluster allows. */
        @Override
        public void beforeBoot(SimCluster cluster) {
            if (plan.test().isApplication()) {
                cluster.preset(AuthenticationRules.SETTING.name(), AuthenticationRules.INSECURE);
                migrations.beforeBoot(cluster);
            }
        }

        @Override
        public void drive(DrivenRun run) {
            try {
                lead(run);
                excuseUnfinished(run);
                String variant = run.scenario().variant().label();
                plan.scenario()
                        .sometimes(variant)
                        .forEach(wanted -> claims.add(
                                wanted.label() + " happened" + with(variant),
                                run.count(wanted.stateChange()) > 0));
                claimFaults(run, variant);
            } finally {
                course = Course.of(run, trace);
            }
        }

        /** Only an explicit {@code strict=false} allows unfinished steps; the default does not. */
        private void excuseUnfinished(DrivenRun run) {
            if (!run.scenario().expectations().isStrict()
                    && plan.file().sets(ScenarioKeys.STRICT.name())) {
                run.windows().forEach(step -> run.excuse(step.step(), StepOutcome.Ending.CUT_OFF));
            }
        }

        /** Else a test whose faults a budget always holds back would find that they do no harm. */
        private void claimFaults(DrivenRun run, String variant) {
            trace.hasBudgetLetOneBegin(run)
                    .ifPresent(hasBegun -> claims.add(
                            "the scenario's budget let a fault of the test begin" + with(variant),
                            hasBegun));
        }

        private void lead(DrivenRun run) {
            long from = plan.scenario().hasStory() ? 0 : CONNECTED_NANOS;
            run.runUntil(from);
            thrown = RunningTest.lead(
                    run,
                    () -> new StepReader(
                            "Chaos",
                            file.expanded(seed, run.scenario().variant()),
                            run.scenario(),
                            new LiveNames(
                                    run.clusters()::rangeCount, run.clusters()::virtualClustersOf)),
                    claims,
                    trace,
                    plan.test().isApplication()
                            ? RunningTest.asApplication(
                                    plan.test().type(), body, phases, migrations)
                            : body::run);
            boolean isCutShort = trace.isCutShort();
            if (isCutShort) {
                // Also what the test has made of it: it may have caught it, or wrapped it.
                thrown = Optional.empty();
            }
            if (thrown.isPresent()) {
                return;
            }
            if (plan.scenario().hasStory()) {
                run.runToHorizon();
            } else if (!isCutShort) {
                thrown = claims.noteTime(run.nowNanos() - from > trace.nanosOfSteps());
                if (thrown.isEmpty()) {
                    awaitEnds(run);
                    excuseWhatIsMeant(run);
                }
            }
        }

        /**
         * A fault may outlast the test, and may keep a node from the start that a heal has given
         * it.
         */
        private void excuseWhatIsMeant(DrivenRun run) {
            List<TimelineStep> inForce = trace.begun().stream()
                    .filter(step -> step.verb().facts().takesFor() && run.isInForce(step.id()))
                    .toList();
            inForce.stream()
                    .filter(step -> !isStopping(step, run))
                    .forEach(step -> run.excuse(step.id(), StepOutcome.Ending.CUT_OFF));
            boolean mayLackQuorum = inForce.stream()
                    .map(TimelineStep::verb)
                    .anyMatch(verb -> verb.cost().takesNodes() || verb instanceof NetworkFault);
            for (String end : trace.ends()) {
                run.excuse(end, StepOutcome.Ending.OVERLAPPED);
                if (mayLackQuorum) {
                    run.excuse(end, StepOutcome.Ending.CUT_OFF);
                }
            }
        }

        private static boolean isStopping(TimelineStep step, DrivenRun run) {
            return step.verb() instanceof ProcessVerb.Stop
                    && run.window(step.id()).stream()
                            .flatMap(window -> window.machines().stream())
                            .anyMatch(node -> run.clusters().node(node).isRunning());
        }

        /** A test may heal as the last thing it does; the nodes then get the time to start. */
        private void awaitEnds(DrivenRun run) {
            long latest = run.nowNanos()
                    + STARTING_NANOS_MAX
                    + run.scenario().environment().slackNanos();
            while (run.nowNanos() < latest && isAnyEnding(run)) {
                run.runUntil(run.nowNanos() + LOOK_NANOS);
            }
        }

        /** Also by a {@code for} that has run out since the test has returned. */
        private boolean isAnyEnding(DrivenRun run) {
            Stream<String> healed = trace.begun().stream()
                    .filter(step -> step.verb().facts().takesFor() && !run.isInForce(step.id()))
                    .map(TimelineStep::id);
            return Stream.concat(trace.ends().stream(), healed)
                    .flatMap(end -> run.window(end).stream())
                    .anyMatch(window -> window.untilNanos().isEmpty());
        }
    }
}
