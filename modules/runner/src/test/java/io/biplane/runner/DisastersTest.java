package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.VariantResult;
import io.biplane.runner.driven.Driver;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.testbed.result.Outcome;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Every workload, open and closed, meets four disasters. The ten loads share one cluster. */
class DisastersTest {
    private static final List<String> LOADS = Stream.of("kv", "bank", "records", "append", "sql")
            .flatMap(workload -> Stream.of(workload + "-open", workload + "-closed"))
            .toList();

    private static VariantResult run(String step, String rest) throws Exception {
        String text = """
                scenario: disaster
                clusters: { e: { nodes: 3, storage: heap } }
                setup: [schema.sql]
                files:
                  schema.sql: CREATE TABLE pay (id INT PRIMARY KEY);
                  pay.sql: INSERT INTO pay VALUES (unique_rowid());
                timeline: [%s]
                %s
                load:
                """.formatted(step, rest) + ofEach(DisastersTest::load);
        return ScenarioRuns.driven(
                ScenarioFile.parse("test.yaml", text, Overrides.NONE), 1, Driver.TO_HORIZON);
    }

    private static String load(String name) {
        String[] parts = name.split("-");
        return "  %s: { workload: %s, model: %s, clients: 1, rate: 4/s, timeout: 20s, slo: 500ms%s }\n"
                .formatted(
                        name,
                        parts[0],
                        parts[1],
                        parts[0].equals("sql") ? ", scripts: { pay.sql: 1 }" : "");
    }

    private static String ofEach(UnaryOperator<String> text) {
        return LOADS.stream().map(text).collect(Collectors.joining());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            { at: 2s, wipe: all_nodes }                      | FAILED       | no_lost_ranges
            { at: 2s, wipe: [n1, n2] }                       | FAILED       | no_lost_ranges
            { at: 1s, id: slow, sql: SELECT pg_sleep(3600) } | INCONCLUSIVE | finished(slow)
            """)
    void when_dataIsLostOrAStepCannotFinish_then_theRunDoesNotPass(
            String step, RunVerdict verdict, String check) throws Exception {
        VariantResult result = run(step, "horizon: 3s");
        assertThat(result.verdict()).isEqualTo(verdict);
        Outcome worst = verdict == RunVerdict.FAILED ? Outcome.BROKEN : Outcome.UNKNOWN;
        assertThat(result.findings().checks())
                .filteredOn(found -> found.outcome() == worst)
                .extracting(CheckResult::name)
                .containsExactly(check);
    }

    @Test
    void when_allNodesPauseForSixSeconds_then_theFiguresOfEachLoadShowIt() throws Exception {
        String bounds = ofEach(load -> """
                    %1$s.unavailable: at least 5s
                    %1$s.max: at least 5s
                    %1$s.time_to_recover: at least 5s
                """.formatted(load));
        VariantResult result = run(
                "{ at: 2s, pause: all_nodes, for: 6s }",
                "horizon: 20s\nexpect:\n  during pause:\n" + bounds);
        assertThat(result.findings().thresholds())
                .hasSize(3 * LOADS.size())
                .filteredOn(bound ->
                        bound.outcome() != Outcome.HELD || bound.value().orElseThrow() > 15e9)
                .extracting(bound -> bound.threshold().text() + ": " + bound.measured())
                .isEmpty();
        assertThat(result.verdict()).isEqualTo(RunVerdict.PASSED);
    }
}
