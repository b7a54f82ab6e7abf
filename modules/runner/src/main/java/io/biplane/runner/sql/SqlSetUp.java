package io.biplane.runner.sql;

import io.biplane.kernel.sim.Simulation;
import io.biplane.scenario.model.SetUpSpec;
import io.biplane.scenario.script.SqlStatement;
import io.biplane.sql.ast.ObjectStatement;
import io.biplane.sql.ast.RegionAction;
import io.biplane.sql.ast.RegionOptions;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.parse.SqlParser;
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
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs each set-up file in a session of its own, driving the simulation. */
public final class SqlSetUp {
    /** For one statement. Our choice. */
    private static final long PATIENCE_SECONDS = 600;

    private static final long POLL_NANOS = 1_000_000L;

    /** Of a transaction after 40001. Our choice. */
    private static final int RETRIES_MAX = 10;

    private static final Pattern CREATE_DATABASE = Pattern.compile("(?i)CREATE\\s+DATABASE\\b");

    private static final Pattern USE =
            Pattern.compile("(?i)(USE|(RE)?SET\\s+(SESSION\\s+)?DATABASE)\\b");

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
    public static void run(List<SetUpSpec> files, SimClusters clusters) {
        run(files, clusters, (statement, error) -> {
            throw new SetUpFailed(statement + ": " + SqlErrors.text(error));
        });
    }

    /** @throws SetUpFailed if a statement gets no answer */
    public static void run(List<SetUpSpec> files, SimClusters clusters, Observer observer) {
        Optional<String> used = Optional.empty();
        for (SetUpSpec file : files) {
            used = run(file, used.filter(_ -> file.continues()), clusters, observer);
        }
    }

    /**
     * @param used the database that earlier files have chosen instead of the file's own
     * @return the same after this file
     */
    private static Optional<String> run(
            SetUpSpec file, Optional<String> used, SimClusters clusters, Observer observer) {
        SimCluster cluster = clusters.of(file.virtualCluster());
        String address = clusters.addressOf(file.virtualCluster());
        // This also waits until the virtual cluster answers.
        new Statements(cluster)
                .must(
                        address,
                        file.database()
                                .filter(_ -> used.isEmpty())
                                .map(name -> "CREATE DATABASE IF NOT EXISTS " + Unparser.name(name))
                                .orElse("SELECT 1"));
        NodeSession session = cluster.nodeServing(address)
                .orElseThrow(() -> new SetUpFailed("no node is up to run 'setup'"))
                .openSession(address);
        SqlSetUp setUp = new SqlSetUp(cluster.simulation(), session);
        used.or(file::database)
                .flatMap(name -> setUp.execute(UseDatabase.sql(name), "setup"))
                .ifPresent(error -> {
                    throw new SetUpFailed("setup: " + SqlErrors.text(error));
                });
        setUp.run(file, observer);
        Optional<String> chosen = file.statements().stream()
                .filter(statement -> USE.matcher(statement.text()).lookingAt())
                .findFirst()
                .flatMap(use ->
                        setUp.answer("SHOW database", use).rows().stream().findFirst())
                .map(row -> String.valueOf(row.value(0)));
        session.close();
        return chosen.or(() -> used);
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
            Optional<SqlError> error = apply(statement, file);
            for (int i = 0;
                    i < RETRIES_MAX && error.filter(SqlError::isRetryable).isPresent();
                    i++) {
                error = repeat(open, file, statement).or(() -> apply(statement, file));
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
            Optional<SqlError> error = apply(statement, file);
            if (error.isPresent()) {
                return error;
            }
        }
        return Optional.empty();
    }

    /** A file may create the database that it runs in, although that exists by then. */
    private Optional<SqlError> apply(SqlStatement statement, SetUpSpec file) {
        Optional<Statement.CreateDatabase> own = creation(statement.text())
                .filter(create -> file.database()
                        .filter(create.name().text()::equalsIgnoreCase)
                        .isPresent());
        if (own.isEmpty()) {
            return execute(statement.text(), statement);
        }
        String name = Unparser.name(own.get().name().text());
        RegionOptions regions = own.get().regions();
        List<String> steps = new ArrayList<>(List.of("CREATE DATABASE IF NOT EXISTS " + name));
        if (!regions.isEmpty()
                && answer("SHOW REGIONS FROM DATABASE " + name, statement)
                        .rows()
                        .isEmpty()) {
            actions(regions)
                    .forEach(action -> steps.add(Unparser.unparse(
                            new ObjectStatement.AlterRegions(own.get().name(), action))));
        }
        for (String step : steps) {
            Optional<SqlError> error = execute(step, statement);
            if (error.isPresent()) {
                return error.map(found -> found.at(0));
            }
        }
        return Optional.empty();
    }

    private static Optional<Statement.CreateDatabase> creation(String sql) {
        try {
            return CREATE_DATABASE.matcher(sql).lookingAt()
                            && SqlParser.parse(sql).statement()
                                    instanceof Statement.CreateDatabase create
                    ? Optional.of(create)
                    : Optional.empty();
        } catch (SqlException _) {
            // The server reports it, like any other refusal.
            return Optional.empty();
        }
    }

    /** What gives these regions to a database that has none. */
    private static List<RegionAction> actions(RegionOptions regions) {
        List<RegionAction> actions = new ArrayList<>();
        regions.primary().ifPresent(region -> actions.add(new RegionAction.SetPrimary(region)));
        Stream.concat(regions.regions().stream(), regions.secondary().stream())
                .forEach(region -> actions.add(new RegionAction.Add(true, region)));
        regions.secondary().ifPresent(region -> actions.add(new RegionAction.SetSecondary(region)));
        regions.goal().ifPresent(goal -> actions.add(new RegionAction.Survive(goal)));
        return actions;
    }

    private Optional<SqlError> execute(String sql, Object origin) {
        return answer(sql, origin).error();
    }

    /** @param origin names the statement if it gets no answer */
    private StatementResult answer(String sql, Object origin) {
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
        return answer.getFirst();
    }
}
