package io.biplane.testbed.tap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sqlserver.pgwire.message.ServerStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** A tap before a scripted server, whose replies come a few bytes at a time. */
class TapTest {
    private final Taps taps = new Taps(() -> 0);
    private final ServerStream replies = new ServerStream();
    private final ServerStream requests = new ServerStream();
    private final List<ConnectionLog> struck = new ArrayList<>();
    private String forwarded = "";
    private boolean isReset;

    /** How many bytes the client sends at a time. */
    private int cut = Integer.MAX_VALUE;

    private Tap connect(long number) throws IOException {
        Tap tap = taps.open(number, "n1", null, () -> isReset = true);
        requests.i32(9).i16(3).i16(0).u8(0);
        exchange(tap, 'I');
        return tap;
    }

    /** Sends the requests, ends the replies with a status, and returns what the client reads. */
    private String exchange(Tap tap, char status) throws IOException {
        replies.begin('Z').u8(status).end();
        return exchange(tap);
    }

    private String exchange(Tap tap) throws IOException {
        forwarded = "";
        while (!requests.isEmpty()) {
            forwarded += text(tap.fromClient(requests.take(cut)));
        }
        StringBuilder read = new StringBuilder();
        while (!replies.isEmpty()) {
            read.append(text(tap.fromServer(replies.take(7))));
        }
        tap.interrupted("closed by the server");
        return read.toString();
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private void query(Tap tap, String sql, String tag, char status) throws IOException {
        requests.begin('Q').text(sql).end();
        replies.commandComplete(tag);
        exchange(tap, status);
    }

    private void beginAndWrite(Tap tap) throws IOException {
        query(tap, "BEGIN", "BEGIN", 'T');
        query(tap, "DELETE FROM t", "DELETE 1", 'T');
    }

    private void execute(String sql, String value) {
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        requests.begin('P').text("").text(sql).i16(0).end();
        requests.begin('B')
                .text("")
                .text("")
                .i16(0)
                .i16(1)
                .i32(bytes.length)
                .raw(bytes)
                .i16(0)
                .end();
        requests.begin('E').text("").i32(0).end();
    }

    private List<String> lines() {
        return taps.recent().get(0).statements().stream()
                .map(statement -> statement.line().replaceAll("^ +0.000s  | \\(0.0 ms\\)$", ""))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 6, 1_000})
    void a_commit_that_is_cut_anywhere_is_failed(int bytes) throws IOException {
        cut = bytes;
        Tap tap = connect(1);
        for (int i = 0; i < 2; i++) {
            taps.arm(new ConnectionFault(
                    ConnectionFault.Kind.FAIL_COMMIT, _ -> true, 0, struck::add));
        }
        beginAndWrite(tap);
        execute("COMMIT", "");
        requests.signal('S');
        replies.commandComplete("ROLLBACK");
        assertThat(exchange(tap, 'I')).contains("C40001");
        assertThat(forwarded).endsWith("Q\0\0\0\15ROLLBACK\0").doesNotContain("E\0\0\0\11");

        requests.begin('Q').text("DELETE FROM t").end();
        replies.commandComplete("DELETE 1");
        replies.report(
                ServerStream.Severity.ERROR, SqlError.of(SqlState.SYNTAX_ERROR, Request.MISSING));
        assertThat(exchange(tap, 'I')).contains("C40001");
        assertThat(forwarded).endsWith("DELETE FROM t\n;EXECUTE " + Request.MISSING + "\0");
        assertThat(struck).hasSize(2);
        assertThat(taps.commitCount()).isZero();
    }

