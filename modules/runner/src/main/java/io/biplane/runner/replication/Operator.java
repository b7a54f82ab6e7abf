package io.biplane.runner.replication;

import io.biplane.kernel.sim.Simulation;
import io.biplane.runner.step.Waiting;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.session.StatementResult;
import io.biplane.testbed.client.Statements;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimNode;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Sends statements to a cluster's system virtual cluster until they get a definite answer. */
public final class Operator {
    /** Between two attempts, or two looks at a status. Our choice. */
    private static final long RETRY_NANOS = 500_000_000L;

    /** After so long a silent node is given up, if another would be asked by then. Our choice. */
    private static final long ANSWER_NANOS = 10_000_000_000L;

    private final Simulation simulation;
    private final Waiting waiting;

    Operator(Simulation simulation) {
        this.simulation = simulation;
        this.waiting = new Waiting(simulation);
    }

    /**
     * Sends a statement.
     *
     * @param isFinal errors that are not retried although they are transient
     */
    public void send(
            SimCluster cluster,
            String sql,
            Predicate<SqlError> isFinal,
            Consumer<StatementResult> answered) {
        waiting.forOperatorsNode(cluster, again -> {
            Optional<SimNode> asked = cluster.operatorsNode();
            boolean[] isOver = {false};
            asked.orElseThrow().runSql("system", sql, result -> {
                if (isOver[0]) {
                    return;
                }
                isOver[0] = true;
                if (result.error()
                        .filter(Statements::isTransient)
                        .filter(isFinal.negate())
                        .isPresent()) {
                    later(again);
                } else {
                    answered.accept(result);
                }
            });
            simulation.after(
                    ANSWER_NANOS,
                    () -> waiting.until(
                            () -> isOver[0] || !cluster.operatorsNode().equals(asked), () -> {
                                if (!isOver[0]) {
                                    isOver[0] = true;
                                    again.run();
                                }
                            }));
        });
    }

    /** Runs an action after the pause between two attempts. */
    public void later(Runnable action) {
        simulation.after(RETRY_NANOS, action);
    }
}
