package io.biplane.gateway.console;

import io.biplane.gateway.console.ConsoleCommand.Answer;
import io.biplane.sql.session.StatementResult;
import io.biplane.testbed.client.Statements;
import io.biplane.testbed.cluster.SimCluster;

import java.util.ArrayList;
import java.util.List;

/**
 * Runs single SQL statements as root, in the order they were typed, each in a session made for it.
 */
final class Statement {
    /** So long a statement waits for one before it, which may hang. Our choice. */
    private static final long PATIENCE_NANOS = 1_000_000_000L;

    private final SimCluster cluster;

    /** The one that runs, and those typed behind it, as while time is paused. */
    private final List<Turn> turns = new ArrayList<>();

    private String virtualCluster;

    Statement(SimCluster cluster, String virtualCluster) {
        this.cluster = cluster;
        this.virtualCluster = virtualCluster;
    }

    String virtualCluster() {
        return virtualCluster;
    }

    /** Has later statements carried out elsewhere. */
    void use(String other) {
        virtualCluster = other;
    }

    void perform(String sql, Answer answer) {
        perform(virtualCluster, sql, answer);
    }

    void perform(String where, String sql, Answer answer) {
        Turn turn = new Turn(where, sql, answer);
        turns.add(turn);
        if (turns.size() == 1) {
            turn.begin();
        } else if (turns.size() == 2) {
            turns.get(0).limit();
        }
    }

    /** A statement that was typed. */
    private final class Turn {
        private final String where;
        private final String sql;
        private final Answer answer;

        Turn(String where, String sql, Answer answer) {
            this.where = where;
            this.sql = sql;
            this.answer = answer;
        }

        void begin() {
            if (cluster.runSql(where, sql, this::answered).isEmpty()) {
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
