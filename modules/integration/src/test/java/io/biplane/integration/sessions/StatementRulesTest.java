package io.biplane.integration.sessions;

import static io.biplane.integration.fixture.UserSessions.answer;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.TestCluster;
import io.biplane.integration.fixture.UserSessions;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.parse.SqlParser;
import io.biplane.sql.parse.Unparser;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a user without privileges gets for each kind of statement. A new kind fails here until it
 * has a line in {@code statement-rules.txt}.
 */
class StatementRulesTest {
    /** Each has a part of the refusal, or {@code allowed}, and a statement. */
    private static List<String[]> rules() throws IOException {
        return Files.readAllLines(Path.of("../integration/src/test/resources/statement-rules.txt"))
                .stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(line -> line.split(" +\\| "))
                .toList();
    }

    private static Stream<Class<?>> kinds(Class<?> type) {
        return type.isSealed() && type.isInterface()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(StatementRulesTest::kinds)
                : Stream.of(type);
    }

    @Test
    void when_aKindOfStatementExists_then_itHasARule() throws IOException {
        List<Statement> listed = rules().stream()
                .map(rule -> SqlParser.parse(rule[1]).statement())
                // A statement with placeholders runs only when it is prepared.
                .flatMap(one -> one instanceof Statement.Prepare prepare
                        ? Stream.of(one, prepare.statement())
                        : Stream.of(one))
                .toList();
        assertThat(kinds(Statement.class)
                        // Only a part of SPLIT AT and UNSPLIT AT.
                        .filter(kind -> kind != Statement.SplitPoints.class)
                        .filter(kind -> listed.stream().noneMatch(kind::isInstance)))
                .as("kinds without a line in statement-rules.txt")
                .isEmpty();
        for (Statement statement : listed) {
            String text = Unparser.unparse(statement);
            assertThat(Unparser.unparse(SqlParser.parse(text).statement())).isEqualTo(text);
        }
    }

    @Test
    void when_aUserHasNoPrivileges_then_eachStatementIsAllowedOrRefusedByItsRule()
            throws IOException {
        // Only without virtualization does the system cluster have zones.
        try (UserSessions sessions = new UserSessions(
                UserSessions.config(TestCluster.V25_4).unvirtualized(), "system")) {
            sessions.root(
                    "CREATE TABLE t (k INT8 PRIMARY KEY, v INT8, INDEX i (v))",
                    "CREATE SEQUENCE seq",
                    "CREATE TYPE mood AS ENUM ('a')",
                    "REVOKE CREATE ON SCHEMA public FROM public");
            for (String[] rule : rules()) {
                if (rule[0].equals("allowed")) {
                    UserSessions.run(sessions.ada, rule[1]);
                } else {
                    assertThat(answer(sessions.ada, rule[1]))
                            .as(rule[1])
                            .startsWith("42501")
                            .contains(rule[0]);
                }
            }
        }
    }
}
