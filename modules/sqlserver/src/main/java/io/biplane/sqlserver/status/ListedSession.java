package io.biplane.sqlserver.status;

import io.biplane.base.id.NodeId;
import io.biplane.sql.ast.StatusStatement;

import java.util.HexFormat;
import java.util.Optional;

/**
 * An open session. Its statements are redacted, and its times are the wall clock's.
 *
 * @param active the statement that runs
 * @param lastStatement the last one that has ended; empty before the first
 */
public record ListedSession(
        String id,
        String user,
        String client,
        String application,
        long startedAtNanos,
        Optional<Query> active,
        String lastStatement) {
    public record Query(String id, String text, long startedAtNanos) {}

    /**
     * An id of a session or a query: 32 hex digits that end in the node, as in CockroachDB.
     *
     * @param atNanos when it began, by the monotonic clock
     * @param session the session's number on its server
     */
    public static String id(long atNanos, long session, NodeId node) {
        HexFormat hex = HexFormat.of();
        return hex.toHexDigits(atNanos)
                + hex.toHexDigits((int) session)
                + hex.toHexDigits(node.value());
    }

    /** The node in an id; empty if the text is no id. */
    public static Optional<NodeId> nodeOf(String id) {
        return Optional.of(id)
                .filter(text -> text.matches("[0-9a-f]{24}[0-7][0-9a-f]{7}"))
                .map(text -> HexFormat.fromHexDigits(text.substring(24)))
                .filter(node -> node > 0)
                .map(NodeId::new);
    }

    /** Whether {@code other} is the id of this session, or of its running query. */
    public boolean has(StatusStatement.Work work, String other) {
        return work == StatusStatement.Work.SESSIONS
                ? id.equals(other)
                : active.filter(query -> query.id().equals(other)).isPresent();
    }
}
