package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.VariantResult;
import io.biplane.runner.driven.Driver;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.source.Problem;
import io.biplane.testbed.result.Outcome;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

/** Set-up files, scripts and invariants of the user's in whole runs. */
class UserSqlTest {
    private static final String ONE_NODE = """
            scenario: s
            clusters: { e: { nodes: 1, storage: heap } }
            horizon: 2s
            """;

    private static ScenarioFile file(String text) throws Exception {
        return ScenarioFile.parse("test.yaml", text, Overrides.NONE);
    }

    private static VariantResult run(String text) throws Exception {
        return ScenarioRuns.driven(file(text), 1, Driver.TO_HORIZON);
    }

    private static List<String> notHeld(VariantResult result) {
        return Stream.concat(
                        result.findings().checks().stream()
                                .filter(check -> check.outcome() != Outcome.HELD)
                                .map(check -> check.name() + ": " + check.detail()),
                        result.findings().thresholds().stream()
                                .filter(bound -> bound.outcome() != Outcome.HELD)
                                .map(Object::toString))
                .toList();
    }

    @Test
    void when_scriptsFailInEachWay_then_onlyThoseWithAnEffectAreUnknown() throws Exception {
        VariantResult result = run(ONE_NODE + """
                setup: schema.sql
                load:
                  app:
                    workload: sql
                    database: shop
                    clients: 4
                    scripts: { missing.sql: 1, whole.sql: 1, half.sql: 1, open.sql: 1, empty.sql: 1, zero.sql: 1, fine.sql: 1 }
                expect:
                  always: [{ sql: SELECT DISTINCT v FROM t ORDER BY v, rows: [fine, half] }]
                  overall: { app.whole.unknown: 0, app.whole.operations: 0, app.half.refused: 0, app.half.unknown: "> 0",
                    app.open.operations: 0, app.empty.operations: 0, app.zero.refused: "> 0", app.fine.errors: 0 }
                files:
                  schema.sql: CREATE TABLE t (v STRING NOT NULL)
                  missing.sql: "SELECT 1;\\nSELECT * FROM nowhere"
                  whole.sql: BEGIN; INSERT INTO t VALUES ('whole'); INSERT INTO t VALUES (NULL); COMMIT
                  half.sql: INSERT INTO t VALUES ('half'); INSERT INTO t VALUES (NULL)
                  open.sql: BEGIN; INSERT INTO t VALUES ('open')
                  empty.sql: SELECT 1 AS x WHERE false \\gset
                  zero.sql: "\\\\set x 1 / 0\\nSELECT 1"
                  fine.sql: |
                    \\sleep 1 ms
                    SELECT 'fine' AS word, true AS yes \\gset my_
                    \\if :my_yes
                    INSERT INTO t VALUES (':my_word');
                    \\endif
                    \\sleep 1 ms
                """);
        assertThat(notHeld(result))
                .singleElement()
                .asString()
                .startsWith("statements(app): every execution of");
        assertThat(result.findings().checks()).anyMatch(CheckResult::isMistake);
        assertThat(result.traffic().errors())
                .map(error -> error.text())
                .anyMatch(text -> text.startsWith("42P01") && text.contains("missing.sql:"));
    }

    @Test
    void when_theLoadEndsInsideAScript_then_theScriptIsNotLeftHalfDone() throws Exception {
        VariantResult result = run(ONE_NODE + """
                setup: schema.sql
                load: { app: { workload: sql, clients: 1, model: closed, scripts: { pair.sql: 1 } } }
                expect: { always: [{ name: pair, sql: SELECT v FROM t ORDER BY v, rows: [1, 2] }] }
                files:
                  schema.sql: CREATE TABLE t (v INT)
                  pair.sql: |
                    INSERT INTO t VALUES (1);
                    \\sleep 4
                    INSERT INTO t VALUES (2);
                """);
        assertThat(result.findings().checks())
                .filteredOn(check -> check.name().equals("sql(pair)"))
                .map(CheckResult::outcome)
                .containsExactly(Outcome.HELD);
    }

    @Test
    void when_theSetUpCreatesTheDatabaseOfTheLoad_then_itRuns() throws Exception {
        assertThat(notHeld(run(ONE_NODE + """
                        setup: [a.sql, b.sql]
                        load: { app: { workload: sql, database: shop, rate: 2/s, scripts: { r.sql: 1 } } }
                        files:
                          a.sql: create database "shop"; CREATE TABLE t (k INT)
                          b.sql: DROP DATABASE shop CASCADE; CREATE DATABASE shop; USE shop; CREATE TABLE u (k INT)
                          r.sql: SELECT * FROM u
                        """))).isEmpty();
    }

