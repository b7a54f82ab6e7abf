package io.biplane.gateway.console;

import io.biplane.base.async.Async;
import io.biplane.base.async.Backoff;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.id.NodeId;
import io.biplane.gateway.console.ConsoleCommand.Answer;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.node.change.NodeChange;
import io.biplane.node.drain.NodeDrain;
import io.biplane.runner.admin.NodeAdmin;
import io.biplane.runner.admin.ResultTable;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.session.StatementResult;
import io.biplane.testbed.cluster.NodeSession;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimNode;

import org.jspecify.annotations.NullMarked;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The progress of {@code \demo drain} and {@code shutdown}, and the decommissions of the prompt.
 */
@NullMarked
final class NodeOperations {
    /** After a statement was cut off by the end of its node. Our choice. */
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final Simulation simulation;
    private final Consumer<String> news;

    /** The hosts whose drain was asked for at the prompt, until it is complete. */
    private final Set<String> draining = new TreeSet<>();

    NodeOperations(Simulation simulation, Consumer<String> news) {
        this.simulation = simulation;
        this.news = news;
        simulation.trace().onStateChange(this::onEvent);
    }

    /** Prints the progress of the host's next drain. */
    void followDrain(String host) {
        draining.add(host);
    }

    private void onEvent(TraceEvent event) {
        if (!draining.contains(event.host())) {
            return;
        }
        if (event instanceof TraceEvent.Fault fault && fault.endsProcess()) {
            draining.remove(event.host());
        } else if (event instanceof TraceEvent.StateChanged changed) {
            if (changed.change() instanceof NodeChange.DrainRemaining left
                    && left.remaining() > 0) {
                print(NodeDrain.progressLine(left.remaining(), false));
            } else if (changed.change() instanceof NodeChange.DrainDone) {
                draining.remove(event.host());
                print(NodeDrain.progressLine(0, true) + "\nok");
            }
        }
    }

    /** As a control event, because the trace is in the middle of another. */
    private void print(String text) {
        simulation.after(0, () -> news.accept(text));
    }

    /** Answers once the node is marked or refused; the rest follows as news. */
    void decommission(SimCluster cluster, String host, Answer answer) {
        NodeAdmin admin = new NodeAdmin(new Root(cluster));
        idOf(cluster, host, answer).ifPresent(node -> {
            Promise<?> started = admin.startDecommission(List.of(node), NodeAdmin.Steps.ALL);
            answer(started, "decommissioning " + host, answer);
            started.then(_ -> awaitDecommission(admin, node))
                    .ignoreFailure("the answer reports it");
        });
    }

    private void awaitDecommission(NodeAdmin admin, int node) {
        admin.awaitDecommission(List.of(node)).onComplete(outcome -> {
            if (outcome instanceof Promise.Failure<?> failure) {
                news.accept("ERROR: " + failure.error().message());
            }
        });
    }

    void recommission(SimCluster cluster, String host, Answer answer) {
        idOf(cluster, host, answer)
                .ifPresent(node -> answer(
                        new NodeAdmin(new Root(cluster)).recommission(List.of(node)), "", answer));
    }

    private static Optional<Integer> idOf(SimCluster cluster, String host, Answer answer) {
        Optional<Integer> id = cluster.nodes().stream()
                .filter(node -> node.name().equals(host))
                .findFirst()
                .flatMap(SimNode::id)
                .map(NodeId::value);
        if (id.isEmpty()) {
            answer.error("there is no node " + host + "; \\demo ls lists the nodes");
        }
        return id;
    }

    private static void answer(Promise<?> procedure, String success, Answer answer) {
        procedure.onComplete(outcome -> {
            if (outcome instanceof Promise.Failure<?> failure) {
                answer.error("ERROR: " + failure.error().message());
            } else {
                answer.last(success);
            }
        });
    }

    /** Runs each statement as root, on the node that an administrator would ask then. */
    private final class Root implements NodeAdmin.Operator {
        private final SimCluster cluster;

        Root(SimCluster cluster) {
            this.cluster = cluster;
        }

        @Override
        public Promise<List<List<String>>> query(String sql) {
            return Async.retry(
                    Integer.MAX_VALUE,
                    SqlError.class,
                    error -> error.state() == SqlState.CONNECTION_FAILURE,
                    Backoff.of(RETRY_DELAY, RETRY_DELAY),
                    this::sleep,
                    _ -> runOnce(sql));
        }

        private Promise<List<List<String>>> runOnce(String sql) {
            Promise<StatementResult> answered = Promise.pending();
            Optional<NodeSession> session =
                    cluster.nodeServing("system").map(node -> node.openSession("system"));
            if (session.isEmpty()) {
                return Promise.failed(SqlError.of(SqlState.CONNECTION_EXCEPTION, "no node is up"));
            }
            session.get().run(NodeAdmin.SET_UP, List.of(), _ -> {});
            session.get().run(sql, List.of(), result -> {
                session.get().close();
                answered.complete(result);
            });
            return answered.flatMap(result -> result.error()
                    .map(Promise::<List<List<String>>>failed)
                    .orElseGet(() -> Promise.ready(ResultTable.cells(result))));
        }

        @Override
        public Promise<Unit> sleep(Duration delay) {
            Promise<Unit> woken = Promise.pending();
            simulation.after(delay.toNanos(), () -> woken.complete(Unit.UNIT));
            return woken;
        }

        @Override
        public void print(String text) {
            news.accept(text);
        }
    }
}
