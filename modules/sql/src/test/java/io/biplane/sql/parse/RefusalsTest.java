package io.biplane.sql.parse;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.Unsupported;
import io.biplane.sql.fixture.MemoryKv;
import io.biplane.sql.fixture.TestServer;
import io.biplane.sql.session.SqlSession;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * docs/reference/sql.md lists all that is refused, each with what to do instead, as the errors say
 * it.
 */
class RefusalsTest {
    private static final Path PAGE = Path.of("../../docs/reference/sql.md");

    private final TestServer server = TestServer.over(MemoryKv.immediate());
    private final SqlSession session = server.session();

    @BeforeEach
    void createWhatTheExamplesUse() {
        for (String sql : List.of(
                "CREATE TABLE kv (k INT8 PRIMARY KEY, v STRING)",
                "INSERT INTO kv VALUES (1, 'one')",
                "PREPARE inner_one AS SELECT 1",
                "PREPARE outer_one AS EXECUTE inner_one")) {
            assertThat(server.run(session, sql).error()).as(sql).isEmpty();
        }
    }

    @Test
    void when_anExampleRuns_then_itIsRefusedWithWhatToDoInstead() throws IOException {
        List<List<String>> rows = rows("| Refused |");
        List<String> refused = rows.stream().map(row -> row.get(0)).toList();
        List<String> known = new ArrayList<>();
        for (Unsupported one : Unsupported.values()) {
            known.add(one.text().replace("%s", "…"));
        }
        assertThat(refused).isEqualTo(known);
        for (List<String> row : rows) {
            SqlError error = refusal(unquoted(row.get(1)));
            String message = Pattern.quote(row.get(0)).replace("…", "\\E.+\\Q");
            assertThat(error.message()).matches(message + " is not supported");
            assertThat(error.hint()).as(row.get(1)).isEqualTo(row.get(2));
        }
    }

    @Test
    void when_aStatementBeginsAsOneOfTheList_then_itIsRefusedWithWhatToDoInstead()
            throws IOException {
        List<List<String>> rows = rows("| Statements |");
        List<UnsupportedStatements.Group> listed = new ArrayList<>();
        for (List<String> row : rows) {
            List<String> heads = List.of(unquoted(row.get(0)).split(", "));
            listed.add(new UnsupportedStatements.Group(
                    row.get(1), heads.stream().map(String::toLowerCase).toList()));
            for (String head : heads) {
                SqlError error = refusal(head + " x");
                assertThat(error.message()).isEqualTo(head + " is not supported");
                assertThat(error.hint()).as(head).isEqualTo(row.get(1));
            }
        }
        assertThat(listed).isEqualTo(UnsupportedStatements.GROUPS);
    }

    private SqlError refusal(String sql) {
        SqlError error = Stream.of(sql.split("; "))
                .flatMap(statement -> server.run(session, statement).error().stream())
                .findFirst()
                .orElseThrow(() -> new AssertionError(sql));
        server.run(session, "ROLLBACK");
        assertThat(error.code()).as("%s: %s", sql, error).isEqualTo("0A000");
        return error;
    }

    private static String unquoted(String cell) {
        return cell.replace("`", "");
    }

    /** The cells of the page's table whose head begins so. */
    private static List<List<String>> rows(String head) throws IOException {
        List<String> lines = Files.readAllLines(PAGE, StandardCharsets.UTF_8);
        int at = 0;
        while (!lines.get(at).startsWith(head)) {
            at++;
        }
        List<List<String>> rows = new ArrayList<>();
        for (at += 2; at < lines.size() && lines.get(at).startsWith("| "); at++) {
            String line = lines.get(at);
            rows.add(List.of(line.substring(2, line.length() - 2).split(" \\| ")));
        }
        return rows;
    }
}
