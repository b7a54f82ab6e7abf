package io.biplane.gateway.console;

import io.biplane.gateway.console.ConsoleCommand.Answer;
import io.biplane.runner.admin.ResultTable;
import io.biplane.sql.session.StatementResult;
import io.biplane.testbed.client.Statements;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs single SQL statements as root, in the order they were typed, each in a session made for it.
 */
final class Statement {
    /** So long a statement waits for one before it, which may hang. Our choice. */
    private static final long PATIENCE_NANOS = 1_000_000_000L;

    private final SimClusters clusters;

    /** The one that runs, and those typed behind it, as while time is paused. */
    private final List<Turn> turns = new ArrayList<>();

    /** Where statements go. Names without a cluster are looked up there. */
    private SimCluster cluster;

    private String virtualCluster;

    Statement(SimClusters clusters, String virtualCluster) {
        this.clusters = clusters;
        this.cluster = clusters.all().get(0);
        this.virtualCluster = virtualCluster;
    }

    /** The cluster of that name, or the current one for null; empty after an error was answered. */
    Optional<SimCluster> cluster(@Nullable String name, Answer answer) {
        Optional<SimCluster> found = name == null
                ? Optional.of(cluster)
                : clusters.all().stream().filter(one -> one.name().equals(name)).findFirst();
        if (found.isEmpty()) {
            List<String> names = clusters.all().stream().map(SimCluster::name).toList();
            answer.error("there is no cluster " + name
                    + (names.size() == 1
                            ? "; this demo has one cluster, so leave its name out"
                            : "; the clusters are " + String.join(" and ", names)));
        }
        return found;
    }

    /** Where statements go, within the current cluster. */
    String virtualCluster() {
        return virtualCluster;
    }

    /** Has later statements carried out elsewhere. */
    void use(SimCluster in, String other) {
        cluster = in;
        virtualCluster = other;
    }

    void perform(String sql, Answer answer) {
        perform(cluster, virtualCluster, sql, answer);
    }

    void perform(SimCluster in, String where, String sql, Answer answer) {
        Turn turn = new Turn(in, where, sql, answer);
        turns.add(turn);
        if (turns.size() == 1) {
            turn.begin();
        } else if (turns.size() == 2) {
            turns.get(0).limit();
        }
    }

    /** A statement that was typed. */
    private final class Turn {
        private final SimCluster in;
        private final String where;
        private final String sql;
        private final Answer answer;

        Turn(SimCluster in, String where, String sql, Answer answer) {
            this.in = in;
            this.where = where;
            this.sql = sql;
            this.answer = answer;
        }

        void begin() {
            if (in.runSql(where, sql, this::answered).isEmpty()) {
                answer.error("no node is up");
                pass();
            }
        }

        private void answered(StatementResult result) {
            if (Statements.isForgotten(result)) {
                answer.error(
                        result.commandTag() + " does nothing here: each line has a session and a"
                                + " transaction of its own; use psql for more");
            } else {
                answer.say(ResultTable.of(result), result.error().isPresent());
            }
            pass();
        }

        /** Another waits for it. */
        void limit() {
            cluster.simulation().after(PATIENCE_NANOS, this::pass);
        }

        /** Lets the next one go, unless it has done so. */
        void pass() {
            if (turns.indexOf(this) == 0) {
                turns.remove(0);
                if (!turns.isEmpty()) {
                    cluster.simulation().after(0, turns.get(0)::begin);
                }
                if (turns.size() > 1) {
                    turns.get(0).limit();
                }
            }
        }
    }
}
