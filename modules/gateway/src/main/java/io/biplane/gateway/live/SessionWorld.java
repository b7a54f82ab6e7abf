package io.biplane.gateway.live;

import io.biplane.gateway.console.Console;
import io.biplane.gateway.console.Tempo;
import io.biplane.gateway.folder.FolderBoundary;
import io.biplane.gateway.recording.SessionPlan;
import io.biplane.kernel.network.LinkSpec;
import io.biplane.kernel.sim.Simulation;
import io.biplane.runner.LiveRun;
import io.biplane.runner.api.RunObserver;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.language.StepReader;
import io.biplane.scenario.model.Scenario;
import io.biplane.sqlserver.control.EventLog;
import io.biplane.testbed.border.Border;
import io.biplane.testbed.client.Statements;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.result.FaultWindow;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The simulated half of a session, the same for one that is live and for its replay: whatever
 * happens in it follows from the plan and from what the inbox lets in.
 */
final class SessionWorld implements AutoCloseable {
    private final LiveRun run;
    private final Border border;
    private final Optional<FolderBoundary> folder;
    private final Console console;
    private final News news = new News();

    /**
     * Boots everything; drives the simulation to the session's zero.
     *
     * @param tempo made of the clusters and their default virtual clusters, before they are booted
     * @throws IllegalArgumentException when the plan's scenario has mistakes
     */
    SessionWorld(
            SessionPlan plan, SourceUris uris, Function<Map<SimCluster, String>, Tempo> tempo) {
        Scenario scenario = scenario(plan);
        this.run = new LiveRun(scenario, news);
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
        this.border = new Border(clusters, link, homes::get);
        this.folder = plan.externalIoDir().map(any -> new FolderBoundary(clusters.all()));
        this.console = new Console(
                run,
                new StepReader("\\fault", plan.scenario(), scenario, run.clusters()::rangeCount),
                tempo.apply(homes),
                plan.home());
        clusters.all().forEach(cluster -> cluster.preset(EventLog.ENABLED.name(), "true"));
        run.setUp();
        for (SessionPlan.Statement statement : plan.setUp()) {
            new Statements(clusters.of(statement.virtualCluster()))
                    .must(clusters.within(statement.virtualCluster()), statement.sql());
        }
        news.taker = console::news;
        run.start();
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

    Border border() {
        return border;
    }

    Optional<FolderBoundary> folder() {
        return folder;
    }

    Console console() {
        return console;
    }

    @Override
    public void close() {
        // What ends with the processes has not been healed.
        news.taker = text -> {};
        run.close();
    }

    /** Tells the console of steps as they happen. */
    private static final class News implements RunObserver {
        private Consumer<String> taker = text -> {};

        private void tell(long atNanos, String text) {
            taker.accept(String.format(Locale.ROOT, "--- %.1fs %s ---", atNanos / 1e9, text));
        }

        @Override
        public void stepFired(FaultWindow window) {
            tell(window.fromNanos(), window.label());
        }

        @Override
        public void stepCompleted(FaultWindow window) {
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
