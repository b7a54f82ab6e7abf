package io.biplane.runner.sql;

import io.biplane.kernel.sim.Simulation;
import io.biplane.scenario.model.SetUpSpec;
import io.biplane.scenario.script.SqlStatement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.parse.Unparser;
import io.biplane.sql.session.StatementResult;
import io.biplane.testbed.client.SetUpFailed;
import io.biplane.testbed.client.Statements;
import io.biplane.testbed.client.UseDatabase;
import io.biplane.testbed.cluster.NodeSession;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs one set-up file in one session, driving the simulation. */
public final class SqlSetUp {
    /** For one statement. Our choice. */
    private static final long PATIENCE_SECONDS = 600;

    private static final long POLL_NANOS = 1_000_000L;

    /** Of a transaction after 40001. Our choice. */
    private static final int RETRIES_MAX = 10;

    private static final Pattern CREATE_DATABASE =
            Pattern.compile("(?i)CREATE\\s+DATABASE\\s+(\"[^\"]+\"|\\S+)");

    private final Simulation simulation;
    private final NodeSession session;

    private SqlSetUp(Simulation simulation, NodeSession session) {
        this.simulation = simulation;
        this.session = session;
    }

    /** Follows the statements of a file. */
    @FunctionalInterface
    public interface Observer {
        /** Called once per statement, however often it is tried. */
        default void starting(SqlStatement statement) {}

        /** If this returns, the file continues without the statement. */
        void refused(SqlStatement statement, SqlError error);
    }

    /** @throws SetUpFailed with the place of the first statement that fails */
    public static void run(SetUpSpec file, SimClusters clusters) {
        run(file, clusters, (statement, error) -> {
            throw new SetUpFailed(statement + ": " + SqlErrors.text(error));
        });
    }

    /** @throws SetUpFailed if a statement gets no answer */
    public static void run(SetUpSpec file, SimClusters clusters, Observer observer) {
        SimCluster cluster = clusters.of(file.virtualCluster());
        String address = clusters.addressOf(file.virtualCluster());
        // This also waits until the virtual cluster answers.
        new Statements(cluster)
                .must(
                        address,
                        file.database()
                                .map(name -> "CREATE DATABASE IF NOT EXISTS " + Unparser.name(name))
                                .orElse("SELECT 1"));
        NodeSession session = cluster.nodeServing(address)
                .orElseThrow(() -> new SetUpFailed("no node is up to run 'setup'"))
                .openSession(address);
        SqlSetUp setUp = new SqlSetUp(cluster.simulation(), session);
        file.database()
                .flatMap(name -> setUp.execute(UseDatabase.sql(name), "setup"))
                .ifPresent(error -> {
                    throw new SetUpFailed("setup: " + SqlErrors.text(error));
                });
        setUp.run(file, observer);
        session.close();
    }

    /**
     * Runs one statement that may take long, and does not send it again.
     *
     * @param origin names it in a {@link SetUpFailed}
     */
    public static void run(String sql, String origin, String virtualCluster, SimClusters clusters) {
        SimCluster cluster = clusters.of(virtualCluster);
        String address = clusters.addressOf(virtualCluster);
        NodeSession session = cluster.nodeServing(address)
                .orElseThrow(() -> new SetUpFailed("no node is up to run '" + origin + "'"))
                .openSession(address);
        new SqlSetUp(cluster.simulation(), session).execute(sql, origin).ifPresent(error -> {
            throw new SetUpFailed(origin + ": " + SqlErrors.text(error));
        });
        session.close();
    }

    private void run(SetUpSpec file, Observer observer) {
        // The statements that have succeeded in the open transaction, from its BEGIN.
        List<SqlStatement> open = new ArrayList<>();
        for (SqlStatement statement : file.statements()) {
            observer.starting(statement);
            Optional<SqlError> error = execute(sql(statement, file), statement);
            for (int i = 0;
                    i < RETRIES_MAX && error.filter(SqlError::isRetryable).isPresent();
                    i++) {
                error = repeat(open, file, statement)
                        .or(() -> execute(sql(statement, file), statement));
            }
            error.ifPresent(refusal -> observer.refused(statement, refusal));
            if (!statement.kind().leavesOpen(!open.isEmpty())) {
                open.clear();
            } else if (error.isEmpty()) {
                open.add(statement);
            } else if (!open.isEmpty() && execute("SELECT 1", statement).isPresent()) {
                // The refusal has aborted the transaction. Later statements need its earlier
                // part, which is committed so that no further refusal repeats it again.
                repeat(open, file, statement);
                execute("COMMIT", statement);
                open.subList(1, open.size()).clear();
                execute(open.getFirst().text(), statement);
            }
        }
    }

    /** Rolls back, and runs the statements again up to the first error. */
    private Optional<SqlError> repeat(List<SqlStatement> open, SetUpSpec file, Object origin) {
        execute("ROLLBACK", origin);
        for (SqlStatement statement : open) {
            Optional<SqlError> error = execute(sql(statement, file), statement);
            if (error.isPresent()) {
                return error;
            }
        }
        return Optional.empty();
    }

    /** A file may create the database that it runs in, although that exists by then. */
    private static String sql(SqlStatement statement, SetUpSpec file) {
        Matcher create = CREATE_DATABASE.matcher(statement.text());
        return create.lookingAt()
                        && file.database()
                                .filter(create.group(1).replace("\"", "")::equalsIgnoreCase)
                                .isPresent()
                ? "CREATE DATABASE IF NOT EXISTS " + statement.text().substring(create.start(1))
                : statement.text();
    }

    /** @param origin names the statement if it gets no answer */
    private Optional<SqlError> execute(String sql, Object origin) {
        List<StatementResult> answer = new ArrayList<>();
        session.run(sql, List.of(), answer::add);
        long deadline = simulation.nowNanos() + PATIENCE_SECONDS * 1_000_000_000L;
        while (answer.isEmpty()) {
            if (simulation.nowNanos() >= deadline) {
                throw new SetUpFailed(
                        origin + ": no answer after " + PATIENCE_SECONDS + " virtual seconds");
            }
            simulation.runFor(POLL_NANOS);
        }
        return answer.getFirst().error();
    }
}
