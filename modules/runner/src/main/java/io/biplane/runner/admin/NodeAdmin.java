package io.biplane.runner.admin;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.node.drain.NodeDrain;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Status, drain, decommission and recommission, with the output of {@code cockroach node}. Each can
 * be repeated after an interruption. A refusal fails the promise. Source:
 * docs/reference/operations.md §2 and §3.
 */
public final class NodeAdmin {
    /** Between two looks at the replicas. Source: {@code runDecommissionNodeImpl}, at most. */
    private static final Duration DECOMMISSION_ROUND = Duration.ofMillis(500);

    /** Rounds without progress after which a stall is reported. Our choice: 30 s. */
    private static final int STALL_ROUNDS = 60;

    private static final String NODES = " FROM crdb_internal.gossip_liveness l"
            + " LEFT JOIN crdb_internal.gossip_nodes n ON n.node_id = l.node_id";
    private static final String IS_LIVE = "coalesce(n.is_live, false)::text";
    private static final String LEAVING =
            "coalesce(n.ranges, 0), l.decommissioning::text," + " l.membership, l.draining::text";
    private static final List<String> LEAVING_COLUMNS =
            List.of("id", "is_live", "replicas", "is_decommissioning", "membership", "is_draining");

    private final Operator operator;

    /** An operator's session runs this first, because the queries read internal tables. */
    public static final String SET_UP = "SET allow_unsafe_internals = on";

    /** The connection to the system virtual cluster, and the terminal. */
    public interface Operator {
        /** The rows of a statement, as text. */
        Promise<List<List<String>>> query(String sql);

        Promise<?> sleep(Duration delay);

        void print(String text);
    }

    /** Which steps of a decommission run. */
    public enum Steps {
        ALL,
        ONLY_CHECKS,
        WITHOUT_CHECKS
    }

    /** A node that is told to leave. */
    private record Leaving(List<String> row) {
        int id() {
            return Integer.parseInt(row.get(0));
        }

        boolean isLive() {
            return Boolean.parseBoolean(row.get(1));
        }

        boolean isEmpty() {
            return row.get(2).equals("0");
        }

        String membership() {
            return row.get(4);
        }
    }

    public NodeAdmin(Operator operator) {
        this.operator = operator;
    }

    /** @param showsMembership adds the columns of a decommission, and the nodes that have left */
    public Promise<?> status(boolean showsMembership) {
        List<String> columns = new ArrayList<>(List.of(
                "id",
                "address",
                "sql_address",
                "build",
                "started_at",
                "updated_at",
                "locality",
                "is_available",
                "is_live"));
        if (showsMembership) {
            columns.addAll(List.of(
                    "gossiped_replicas", "is_decommissioning", "membership", "is_draining"));
        }
        // Gossip has nothing but liveness to go by, for availability too.
        return operator.query("SELECT l.node_id, n.address, n.sql_address, n.build_tag,"
                        + " n.started_at, l.updated_at, n.locality, " + IS_LIVE + ", " + IS_LIVE
                        + (showsMembership ? ", " + LEAVING : "") + NODES
                        + (showsMembership ? "" : " WHERE l.membership <> 'decommissioned'")
                        + " ORDER BY 1")
                .then(rows -> printTable(columns, rows));
    }

    /** @param limit how long to wait; zero means without limit */
    public Promise<?> drain(int node, Duration limit) {
        long rounds = limit.isZero() ? Long.MAX_VALUE : limit.toNanos() / NodeDrain.ROUND_NANOS;
        return drain(node, rounds, -1).then(done -> operator.print("ok"));
    }

    private Promise<Unit> drain(int node, long roundsLeft, long printed) {
        return operator.query("ALTER NODE " + node + " DRAIN").flatMap(rows -> {
            long remaining = Long.parseLong(rows.get(0).get(1));
            if (remaining != printed) {
                operator.print(NodeDrain.progressLine(remaining, remaining == 0));
            }
            if (remaining == 0) {
                return Promise.done();
            }
            if (roundsLeft == 0) {
                throw failure("drain timeout; the node stays draining, so run the command again");
            }
            return operator.sleep(Duration.ofNanos(NodeDrain.ROUND_NANOS))
                    .flatMap(slept -> drain(node, roundsLeft - 1, remaining));
        });
    }

