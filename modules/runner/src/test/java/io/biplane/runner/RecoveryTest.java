package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.kernel.sim.Host;
import io.biplane.kernel.sim.Simulation;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.StepOutcome;
import io.biplane.runner.api.VariantResult;
import io.biplane.runner.driven.DrivenRun;
import io.biplane.runner.driven.Driver;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.Scenario;
import io.biplane.testbed.result.Outcome;

import org.junit.jupiter.api.Test;

import java.util.List;

/** How long a run waits for its clusters before the final reads. */
final class RecoveryTest {
    /** A node is down to the end. It needs two to four seconds to start again. */
    private static final String KILLED = """
            scenario: a node dies
            horizon: 3s
            clusters: { e: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
            load: { kv: { workload: kv, clients: 2, rate: 20/s, keys: 5 } }
            timeline: [{ at: 1s, kill: n2 }]
            expect: { always: [no_lost_writes(kv)] }
            """;

    /** What its clients gave up is on its way when all is healed. */
    private static final String CUT_OFF = """
            scenario: a node is cut off
            horizon: 4200ms
            clusters: { e: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
            load: { kv: { workload: kv, clients: 8, rate: 50/s, keys: 50, read_percent: 50, timeout: 20s } }
            timeline: [{ at: 1s, isolate: n1 }]
            expect: { always: [no_lost_writes(kv), linearizable(kv)] }
            """;

    /** Drives a run to its horizon, and keeps when it got there and when the last read was over. */
    private static final class Watch implements Driver, RunObserver {
        private Simulation simulation;
        private long horizonAt;
        private long overAt;

        @Override
        public void simulationMade(Scenario scenario, Simulation made) {
            simulation = made;
        }

        @Override
        public void drive(DrivenRun run) {
            Driver.TO_HORIZON.drive(run);
            horizonAt = simulation.nowNanos();
        }

        @Override
        public void simulated(Scenario scenario) {
            overAt = simulation.nowNanos();
            assertThat(simulation.hosts()).allMatch(Host::isRunning);
        }
    }

    private static double secondsAfterHorizon(String scenario, long seed) throws Exception {
        ScenarioFile file = ScenarioFile.parse("test.yaml", scenario, Overrides.NONE);
        RunHeader header = new RunHeader(file.scenarios(seed), file.file(), "test", List.of());
        Watch watch = new Watch();
        VariantResult result = new BiplaneEngine()
                .drive(
                        RunRequest.measuring(header, () -> false),
                        header.scenarios().get(0),
                        watch,
                        watch);
        assertThat(result.findings().checks())
                .isNotEmpty()
                .allMatch(check -> check.outcome() == Outcome.HELD);
        return (watch.overAt - watch.horizonAt) / 1e9;
    }

    /** Seen to fail when nobody looks at the ranges: then it is over after two seconds. */
    @Test
    void when_aNodeIsDown_then_theRunEndsOnceItIsBack() throws Exception {
        assertThat(secondsAfterHorizon(KILLED, 1)).isBetween(4.0, 12.0);
    }

    /** Seen to crash when nobody waits for them and the history goes on behind its end. */
    @Test
    void when_answersAreOnTheirWay_then_theHistoryHasThem() throws Exception {
        assertThat(secondsAfterHorizon(CUT_OFF, 1)).isLessThan(20.0);
        assertThat(secondsAfterHorizon(CUT_OFF, 3)).isLessThan(20.0);
    }

    /** Was told as one that has happened. */
    @Test
    void when_aStepIsExcused_then_itIsToldAsWhatItCameTo() throws Exception {
        ScenarioFile file = ScenarioFile.parse("test.yaml", """
                scenario: a fault outlasts the run
                horizon: 200ms
                strict: true
                clusters: { e: { nodes: 3, storage: heap } }
                timeline: [{ at: 100ms, id: start, restart: n1 }]
                """, Overrides.NONE);
        RunHeader header = new RunHeader(file.scenarios(1), file.file(), "test", List.of());

        VariantResult result = new BiplaneEngine()
                .drive(
                        RunRequest.measuring(header, () -> false),
                        header.first(),
                        run -> {
                            run.excuse("start", StepOutcome.Ending.CUT_OFF);
                            Driver.TO_HORIZON.drive(run);
                        },
                        new RunObserver() {});

        assertThat(result.findings().steps()).singleElement().satisfies(step -> {
            assertThat(step.ending()).isEqualTo(StepOutcome.Ending.CUT_OFF);
            assertThat(step.isMistake()).isFalse();
        });
        assertThat(result.findings().checks())
                .noneMatch(check -> check.outcome() == Outcome.BROKEN);
    }
}
