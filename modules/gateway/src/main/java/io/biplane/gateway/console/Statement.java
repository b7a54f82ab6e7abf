package io.biplane.gateway.console;

import io.biplane.gateway.console.ConsoleCommand.Answer;
import io.biplane.testbed.cluster.SimCluster;

/** Runs single SQL statements as root, each in a session made for it. */
final class Statement {
    private final SimCluster cluster;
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
        boolean isAsked = cluster.runSql(
                        where,
                        sql,
                        result -> answer.say(
                                ResultTable.of(result), result.error().isPresent()))
                .isPresent();
        if (!isAsked) {
            answer.error("no node is up");
        }
    }
}
