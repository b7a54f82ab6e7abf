package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;

class LintSqlTest {
    @Test
    void statementsThatDoNotParseAreReportedOnceUnlessAnErrorIsExpected(@TempDir Path folder)
            throws Exception {
        Path file = Files.writeString(folder.resolve("sql.yaml"), """
                scenario: statements
                horizon: 5s
                clusters: { e: { nodes: 3 } }
                compare: { clusters.e.version: ["24.1", "25.2"] }
                timeline:
                  - { at: 1s, sql: { statement: SELECT 1 } }
                  - { at: 2s, sql: { statement: SELEC 1 } }
                  - { at: 3s, sql: { statement: SELECT FROM FROM, expect_error: "42601" } }
                """);
        Session session = new Session();

        assertThat(session.run("lint", file.toString())).isEqualTo(4);
        assertThat(session.err())
                .containsOnlyOnce("the statement would be refused")
                .containsPattern("sql.yaml:7:\\d+: .* 42601: .*SELEC")
                .contains("expect_error");
    }
}
