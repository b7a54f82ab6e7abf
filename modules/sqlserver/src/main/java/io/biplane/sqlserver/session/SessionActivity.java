package io.biplane.sqlserver.session;

import io.biplane.base.id.NodeId;
import io.biplane.kernel.host.HostServices;
import io.biplane.sql.parse.Secrets;
import io.biplane.sql.session.SqlSession;
import io.biplane.sqlserver.status.ListedSession;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.util.Optional;

/**
 * What one session is doing, for SHOW SESSIONS. The session writes it, and its server reads it
 * between the session's messages.
 */
@NullMarked
public final class SessionActivity {
    private final HostServices services;
    private final NodeId node;
    private final long number;
    private final String user;
    private final String client;
    private final String id;
    private final long startedAtNanos;

    /** Empty until the session's actor has started. */
    private Optional<SqlSession> session = Optional.empty();

    private @Nullable Running running;
    private String lastSql = "";

    private record Running(String sql, long monotonicNanos, long wallNanos) {}

    /** @param number of the session on its server */
    public SessionActivity(
            HostServices services, NodeId node, long number, String user, String client) {
        this.services = services;
        this.node = node;
        this.number = number;
        this.user = user;
        this.client = client;
        this.id = ListedSession.id(services.monotonicNanos(), number, node);
        this.startedAtNanos = services.wallNanos();
    }

    String id() {
        return id;
    }

    NodeId node() {
        return node;
    }

    void onOpened(SqlSession opened) {
        session = Optional.of(opened);
    }

    void onBegin(String sql) {
        running = new Running(sql, services.monotonicNanos(), services.wallNanos());
    }

    /** The text of the running statement; empty if none runs. */
    String runningSql() {
        return running == null ? "" : running.sql();
    }

    void onResult() {
        if (running != null) {
            lastSql = running.sql();
            running = null;
        }
    }

    void onClosed() {
        session = Optional.empty();
    }

    /** Empty unless the session is open. */
    public Optional<ListedSession> info() {
        return session.map(open -> new ListedSession(
                id,
                user,
                client,
                open.variable("application_name"),
                startedAtNanos,
                Optional.ofNullable(running)
                        .map(query -> new ListedSession.Query(
                                ListedSession.id(query.monotonicNanos(), number, node),
                                Secrets.redact(query.sql()),
                                query.wallNanos())),
                Secrets.redact(lastSql)));
    }
}
