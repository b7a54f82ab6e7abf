package io.biplane.gateway.console;

import io.biplane.base.id.TenantId;
import io.biplane.gateway.console.ConsoleCommand.Answer;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.runner.admin.ResultTable;
import io.biplane.sql.parse.SqlScript;
import io.biplane.sql.session.StatementResult;
import io.biplane.sqlserver.change.SqlServerChange;
import io.biplane.testbed.client.Statements;
import io.biplane.testbed.cluster.NodeSession;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.SimNode;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs lines of SQL as root, in the order they were typed, each in a session made for it. */
final class Statement {
    /** So long a statement waits for one before it, which may hang. Our choice. */
    private static final long PATIENCE_NANOS = 1_000_000_000L;

    private final SimClusters clusters;

    /** The one that runs, and those typed behind it, as while time is paused. */
    private final List<Turn> turns = new ArrayList<>();

    /** Where statements go. Names without a cluster are looked up there. */
    private SimCluster cluster;

    private String virtualCluster;

    /** Of the virtual cluster that last had that name, to find it after a rename. */
    private Optional<TenantId> tenant = Optional.empty();

    Statement(SimClusters clusters, String virtualCluster) {
        this.clusters = clusters;
        this.cluster = clusters.all().get(0);
        this.virtualCluster = virtualCluster;
        cluster.simulation().trace().onStateChange(event -> {
            if (event instanceof TraceEvent.StateChanged changed
                    && changed.change() instanceof SqlServerChange.TenantStarted started
                    && cluster.has(event.host())
                    && started.name().equals(this.virtualCluster)) {
                tenant = Optional.of(started.tenant());
            }
        });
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

    /** Where statements go, within the current cluster. It follows a rename that frees the name. */
    String virtualCluster() {
        if (cluster.storedTables().tenantOf(virtualCluster).isEmpty()) {
            cluster.storedTables()
                    .tenants()
                    .filter(row -> tenant.equals(Optional.of(row.id())))
                    .forEach(row -> virtualCluster = row.name());
        }
        return virtualCluster;
    }

    /** The same with its cluster. */
    String fullName() {
        return cluster.fullName(virtualCluster());
    }

    /** Has later statements carried out elsewhere. */
    void use(SimCluster in, String other) {
        cluster = in;
        virtualCluster = other;
        tenant = in.storedTables().tenantOf(other);
    }

    void perform(String sql, Answer answer) {
        perform(cluster, virtualCluster(), sql, answer);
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

    /** A line that was typed. */
    private final class Turn {
        private final SimCluster in;
        private final String where;
        private final String sql;
        private final Answer answer;
        private final List<StatementResult> results = new ArrayList<>();

        Turn(SimCluster in, String where, String sql, Answer answer) {
            this.in = in;
            this.where = where;
            this.sql = sql;
            this.answer = answer;
        }

        void begin() {
            List<String> texts =
                    SqlScript.split(sql).stream().map(SqlScript.Piece::text).toList();
            Optional<SimNode> node = in.nodeServing(where);
            if (node.isEmpty()) {
                answer.error("no node is up");
                pass();
            } else {
                run(node.get().openSession(where), texts.isEmpty() ? List.of(sql) : texts);
            }
        }

        /** Up to the first error. */
        private void run(NodeSession session, List<String> texts) {
            session.run(texts.get(results.size()), List.of(), result -> {
                results.add(result);
                if (result.isSuccess() && results.size() < texts.size()) {
                    run(session, texts);
                } else {
                    session.close();
                    report();
                    pass();
                }
            });
        }

        private void report() {
            List<String> parts =
                    new ArrayList<>(results.stream().map(ResultTable::of).toList());
            StatementResult last = results.getLast();
            List<String> tags =
                    results.stream().map(StatementResult::commandTag).toList();
            int begun = tags.lastIndexOf("BEGIN");
            boolean isForgotten =
                    Statements.isForgotten(last) && (begun < 0 || begun == tags.size() - 1);
            boolean isOpen = last.isSuccess()
                    && begun > tags.lastIndexOf("COMMIT")
                    && (begun > tags.lastIndexOf("ROLLBACK") || tags.contains("SAVEPOINT"));
            if (isForgotten) {
                parts.set(
                        parts.size() - 1,
                        last.commandTag() + " does nothing here: each line has a session"
                                + " of its own; write the statements in one line, or use psql");
            } else if (isOpen) {
                parts.add("the transaction was rolled back, because the line has no COMMIT");
            }
            answer.say(String.join("\n\n", parts), !last.isSuccess() || isForgotten || isOpen);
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
