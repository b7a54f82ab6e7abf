package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.driven.Driver;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.testbed.result.Outcome;

import org.junit.jupiter.api.Test;

/** Above its replicated time a standby has the versions of some ranges and not of others. */
class StandbyIndexesTest {
    @Test
    void when_aStandbyIngests_then_itsIndexesAreComparedAtItsReplicatedTime() throws Exception {
        ScenarioFile file = ScenarioFile.parse("test.yaml", """
                scenario: indexes of a standby
                clusters:
                  east: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 3 } } }
                  west: { nodes: 3, storage: heap }
                streams:
                  dr: { from: east.main, to: west.main }
                load:
                  r: { cluster: east, workload: records, clients: 2, rate: 10/s, read_percent: 0, rows: 1000 }
                horizon: 25s
                expect:
                  always: [indexes_equal]
                """, Overrides.NONE);
        assertThat(ScenarioRuns.driven(file, 1, Driver.TO_HORIZON).findings().checks())
                .filteredOn(check -> check.name().equals("indexes_equal"))
                .singleElement()
                .satisfies(check -> {
                    assertThat(check.outcome()).as(check.detail()).isEqualTo(Outcome.HELD);
                    assertThat(check.detail()).contains("west: secondary indexes: 1");
                });
    }
}