    /** Checks the nodes and marks them as decommissioning; {@link #awaitDecommission} follows. */
    public Promise<?> startDecommission(List<Integer> nodes, Steps steps) {
        Promise<?> checked = steps == Steps.WITHOUT_CHECKS
                ? Promise.done()
                : alter(nodes, "CHECK DECOMMISSION").then(this::refuseIfBlocked);
        return steps == Steps.ONLY_CHECKS
                ? checked.then(passed -> operator.print("ok"))
                : checked.flatMap(passed -> alter(nodes, "START DECOMMISSION"));
    }

    private void refuseIfBlocked(List<List<String>> blocked) {
        if (!blocked.isEmpty()) {
            operator.print("ranges blocking decommission detected");
            blocked.forEach(row -> operator.print("n" + row.get(0) + " has " + row.get(1)
                    + " replicas blocked with error: \"" + row.get(2) + "\""));
            throw failure("Cannot decommission nodes.");
        }
    }

    /** Waits until the nodes have no replicas, drains them, and marks them as decommissioned. */
    public Promise<?> awaitDecommission(List<Integer> nodes) {
        return awaitEmpty(nodes, List.of(), 0)
                .flatMap(this::drainAll)
                .flatMap(drained -> alter(nodes, "END DECOMMISSION"))
                .then(done -> operator.print("No more data reported on target nodes."
                        + " Please verify cluster health before removing the nodes."));
    }

    private Promise<List<Leaving>> awaitEmpty(
            List<Integer> nodes, List<Leaving> printed, int sameRounds) {
        return leaving(nodes).flatMap(now -> {
            boolean isSame = now.equals(printed);
            if (!isSame) {
                printTable(now);
            } else if (sameRounds == STALL_ROUNDS) {
                operator.print("possible decommission stall detected");
            }
            // Another node's gossip may not have the mark yet, so one round does not count.
            for (Leaving node : now) {
                if (isSame && node.membership().equals("active")) {
                    throw failure("n" + node.id() + " was recommissioned");
                }
            }
            if (now.stream().allMatch(Leaving::isEmpty)) {
                return Promise.ready(now);
            }
            return operator.sleep(DECOMMISSION_ROUND)
                    .flatMap(slept -> awaitEmpty(nodes, now, isSame ? sameRounds + 1 : 0));
        });
    }

    private Promise<Unit> drainAll(List<Leaving> nodes) {
        Promise<Unit> all = Promise.done();
        for (Leaving node : nodes) {
            if (node.isLive() && !node.membership().equals("decommissioned")) {
                all = all.flatMap(previous -> drain(node.id(), Long.MAX_VALUE, -1));
            }
        }
        return all;
    }

    public Promise<?> recommission(List<Integer> nodes) {
        return alter(nodes, "RECOMMISSION").flatMap(done -> leaving(nodes)).then(this::printTable);
    }

    private Promise<List<Leaving>> leaving(List<Integer> nodes) {
        return operator.query("SELECT l.node_id, " + IS_LIVE + ", " + LEAVING + NODES
                        + " WHERE l.node_id IN (" + listed(nodes) + ") ORDER BY 1")
                .map(rows -> rows.stream().map(Leaving::new).toList());
    }

    private Promise<List<List<String>>> alter(List<Integer> nodes, String action) {
        return operator.query("ALTER NODE " + listed(nodes) + " " + action);
    }

    private static String listed(List<Integer> nodes) {
        return nodes.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    private void printTable(List<Leaving> nodes) {
        printTable(LEAVING_COLUMNS, nodes.stream().map(Leaving::row).toList());
    }

    private void printTable(List<String> columns, List<List<String>> rows) {
        operator.print(
                ResultTable.of(Stream.concat(Stream.of(columns), rows.stream()).toList()));
    }

    private static SqlException failure(String message) {
        return new SqlException(SqlState.UNCATEGORIZED, message);
    }
}