    @Test
    void nothing_is_held_back_that_a_client_waits_for() throws IOException {
        taps.arm(new ConnectionFault(ConnectionFault.Kind.FAIL_COMMIT, _ -> true, 0, struck::add));
        Tap tap = connect(1);
        requests.begin('P').text("").text("SELECT 1").i16(0).end();
        exchange(tap);
        assertThat(forwarded).isEmpty();
        requests.signal('H');
        exchange(tap);
        assertThat(forwarded).contains("SELECT 1").endsWith("H\0\0\0\4");
        requests.u8('?').i32(100);
        exchange(tap);
        assertThat(forwarded).startsWith("?");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 1_000})
    void a_first_write_fails_in_a_script_and_after_a_begin_with_a_reply_of_its_own(int bytes)
            throws IOException {
        cut = bytes;
        Tap tap = connect(1);
        SqlError missing = SqlError.of(SqlState.SYNTAX_ERROR, Request.MISSING);
        for (int i = 0; i < 2; i++) {
            taps.arm(new ConnectionFault(
                    ConnectionFault.Kind.FAIL_FIRST_WRITE, _ -> true, 0, struck::add));
        }
        query(tap, "DELETE FROM auto_committed", "DELETE 1", 'I');
        assertThat(struck).isEmpty();

        requests.begin('Q').text("BEGIN; DELETE FROM t; COMMIT").end();
        replies.commandComplete("BEGIN");
        replies.report(ServerStream.Severity.ERROR, missing);
        assertThat(exchange(tap, 'E')).contains("C40001").doesNotContain(Request.MISSING);
        assertThat(forwarded).endsWith("BEGIN\n;EXECUTE " + Request.MISSING + "\0");
        query(tap, "ROLLBACK", "ROLLBACK", 'I');

        requests.begin('Q').text("BEGIN").end();
        execute("INSERT INTO t VALUES ($1)", "v");
        requests.signal('S');
        replies.commandComplete("BEGIN");
        replies.begin('Z').u8('T').end();
        replies.report(ServerStream.Severity.ERROR, missing);
        assertThat(exchange(tap, 'E')).contains("C40001").doesNotContain(Request.MISSING);
        assertThat(struck).hasSize(2);
        assertThat(lines()).endsWith("INSERT INTO t VALUES ($1) ['v'] -> ERROR 40001 injected");
    }

    @Test
    void an_ambiguous_commit_is_answered_with_40003_alone_and_counts() throws IOException {
        Tap tap = connect(1);
        taps.arm(new ConnectionFault(
                ConnectionFault.Kind.AMBIGUOUS_COMMIT, _ -> true, 0, struck::add));
        beginAndWrite(tap);
        requests.begin('Q').text("COMMIT").end();
        replies.commandComplete("COMMIT");
        assertThat(exchange(tap, 'I')).contains("C40003").doesNotContain("COMMIT");
        assertThat(forwarded).contains("COMMIT");
        assertThat(taps.commitCount()).isOne();
        assertThat(lines()).endsWith("COMMIT -> committed; answered with 40003");
    }

    @Test
    void secrets_are_masked_and_long_texts_cut() throws IOException {
        Tap tap = connect(1);
        query(tap, "UPDATE users SET password_hash = 'hunter2' WHERE id = 1", "UPDATE 1", 'I');
        execute("SELECT\n  $1", "postgres://ann:hunter2@db/x");
        replies.commandComplete("SELECT 1");
        execute("SELECT $1", "\u001b[0m" + "x".repeat(100_000));
        replies.commandComplete("SELECT 1");
        execute("ALTER USER ann WITH PASSWORD $1", "hunter2");
        replies.report(
                ServerStream.Severity.ERROR, SqlError.of(SqlState.SYNTAX_ERROR, "at hunter2"));
        requests.signal('S');
        exchange(tap, 'I');

        assertThat(lines())
                .hasSize(4)
                .noneMatch(line -> line.contains("hunter2") || line.contains("\n"))
                .contains(
                        "UPDATE users SET password_hash = '*****' -> UPDATE 1",
                        "SELECT $1 ['[0m" + "x".repeat(36) + "…'] -> SELECT 1",
                        "ALTER USER ann WITH PASSWORD $1 [*****] -> ERROR 42601");
    }

    @Test
    void the_statement_that_fails_a_long_batch_is_kept() throws IOException {
        Tap tap = connect(1);
        for (int i = 0; i < 100; i++) {
            execute("INSERT INTO t VALUES ($1)", "v" + i);
        }
        requests.signal('S');
        replies.commandComplete("INSERT 0 1");
        replies.report(
                ServerStream.Severity.ERROR, SqlError.of(SqlState.UNIQUE_VIOLATION, "duplicate"));
        exchange(tap, 'I');
        query(tap, "SELECT 1", "SELECT 1", 'I');

        assertThat(lines())
                .containsExactly(
                        "INSERT INTO t VALUES ($1) ['v1'] -> ERROR 23505 duplicate",
                        "SELECT 1 -> SELECT 1");
    }

    @Test
    void only_recent_connections_and_statements_are_kept() throws IOException {
        for (int number = 1; number <= 100; number++) {
            Tap tap = connect(number);
            for (int i = 0; i < 10; i++) {
                query(tap, "SELECT " + i, "SELECT 1", 'I');
            }
            tap.close();
        }
        assertThat(taps.recent()).hasSize(32).allMatch(log -> log.number() > 68);
        assertThat(lines()).hasSize(6).endsWith("SELECT 9 -> SELECT 1");
    }

    @Test
    void an_error_on_an_idle_connection_and_a_missing_reply_are_logged() throws IOException {
        Tap tap = connect(1);
        replies.report(
                ServerStream.Severity.FATAL, SqlError.of(SqlState.ADMIN_SHUTDOWN, "draining"));
        exchange(tap);
        requests.begin('Q').text("SELECT 1").end();
        exchange(tap);

        assertThat(lines())
                .containsExactly(
                        "(no statement) -> ERROR 57P01 draining",
                        "SELECT 1 -> no reply: closed by the server");
    }

    @Test
    void a_failed_commit_is_a_rollback_at_the_server() throws IOException {
        Tap tap = connect(1);
        taps.arm(new ConnectionFault(ConnectionFault.Kind.FAIL_COMMIT, _ -> true, 1, struck::add));
        beginAndWrite(tap);
        query(tap, "COMMIT", "COMMIT", 'I');
        assertThat(struck).isEmpty();
        beginAndWrite(tap);
        requests.begin('Q').text("COMMIT").end();
        replies.commandComplete("ROLLBACK");
        replies.begin('Z').u8('I').end();
        replies.parameterStatus("after", "the fault");

        assertThat(exchange(tap))
                .contains("C40001", "Z\0\0\0\5IS\0\0\0\24after\0the fault\0")
                .doesNotContain("ROLLBACK");
        assertThat(forwarded).isEqualTo("Q\0\0\0\15ROLLBACK\0");
        assertThat(struck).hasSize(1);
    }

    @Test
    void a_reply_is_lost_only_after_its_commit_has_succeeded() throws IOException {
        taps.arm(new ConnectionFault(
                ConnectionFault.Kind.LOSE_COMMIT_REPLY, _ -> true, 0, struck::add));
        Tap dead = connect(1);
        beginAndWrite(dead);
        requests.begin('Q').text("COMMIT").end();
        exchange(dead);
        dead.close();
        assertThat(struck).isEmpty();

        Tap tap = connect(2);
        beginAndWrite(tap);
        assertThatThrownBy(() -> query(tap, "COMMIT", "COMMIT", 'I'))
                .hasMessage("Connection reset");
        assertThat(isReset).isTrue();
        assertThat(struck).extracting(ConnectionLog::number).containsExactly(2L);
    }
}
