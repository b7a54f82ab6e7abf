package io.biplane.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.gateway.console.Console;
import io.biplane.gateway.console.ConsoleOutput;
import io.biplane.gateway.console.StreamCommand;
import io.biplane.gateway.console.StreamStatements;
import io.biplane.gateway.console.Tempo;
import io.biplane.gateway.watch.Failovers.Stage;
import io.biplane.gateway.watch.SessionWatch;
import io.biplane.runner.LiveRun;
import io.biplane.runner.api.RunObserver;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.language.StepReader;
import io.biplane.testbed.result.FaultWindow;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** What the overview says of failovers agrees with the data and with the clients at the prompt. */
class StreamPagesTest {
    private static final long SECOND = 1_000_000_000L;

    private static final String SCENARIO = """
            scenario: two clusters
            clusters:
              primary: { nodes: 1, replication: 1, storage: heap, virtual_clusters: { app: { ranges: 1 } } }
              standby: { nodes: 1, replication: 1, storage: heap, virtual_clusters: {} }
            """;

    private final List<ConsoleOutput> printed = new ArrayList<>();
    private LiveRun run;
    private SessionWatch watch;
    private StatusWatch status;

    private void start() throws Exception {
        var scenario =
                ScenarioFile.parse("s", SCENARIO, Overrides.NONE).scenarios(1).getFirst();
        run = new LiveRun(scenario, new RunObserver() {
            @Override
            public void stepFired(FaultWindow window) {
                watch.faults().add(window);
            }

            @Override
            public void stepCompleted(FaultWindow window) {
                watch.faults().add(window);
            }
        });
        watch = new SessionWatch(run);
        status = StatusWatch.of(run.clusters().all().getFirst(), "app");
        new Console(
                        watch,
                        new StepReader("\\fault", SCENARIO, scenario, run.names()),
                        Tempo.NONE,
                        "app")
                .onOutput(printed::add);
        run.clusters()
                .addresses()
                .passwordCheck((verifier, _) -> verifier.equals(StreamStatements.VERIFIER));
        run.setUp();
        watch.failovers().propose("app");
        run.start();
    }

    @AfterEach
    void stop() {
        run.close();
    }

    private void runUntil(BooleanSupplier isOver) {
        for (int i = 0; !isOver.getAsBoolean(); i++) {
            assertThat(i).as("%s after %s", watch.faults().windows(), printed).isLessThan(1_000);
            run.simulation().runFor(SECOND / 5);
        }
    }

    private ConsoleOutput type(String line) {
        long before = printed.stream().filter(ConsoleOutput::isLast).count();
        run.simulation().inbox().submit(Console.CHANNEL, line);
        run.simulation().inbox().drain();
        runUntil(() -> printed.stream().filter(ConsoleOutput::isLast).count() > before);
        return printed.stream().filter(ConsoleOutput::isLast).toList().getLast();
    }

    private String must(String line) {
        ConsoleOutput answer = type(line);
        assertThat(answer.isError()).as("%s: %s", line, answer.text()).isFalse();
        return answer.text();
    }

    private StreamPages.Pair pair() {
        ClusterStatus now = status.status();
        View view = new View(now, Optional.empty(), Visitor.operator("root", now));
        return StreamPages.pairs(new PageQuery(watch, List.of(now), view, 60)).getFirst();
    }

    private void await(Stage stage) {
        runUntil(() -> pair().stage() == stage && pair().switching().isEmpty());
    }

    @Test
    void when_thePromptWritesThroughFailovers_then_eachLostWriteIsCounted() throws Exception {
        start();
        must("\\vc stop app");
        must("\\vc in system ALTER VIRTUAL CLUSTER app RENAME TO shop");
        must("\\vc start shop");
        run.simulation().runFor(2 * SECOND);
        assertThat(pair().from()).isEqualTo("primary.shop");
        must("CREATE TABLE t (k INT PRIMARY KEY)");
        must("\\stream start");
        await(Stage.REPLICATING);

        // A planned failover keeps whatever the old primary has confirmed meanwhile.
        assertThat(must("\\stream switch")).containsSubsequence("STOP SERVICE", "COMPLETE REPL");
        int confirmed = 0;
        for (int k = 0; pair().switching().isPresent() && k < 100; k++) {
            confirmed += type("\\vc in primary.shop INSERT INTO t VALUES (" + k + ")")
                            .isError()
                    ? 0
                    : 1;
        }
        await(Stage.FAILED_OVER);
        assertThat(must("SELECT 'rows: ' || count(*) FROM t"))
                .contains("rows: " + confirmed + "\n");
        assertThat(pair().outcomes())
                .extracting(StreamPages.Outcome::lostWrites)
                .containsExactly(0);
        assertThat(pair().bothServed()).isFalse();

        // The standby is lost during the failback, with a write of the prompt.
        must("\\stream failback");
        runUntil(() -> pair().stage() == Stage.REPLICATING);
        must("\\fault partition: [primary.all_nodes, standby.all_nodes]");
        must("INSERT INTO t VALUES (-1)");
        must("\\fault kill standby.all_nodes");
        must("\\stream failover");
        await(Stage.FAILED_BACK);
        assertThat(pair().abandoned().orElseThrow()).contains("failback was abandoned");
        assertThat(pair().outcomes())
                .extracting(StreamPages.Outcome::lostWrites)
                .containsExactly(0, 1);
        assertThat(must("SELECT k FROM t WHERE k = -1")).contains("(0 rows)");

        must("\\fault heal fault-1");
        must("\\fault restart standby.all_nodes");
        runUntil(() -> pair().bothServed());
        must("\\vc in standby.shop INSERT INTO t VALUES (-2)");
        run.simulation().runFor(2 * SECOND);
        assertThat(pair().outcomes().getLast().lostWrites()).isEqualTo(2);
        assertThat(pair().offers()).extracting(StreamCommand.Offer::word).containsExactly("start");
        must("\\stream start");
        await(Stage.REPLICATING);
        assertThat(pair().outcomes().getLast().lostWrites()).isEqualTo(2);
    }
}