    @Test
    void when_anInvariantIsNoQuery_then_itsResultSaysSo() throws Exception {
        assertThat(notHeld(
                        run(ONE_NODE + "expect: { always: [{ sql: CREATE USER u, rows: [] }] }")))
                .singleElement()
                .asString()
                .contains("the statement is not a query");
    }

    @Test
    void when_aSetUpFileFails_then_theRunNamesItsLine() throws Exception {
        assertThat(notHeld(run(ONE_NODE + """
                        setup: schema.sql
                        files: { schema.sql: "CREATE TABLE t (k INT);\\n\\nINSERT INTO u VALUES (1)" }
                        """)))
                .singleElement()
                .asString()
                .contains("schema.sql:3: 42P01");
    }

    @Test
    void when_aStepHasSeveralStatements_then_theyShareASession() throws Exception {
        assertThat(notHeld(run(ONE_NODE + """
                        timeline:
                          - { at: 0s, id: make, sql: "CREATE TABLE t (k INT); BEGIN; INSERT INTO t VALUES (1); COMMIT;" }
                          - { at: 1s, id: open, sql: "BEGIN; INSERT INTO t VALUES (2)" }
                          - { at: 1500ms, sql: { statement: "INSERT INTO t VALUES (3); SELECT k FROM t ORDER BY k", rows: [1, 3] } }
                        """)))
                .containsExactly(
                        "step open: the transaction is left open, and so is rolled back; add COMMIT");
    }

    @Test
    void when_anInvariantGetsNoAnswerAtTheEnd_then_theRunIsInconclusive() throws Exception {
        VariantResult result = run(ONE_NODE + """
                timeline: [{ at: 1s, sql: ALTER VIRTUAL CLUSTER main STOP SERVICE }]
                expect: { always: [{ sql: SELECT true, every: 300ms }] }
                """);
        assertThat(notHeld(result))
                .singleElement()
                .asString()
                .startsWith("sql(SELECT true): the query got no answer at the end");
        assertThat(result.verdict()).isEqualTo(RunVerdict.INCONCLUSIVE);
    }

    @Test
    void when_aLoadHasTwoRegions_then_eachHasItsShareAndItsLatency() throws Exception {
        assertThat(notHeld(run("""
                        scenario: s
                        clusters:
                          e:
                            nodes: 3
                            storage: heap
                            localities: { n1: { region: near }, n2: { region: near }, n3: { region: far } }
                        network: { between_regions: 30ms }
                        setup: schema.sql
                        load:
                          app: { workload: sql, clients: 4, rate: 12/s, regions: { near: 75%, far: 25% }, scripts: { visit.sql: 1 } }
                        timeline: [{ at: 3s, id: still, pause_clients: app, for: 100ms }]
                        horizon: 4s
                        expect:
                          always: [{ sql: "SELECT region, count(*) FROM t GROUP BY 1 ORDER BY 1", rows: [[far, 12], [near, 36]] }]
                          overall: { app.operations: 48, app.far.visit.operations: 12, app.near.p50: < 30ms, app.far.p50: "> 60ms" }
                        files:
                          schema.sql: |
                            CREATE TABLE t (region STRING);
                            ALTER RANGE default CONFIGURE ZONE USING lease_preferences = '[[+region=near]]';
                          visit.sql: INSERT INTO t VALUES (':region')
                        """))).isEmpty();
    }

    @Test
    void when_aStatementDoesNotParse_then_lintGivesItsFileLineAndHint() throws Exception {
        List<Problem> problems =
                new BiplaneEngine().problems(file(ONE_NODE + """
                        setup: schema.sql
                        load: { app: { workload: sql, scripts: { a.sql: 1 } } }
                        expect: { always: [{ sql: SELEC true }] }
                        files:
                          schema.sql: |
                            SELECT 1;
                            CREATE TRIGGER x BEFORE INSERT ON t FOR EACH ROW EXECUTE FUNCTION f();
                          a.sql: |
                            \\set number 1
                            SELECT 't' AS tab \\gset x_
                            SELECT :number FROM :x_tab;
                            SELECT :number,
                              :number FROM FROM t;
                            SELECT :misspelt;
                        """).scenarios(1).getFirst());
        assertThat(problems)
                .map(problem -> problem.position().toString())
                .satisfiesExactly(
                        place -> assertThat(place).startsWith("schema.sql:2:"),
                        place -> assertThat(place).isEqualTo("a.sql:5:16"),
                        place -> assertThat(place).isEqualTo("a.sql:6:8"),
                        place -> assertThat(place).startsWith("test.yaml:6:"));
        assertThat(problems.getFirst().remedy()).isPresent();
    }
}
