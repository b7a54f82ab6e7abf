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

    /** @throws SetUpFailed with the place of the first statement that fails */
    public static void run(SetUpSpec file, SimClusters clusters) {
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
        setUp.run(file);
        session.close();
    }

    private void run(SetUpSpec file) {
        List<SqlStatement> statements = file.statements();
        boolean isOpen = false;
        int transactionStart = 0;
        int retries = 0;
        int next = 0;
        while (next < statements.size()) {
            SqlStatement statement = statements.get(next);
            Optional<SqlError> error = execute(sql(statement, file), statement);
            if (error.isEmpty()) {
                next++;
                isOpen = statement.kind().leavesOpen(isOpen);
                if (!isOpen) {
                    transactionStart = next;
                    retries = 0;
                }
            } else if (error.get().isRetryable() && retries++ < RETRIES_MAX) {
                execute("ROLLBACK", statement);
                isOpen = false;
                next = transactionStart;
            } else {
                throw new SetUpFailed(statement + ": " + SqlErrors.text(error.get()));
            }
        }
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
