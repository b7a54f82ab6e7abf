package io.biplane.jdbc.tap;

import io.biplane.base.id.NodeId;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The last statements of one connection. */
public final class ConnectionLog {
    /** Our choice: a short transaction with its BEGIN and COMMIT. */
    private static final int STATEMENTS_MAX = 6;

    private final long number;
    private final String port;
    private final LongSupplier clock;
    private final Deque<LoggedStatement> statements = new ArrayDeque<>();
    private @Nullable NodeId node;
    private long usedNanos;
    private long idleSinceNanos = Long.MAX_VALUE;

    ConnectionLog(long number, String port, LongSupplier clock) {
        this.number = number;
        this.port = port;
        this.clock = clock;
    }

    /** From 1, in the order in which the application connected. */
    public long number() {
        return number;
    }

    /** The node or load balancer that the application connected to. */
    public String port() {
        return port;
    }

    /** The node that serves the connection; empty before the login has succeeded. */
    public Optional<NodeId> node() {
        return Optional.ofNullable(node);
    }

    /** The oldest first. */
    public List<LoggedStatement> statements() {
        return List.copyOf(statements);
    }

    long usedNanos() {
        return usedNanos;
    }

    boolean isIdle() {
        return idleSinceNanos < clock.getAsLong();
    }

    void connected(NodeId gateway) {
        node = gateway;
    }

    void becameIdle() {
        idleSinceNanos = clock.getAsLong();
    }

    LoggedStatement add(StatementText text) {
        usedNanos = clock.getAsLong();
        idleSinceNanos = Long.MAX_VALUE;
        LoggedStatement statement = new LoggedStatement(text, usedNanos);
        keep(statement);
        return statement;
    }

    void end(LoggedStatement statement, String result) {
        usedNanos = clock.getAsLong();
        statement.end(result, usedNanos);
    }

    /** Keeps the statement that failed, in place of those of its batch that the server skips. */
    void skip(List<LoggedStatement> skipped, LoggedStatement failed) {
        skipped.forEach(statements::remove);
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
