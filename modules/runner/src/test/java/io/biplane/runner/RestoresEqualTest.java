package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.driven.Driver;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.testbed.result.Outcome;

import org.junit.jupiter.api.Test;

/** Correct restores that {@code restores_equal} must accept. */
class RestoresEqualTest {
    @Test
    void when_aDeleteIsCollectedBetweenTwoBackups_then_theRowIsNotExpected() throws Exception {
        assertHeld("""
                scenario: two full backups
                clusters:
                  e:
                    nodes: 3
                    storage: heap
                    virtual_clusters: { main: { ranges: 1 }, copy: { ranges: 1 } }
                    zone_configs: { main: { gc.ttlseconds: 2 } }
                load: { kv: { workload: kv, virtual_cluster: main, clients: 1, rate: 5/s, read_percent: 0, keys: 5 } }
                timeline:
                  - { at: 1s, sql: { virtual_cluster: main, statement: "CREATE TABLE t (k INT PRIMARY KEY)" } }
                  - { at: 2s, sql: { virtual_cluster: main, statement: "INSERT INTO t VALUES (1), (2)" } }
                  - { at: 3s, id: one, backup: { into: s3://b/c, virtual_cluster: main } }
                  - { at: 5s, sql: { virtual_cluster: main, statement: "DELETE FROM t WHERE k = 1" } }
                  - { at: 12s, id: two, backup: { into: s3://b/c, virtual_cluster: main } }
                  - { after: two, id: back, restore: { from: s3://b/c, virtual_cluster: copy } }
                horizon: 16s
                expect:
                  always: [restores_equal]
                """);
    }

    @Test
    void when_aBackupHasNoTables_then_aLaterTableIsNotTakenAsRestored() throws Exception {
        assertOutcome(Outcome.UNKNOWN, """
                scenario: blank
                clusters: { e: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 }, copy: { ranges: 1 } } } }
                timeline:
                  - { at: 1s, backup: { into: s3://b/c, virtual_cluster: main } }
                  - { at: 2s, restore: { from: s3://b/c, virtual_cluster: copy } }
                  - { at: 3s, sql: { virtual_cluster: copy, statement: "CREATE TABLE t (k INT PRIMARY KEY)" } }
                horizon: 4s
                expect: { always: [restores_equal] }
                """);
    }

    @Test
    void when_twoVirtualClustersUseOneUserfileUri_then_eachHasItsOwnCollection() throws Exception {
        assertHeld("""
                scenario: two userfile folders
                clusters: { e: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 }, copy: { ranges: 1 } } } }
                timeline:
                  - { at: 1s, sql: { virtual_cluster: main, statement: "CREATE TABLE t (k INT PRIMARY KEY)" } }
                  - { at: 1500ms, sql: { virtual_cluster: main, statement: "INSERT INTO t VALUES (1)" } }
                  - { at: 2s, backup: { into: "userfile:///c", virtual_cluster: main } }
                  - { at: 3s, backup: { into: "userfile:///c", virtual_cluster: copy } }
                  - { at: 4s, sql: { virtual_cluster: main, statement: DROP TABLE t } }
                  - { at: 5s, restore: { from: "userfile:///c", virtual_cluster: main } }
                horizon: 6s
                expect: { always: [restores_equal] }
                """);
    }

    private static void assertHeld(String scenario) throws Exception {
        assertOutcome(Outcome.HELD, scenario);
    }

    private static void assertOutcome(Outcome outcome, String scenario) throws Exception {
        ScenarioFile file = ScenarioFile.parse("test.yaml", scenario, Overrides.NONE);
        assertThat(ScenarioRuns.driven(file, 1, Driver.TO_HORIZON).findings().checks())
                .filteredOn(check -> check.name().equals("restores_equal"))
                .singleElement()
                .satisfies(
                        check -> assertThat(check.outcome()).as(check.detail()).isEqualTo(outcome));
    }
}
