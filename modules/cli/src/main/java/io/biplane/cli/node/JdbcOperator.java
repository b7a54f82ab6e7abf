package io.biplane.cli.node;

import io.biplane.base.async.Promise;
import io.biplane.checker.history.Visible;
import io.biplane.cli.workload.PostgresUrl;
import io.biplane.kernel.pace.WallClock;
import io.biplane.runner.admin.NodeAdmin;
import io.biplane.search.process.CommandFailure;

import java.io.PrintStream;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** An operator with a real connection. It blocks, so its promises are complete when returned. */
final class JdbcOperator implements NodeAdmin.Operator, AutoCloseable {
    /** Connections to a load balancer before it counts as a node's own port. Our choice. */
    private static final int ATTEMPTS_MAX = 8;

    /** What a draining node, and a drained one, refuses a connection with. */
    private static final List<String> DRAINING = List.of("57P01", "08000");

    private final PostgresUrl server;
    private final Connection connection;
    private final PrintStream output;

    private JdbcOperator(PostgresUrl server, Connection connection, PrintStream output) {
        this.server = server;
        this.connection = connection;
        this.output = output;
    }

    /** Connects to a node that is not among {@code avoided}: a drain would close the session. */
    static JdbcOperator connect(PostgresUrl server, List<Integer> avoided, PrintStream output)
            throws SQLException {
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            JdbcOperator operator = new JdbcOperator(server, open(server), output);
            if (!avoided.contains(
                    Integer.valueOf(operator.rows("SHOW node_id").get(0).get(0)))) {
                operator.rows(NodeAdmin.SET_UP);
                return operator;
            }
            operator.close();
        }
        throw CommandFailure.usage("--url leads only to a node that is to be drained, which would"
                + " close this connection; use the port of the load balancer or of another node");
    }

    /** Until its next health check, a load balancer still picks a node that has begun to drain. */
    private static Connection open(PostgresUrl server) throws SQLException {
        for (int attempt = 1; ; attempt++) {
            try {
                return server.connect();
            } catch (SQLException refused) {
                if (attempt == ATTEMPTS_MAX
                        || !DRAINING.contains(String.valueOf(refused.getSQLState()))) {
                    throw refused;
                }
            }
        }
    }

    @Override
    public Promise<List<List<String>>> query(String sql) {
        try {
            return Promise.ready(rows(sql));
        } catch (SQLException failure) {
            throw CommandFailure.usage(server.describe(failure));
        }
    }

    private List<List<String>> rows(String sql) throws SQLException {
        List<List<String>> rows = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            if (statement.execute(sql)) {
                ResultSet result = statement.getResultSet();
                while (result.next()) {
                    List<String> row = new ArrayList<>();
                    for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                        row.add(Objects.requireNonNullElse(result.getString(i), "NULL"));
                    }
                    rows.add(row);
                }
            }
        }
        return rows;
    }

    @Override
    public Promise<?> sleep(Duration delay) {
        WallClock.system().await(delay.toNanos());
        return Promise.done();
    }

    @Override
    public void print(String text) {
        output.print(Visible.lines(text) + "\n");
        output.flush();
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
