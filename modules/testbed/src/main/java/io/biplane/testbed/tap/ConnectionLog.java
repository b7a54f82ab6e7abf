package io.biplane.testbed.tap;

import io.biplane.base.id.NodeId;
import io.biplane.testbed.tap.LoggedStatement.State;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The statements of one connection: the last ones, or all if the run has a report. */
public final class ConnectionLog {
    /** Our choice: a short transaction with its BEGIN and COMMIT. */
    private static final int STATEMENTS_MAX = 6;

    private final long number;
    private final String port;
    private final @Nullable String instance;
    private final Taps taps;
    private final long openedNanos;
    private final List<LoggedStatement> all = new ArrayList<>();
    private final Deque<LoggedStatement> statements = new ArrayDeque<>();
    private @Nullable LoggedStatement latest;
    private @Nullable NodeId node;
    private OptionalLong closedNanos = OptionalLong.empty();
    private long usedNanos;
    private long idleSinceNanos = Long.MAX_VALUE;

    ConnectionLog(long number, String port, @Nullable String instance, Taps taps) {
        this.instance = instance;
        this.number = number;
        this.port = port;
        this.taps = taps;
        this.openedNanos = taps.nowNanos();
    }

    /** From 1, in the order in which the application connected. */
    public long number() {
        return number;
    }

    /** The node or load balancer that the application connected to. */
    public String port() {
        return port;
    }

    /** The name of the instance that it belongs to; empty for a connection of the test. */
    public Optional<String> instance() {
        return Optional.ofNullable(instance);
    }

    /** The node that serves the connection; empty before the login has succeeded. */
    public Optional<NodeId> node() {
        return Optional.ofNullable(node);
    }

    public long openedNanos() {
        return openedNanos;
    }

    /** When the client closed it, or a fault reset it. */
    public OptionalLong closedNanos() {
        return closedNanos;
    }

    /** The oldest first; none without {@link Taps#keepAll}. */
    public List<LoggedStatement> allStatements() {
        return List.copyOf(all);
    }

    /** The last few, the oldest first. */
    public List<LoggedStatement> statements() {
        return List.copyOf(statements);
    }

    long usedNanos() {
        return usedNanos;
    }

    boolean isIdle() {
        return idleSinceNanos < taps.nowNanos();
    }

    boolean isBusy() {
        return latest != null && idleSinceNanos == Long.MAX_VALUE;
    }

    void connected(NodeId gateway) {
        node = gateway;
    }

    void becameIdle() {
        idleSinceNanos = taps.nowNanos();
        if (latest != null) {
            latest.markEndOfTransaction();
        }
    }

    void closed() {
        closedNanos = OptionalLong.of(taps.nowNanos());
    }

    /** @param effects the text's, with those of the statements that it executes by name */
    LoggedStatement add(StatementText text, List<Effect> effects) {
        usedNanos = taps.nowNanos();
        idleSinceNanos = Long.MAX_VALUE;
        LoggedStatement statement = new LoggedStatement(text, effects, usedNanos);
        latest = statement;
        keep(statement);
        if (taps.keepsAll()) {
            all.add(statement);
        }
        taps.sent(this, statement);
        return statement;
    }

    void end(LoggedStatement statement, State state, String result) {
        usedNanos = taps.nowNanos();
        statement.end(state, result, usedNanos);
    }

    /**
     * Keeps the statement that has failed among the last ones, in place of those of its batch that
     * the server skips.
     */
    void fail(LoggedStatement failed, ServerError error, List<LoggedStatement> skipped) {
        usedNanos = taps.nowNanos();
        failed.fail(error, usedNanos);
        taps.refusals().add(this, failed, error);
        for (LoggedStatement statement : skipped) {
            statement.end(State.SKIPPED, "skipped", usedNanos);
            statements.remove(statement);
        }
        if (!statements.contains(failed)) {
            keep(failed);
        }
    }

    private void keep(LoggedStatement statement) {
        statements.add(statement);
        if (statements.size() > STATEMENTS_MAX) {
            statements.remove();
        }
    }
}
