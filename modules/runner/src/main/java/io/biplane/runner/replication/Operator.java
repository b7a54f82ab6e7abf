package io.biplane.runner.replication;

import io.biplane.base.async.Promise;
import io.biplane.kernel.sim.Simulation;
import io.biplane.runner.step.Waiting;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.session.StatementResult;
import io.biplane.testbed.client.Statements;
import io.biplane.testbed.cluster.SimCluster;

import java.util.Optional;
import java.util.function.Predicate;

/** Sends statements to a cluster's system virtual cluster until they get a definite answer. */
public final class Operator {
    /** Between two attempts, or two looks at a status. Our choice. */
    public static final long RETRY_NANOS = 500_000_000L;

    private final Waiting waiting;

    Operator(Simulation simulation) {
        this.waiting = new Waiting(simulation);
    }

    /**
     * Sends a statement.
     *
     * @param isFinal errors that are not retried although they are transient
     */
    public Promise<StatementResult> send(
            SimCluster cluster, String sql, Predicate<SqlError> isFinal) {
        Predicate<StatementResult> isDefinite = result -> result.error()
                .filter(Statements::isTransient)
                .filter(isFinal.negate())
                .isEmpty();
        return waiting.repeat(
                RETRY_NANOS,
                () -> waiting.<StatementResult>ask(
                                cluster, (node, done) -> node.runSql("system", sql, done))
                        .map(result -> Optional.of(result).filter(isDefinite)));
    }
}
