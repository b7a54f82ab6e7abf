package io.biplane.gateway.live;

import io.biplane.gateway.console.Console;
import io.biplane.gateway.console.Tempo;
import io.biplane.gateway.folder.FolderBoundary;
import io.biplane.gateway.lesson.LessonCommand;
import io.biplane.gateway.recording.SessionPlan;
import io.biplane.gateway.watch.RegionLabels;
import io.biplane.gateway.watch.SessionWatch;
import io.biplane.kernel.network.LinkSpec;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.sim.SimulationBuilder;
import io.biplane.runner.LiveRun;
import io.biplane.runner.api.RunObserver;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.language.StepReader;
import io.biplane.scenario.lesson.LessonFile;
import io.biplane.scenario.model.Scenario;
import io.biplane.sqlserver.system.EventLog;
import io.biplane.testbed.border.Border;
import io.biplane.testbed.client.Statements;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.tap.Taps;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The simulated half of a session, the same for one that is live and for its replay: whatever
 * happens in it follows from the plan and from what the inbox lets in.
 */
final class SessionWorld implements AutoCloseable {
    private final LiveRun run;
    private final Taps taps;
    private final Border border;
    private final Optional<FolderBoundary> folder;
    private final Console console;
    private final SessionWatch watch;
    private final Optional<LessonCommand> lesson;
    private final News news = new News();

    /**
     * Boots everything; drives the simulation to the session's zero.
     *
     * @param tempo made of the session's measurements and the default virtual cluster of each
     *     cluster, before they are booted
     * @throws IllegalArgumentException when the plan's scenario has mistakes
     */
    SessionWorld(
            SessionPlan plan,
            SourceUris uris,
            BiFunction<SessionWatch, Map<SimCluster, String>, Tempo> tempo) {
        Optional<LessonFile> lessonFile = lessonFile(plan);
        Scenario scenario = lessonFile.map(LessonFile::scenario).orElseGet(() -> scenario(plan));
        this.run = new LiveRun(
                scenario,
                news,
                plan.startSeconds()
                        .map(TimeUnit.SECONDS::toNanos)
                        .orElse(SimulationBuilder.EPOCH_NANOS));
        this.watch = new SessionWatch(run);
        SimClusters clusters = run.clusters();
        uris.applyTo(clusters);
        if (scenario.streams().isEmpty()) {
            // The streams of a scenario address their sources by name.
            clusters.addresses().aliasesOnly();
        }
        LinkSpec link = LinkSpec.of(scenario.environment().network().clients());
        Map<SimCluster, String> homes = new LinkedHashMap<>();
        for (int i = 0; i < clusters.all().size(); i++) {
            homes.put(
                    clusters.all().get(i),
                    i == 0
                            ? plan.home()
                            : SessionPlan.homeOf(scenario.clusters().get(i)));
        }
        this.taps = new Taps(run::sinceZeroNanos);
        run.loads().addTaps(taps);
        this.border = new Border(clusters, link, homes::get, Optional.of(taps));
        this.folder = plan.externalIoDir().map(any -> new FolderBoundary(clusters.all()));
        this.console = new Console(
                watch,
                new StepReader("\\fault", plan.scenario(), scenario, run.names()),
                tempo.apply(watch, homes),
                plan.home());
        clusters.all().forEach(cluster -> cluster.preset(EventLog.ENABLED.name(), "true"));
        run.setUp();
        for (SessionPlan.Statement statement : plan.setUp()) {
            new Statements(clusters.of(statement.virtualCluster()))
                    .must(clusters.within(statement.virtualCluster()), statement.sql());
        }
        watch.failovers().propose(plan.home());
        news.taker = console::news;
        news.labels = window -> RegionLabels.named(window, clusters);
        news.steps = watch.faults()::add;
        run.start();
        if (!scenario.loads().isEmpty()) {
            watch.probes().start();
        }
        this.lesson = lessonFile.map(file -> new LessonCommand(file.lesson(), watch, console));
        lesson.ifPresent(console::add);
    }

    private static Optional<LessonFile> lessonFile(SessionPlan plan) {
        try {
            return LessonFile.parse(
                    "session", plan.scenario(), Overrides.NONE.withSeed(plan.seed()));
        } catch (InvalidScenario invalid) {
            throw new IllegalArgumentException(invalid.getMessage(), invalid);
        }
    }

    private static Scenario scenario(SessionPlan plan) {
        try {
            return ScenarioFile.parse("session", plan.scenario(), Overrides.NONE)
                    .scenarios(plan.seed())
                    .get(0);
        } catch (InvalidScenario invalid) {
            throw new IllegalArgumentException(invalid.getMessage(), invalid);
        }
    }

    Simulation simulation() {
        return run.simulation();
    }

    SimClusters clusters() {
        return run.clusters();
    }

    long zeroNanos() {
        return run.zeroNanos();
    }

    SessionWatch watch() {
        return watch;
    }

    /** Those of the real clients. */
    Taps taps() {
        return taps;
    }

    Border border() {
        return border;
    }

    Optional<FolderBoundary> folder() {
        return folder;
    }

    Optional<LessonCommand> lesson() {
        return lesson;
    }

    Console console() {
        return console;
    }

    @Override
    public void close() {
        // What ends with the processes has not been healed.
        news.taker = text -> {};
        news.steps = window -> {};
        run.close();
    }

    /** Tells the console of steps as they happen. */
    private static final class News implements RunObserver {
        private Consumer<String> taker = text -> {};
        private Consumer<FaultWindow> steps = window -> {};
        private UnaryOperator<FaultWindow> labels = UnaryOperator.identity();

        private void tell(long atNanos, String text) {
            taker.accept(String.format(Locale.ROOT, "--- %.1fs %s ---", atNanos / 1e9, text));
        }

        @Override
        public void stepFired(FaultWindow fired) {
            FaultWindow window = labels.apply(fired);
            steps.accept(window);
            tell(window.fromNanos(), window.label());
        }

        @Override
        public void stepCompleted(FaultWindow completed) {
            FaultWindow window = labels.apply(completed);
            steps.accept(window);
            if (window.lasting()) {
                tell(window.untilNanos().orElse(window.fromNanos()), "over: " + window.label());
            }
        }

        @Override
        public void note(long atNanos, String text) {
            tell(atNanos, text);
        }
    }
}
