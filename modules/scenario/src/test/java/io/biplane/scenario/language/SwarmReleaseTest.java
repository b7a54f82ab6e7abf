package io.biplane.scenario.language;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.stream.LongStream;

/** A swarm chooses the older release only for a file that uses no later feature. */
class SwarmReleaseTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            false | SELECT 1                                                                  | true
            true  | SELECT 1                                                                  | false
            false | ALTER VIRTUAL CLUSTER main SET REPLICATION read  virtual cluster          | false
            false | ALTER VIRTUAL CLUSTER main SET REPLICATION SOURCE EXPIRATION WINDOW = '1h' | false
            false | GRANT SYSTEM REPLICATIONDEST TO root                                      | false
            false | SELECT failover_time FROM [SHOW VIRTUAL CLUSTER main WITH REPLICATION STATUS] | false
            false | SELECT is_draining FROM system.sql_instances                              | false
            false | SET CLUSTER SETTING version = '25.2'                                      | false
            """)
    void when_aFileUsesALaterFeature_then_itKeepsItsRelease(
            boolean hasReader, String statement, boolean isVaried) throws Exception {
        ScenarioFile file = ScenarioFile.parse(
                        "test.yaml", """
                scenario: test
                clusters: { east: { nodes: 1 }, west: { nodes: 1 } }
                streams: { dr: { from: east.main, to: west.main, reader: %s } }
                timeline: [{ at: 1s, sql: { virtual_cluster: west.system, statement: "%s" } }]
                horizon: 2s
                """.formatted(hasReader, statement), Overrides.NONE)
                .swarming();
        assertThat(LongStream.rangeClosed(1, 12)
                        .anyMatch(seed -> file.expanded(seed).contains("24.1")))
                .isEqualTo(isVaried);
    }
}
