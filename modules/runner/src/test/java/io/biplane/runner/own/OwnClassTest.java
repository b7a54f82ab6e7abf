package io.biplane.runner.own;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.base.random.SimRandom;
import io.biplane.runner.BiplaneEngine;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.RunResult;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.history.HistoryEvent.Type;
import io.biplane.testbed.verdict.Finding;
import io.biplane.testbed.verdict.HistoryChecker;
import io.biplane.testbed.workload.ClientOperation;
import io.biplane.testbed.workload.Step;
import io.biplane.testbed.workload.Workload;

import org.junit.jupiter.api.Test;

import java.util.List;

/** A scenario names classes of the user's in place of workloads and checks. */
class OwnClassTest {
    private static final String SCENARIO = """
            scenario: counters
            horizon: 6s
            clusters: { sim: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
            load: { counter: { workload: %s, clients: 6, rate: 40/s } }
            timeline: [{ at: 2s, kill: leaseholder(main.counter) }]
            expect:
              always: [%s(counter)]
              overall: { counter.add.operations: at least 100 }
            """;

    /** All clients add one to the same row: by a transaction, or a read and a write. */
    abstract static class Adding implements Workload {
        @Override
        public List<String> schema() {
            return List.of("CREATE TABLE numbers (id INT8 PRIMARY KEY, value INT8 NOT NULL)");
        }

        @Override
        public List<ClientOperation> initialRows() {
            return List.of(ClientOperation.write(
                    "insert", "INSERT INTO numbers VALUES ($1, $2)", List.of(1, 0), 0L));
        }

        static Step.Statement add() {
            return new Step.Statement(
                    "SELECT value FROM numbers WHERE id = 1",
                    List.of(),
                    rows -> new Step.Statement(
                            "UPDATE numbers SET value = $1 WHERE id = 1",
                            List.of((Long) rows.get(0).get(0) + 1),
                            none -> new Step.Result(rows.get(0).get(0))));
        }

        @Override
        public List<ClientOperation> finalReads() {
            return List.of(ClientOperation.read(
                    "total",
                    "SELECT value FROM numbers",
                    List.of(),
                    0L,
                    rows -> rows.get(0).get(0)));
        }
    }

    static class Together extends Adding {
        @Override
        public ClientOperation next(int client, long number, SimRandom random) {
            return ClientOperation.transaction("add", 1L, add());
        }
    }

    static class Retried extends Together {
        @Override
        public ClientOperation next(int client, long number, SimRandom random) {
            return super.next(client, number, random).retried();
        }
    }

    static class OneByOne extends Adding {
        @Override
        public ClientOperation next(int client, long number, SimRandom random) {
            return ClientOperation.oneByOne("add", 1L, add());
        }
    }

    /** Its set-up and final read have what looks like a placeholder, and a minus before one. */
    static class Signed extends Together {
        @Override
        public List<ClientOperation> initialRows() {
            return List.of(ClientOperation.write(
                    "insert",
                    "INSERT INTO numbers VALUES (length('$5') - 1, -5-$1\n)",
                    List.of(-5),
                    0L));
        }
    }

    static class FilledInATransaction extends Together {
        @Override
        public List<ClientOperation> initialRows() {
            return List.of(ClientOperation.transaction(
                    "fill", 0L, super.initialRows().get(0).first()));
        }
    }

    /** What was acknowledged is in the total, and no more than was asked for. */
    static class Counted implements HistoryChecker {
        @Override
        public Finding check(List<HistoryEvent> history) {
            long acknowledged = count(history, Type.OK);
            long possible = acknowledged + count(history, Type.INFO);
            for (HistoryEvent event : history) {
                if (event.f().equals("total") && event.type() == Type.OK) {
                    long total = (Long) event.value();
                    return total < acknowledged || total > possible
                            ? Finding.broken(
                                    total + " instead of " + acknowledged + " to " + possible,
                                    event.atNanos())
                            : Finding.held(acknowledged + " acknowledged, total " + total);
                }
            }
            return Finding.unknown("the total could not be read");
        }

        private static long count(List<HistoryEvent> history, Type type) {
            return history.stream()
                    .filter(event -> event.f().equals("add") && event.type() == type)
                    .count();
        }
    }

    private static String run(Class<?> workload, String check) throws Exception {
        return run(workload, check, "Counted");
    }

    private static String run(Class<?> workload, String check, String asked) throws Exception {
        ScenarioFile file = ScenarioFile.parse(
                "counters.yaml",
                SCENARIO.formatted(workload.getName(), check + Counted.class.getName()),
                Overrides.NONE);
        OwnClass.require(file);
        RunResult result = new BiplaneEngine()
                .run(
                        RunRequest.measuring(
                                new RunHeader(file.scenarios(1), file.file(), "test", List.of()),
                                () -> false),
                        RunObserver.NONE);
        return result.variants().get(0).findings().checks().stream()
                .filter(found -> found.name().contains(asked))
                .map(found -> found.name() + " " + found.outcome() + " " + found.detail())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void a_class_is_the_load_and_another_its_check() throws Exception {
        String lost = run(OneByOne.class, "");

        assertThat(lost).matches("Counted\\(counter\\) BROKEN [0-9]+ instead of .*");
        assertThat(run(OneByOne.class, "not "))
                .startsWith("not Counted(counter) HELD failed, as expected: ");
    }

    /**
     * A node dies meanwhile: of the transactions it interrupts none counts twice and none is lost.
     * All want the same row, so that many transactions are refused at their first try; what was
     * refused took no effect, or the second try would make the total too large.
     */
    @Test
    void a_transaction_that_is_to_be_run_again_is_run_again() throws Exception {
        String once = run(Together.class, "");
        String again = run(Retried.class, "");
        assertThat(once).matches("Counted\\(counter\\) HELD [0-9]+ acknowledged, .*");
        assertThat(again).matches("Counted\\(counter\\) HELD [0-9]+ acknowledged, .*");
        assertThat(acknowledged(again)).isGreaterThan(acknowledged(once));
    }

    @Test
    void what_is_no_transaction_cannot_be_retried() {
        assertThatThrownBy(ClientOperation.oneByOne("add", 1L, Adding.add())::retried)
                .hasMessageStartingWith("'add' is no transaction");
    }

    @Test
    void initial_rows_are_put_in_as_written_or_refused() throws Exception {
        assertThat(run(Signed.class, "")).startsWith("Counted(counter) HELD ");
        assertThat(run(FilledInATransaction.class, "", "set_up"))
                .contains("'fill' of initialRows has more than one statement");
    }

    private static int acknowledged(String told) {
        return Integer.parseInt(told.replaceAll(".* HELD ([0-9]+) .*", "$1"));
    }

    @Test
    void a_class_that_cannot_be_used_is_refused_where_it_is_named() throws Exception {
        ScenarioFile file = ScenarioFile.parse(
                "counters.yaml",
                SCENARIO.formatted("shop.Sales", String.class.getName()),
                Overrides.NONE);
        assertThatThrownBy(() -> OwnClass.require(file))
                .isInstanceOf(InvalidScenario.class)
                .hasMessageContaining("counters.yaml:4:9: there is no class 'shop.Sales'")
                .hasMessageContaining(
                        "counters.yaml:7:12: class 'java.lang.String' is no HistoryChecker")
                .hasMessageContaining("let it implement io.biplane.testbed.verdict.HistoryChecker");
        assertThat(OwnClass.check("shop.SoldOnce", List.of()).detail())
                .startsWith("there is no class 'shop.SoldOnce' on the class path");
    }
}
