package io.biplane.junit.sim;

import io.biplane.junit.instance.TestMistake;
import io.biplane.sql.parse.Secrets;
import io.biplane.sql.session.StatementResult;
import io.biplane.sql.types.Null;
import io.biplane.testbed.cluster.NodeSession;
import io.biplane.testbed.cluster.SimNode;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.time.temporal.Temporal;
import java.util.Arrays;
import java.util.List;

/** A session of the thread's run, which connects with its first statement. */
@NullMarked
final class RunSession implements Sql.Session {
    private final RunSql sql;
    private final RunningTest test = RunningTest.here();
    private final Runnable finish = test.unfinished(
            "the test leaves a session open: write try (Sql.Session session = sql.session()) { … }");
    private final Runnable endSql = test.beginSql();
    private @Nullable NodeSession session;
    private boolean isClosed;

    RunSession(RunSql sql) {
        this.sql = sql;
    }

    @Override
    public List<List<Object>> query(String text, @Nullable Object... parameters) {
        return SqlResults.rows(SqlResults.success(text, run(text, parameters)));
    }

    @Override
    public String execute(String text, @Nullable Object... parameters) {
        return SqlResults.success(text, run(text, parameters)).commandTag();
    }

    @Override
    public String refusal(String text, @Nullable Object... parameters) {
        return SqlResults.refusal(text, run(text, parameters));
    }

    /** @param parameters null if the caller passed a single null */
    StatementResult run(String text, @Nullable Object @Nullable [] parameters) {
        if (isClosed || RunningTest.here() != test) {
            throw RunningTest.mistake(
                    new TestMistake("'" + Secrets.redact(text) + "' uses a session that is closed"
                            + " or belongs to another seed: open one with sql.session()"));
        }
        List<Object> values = parameters == null
                ? List.of(Null.NULL)
                : Arrays.stream(parameters).map(RunSession::value).toList();
        for (String use : session == null ? sql.use() : List.<String>of()) {
            StatementResult used = send(use, List.of());
            if (!used.isSuccess()) {
                return used;
            }
        }
        return send(text, values);
    }

    private StatementResult send(String text, List<Object> values) {
        return sql.run(
                text,
                session == null ? null : session.node(),
                (node, address, answer) -> connected(node, address).run(text, values, answer));
    }

    private NodeSession connected(SimNode node, String address) {
        if (session == null) {
            session = node.openSession(address);
        }
        return session;
    }

    /** The server parses dates and times from their ISO texts. */
    private static Object value(@Nullable Object parameter) {
        if (parameter == null) {
            return Null.NULL;
        }
        return parameter instanceof Temporal ? parameter.toString() : parameter;
    }

    @Override
    public void close() {
        if (!isClosed && session != null && RunningTest.here() == test) {
            session.close();
        }
        if (!isClosed) {
            endSql.run();
        }
        isClosed = true;
        finish.run();
    }
}
