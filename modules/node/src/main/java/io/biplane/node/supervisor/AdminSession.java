package io.biplane.node.supervisor;

import io.biplane.sql.session.StatementResult;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.function.Consumer;

/** A session of {@code root} that stays open. It is valid while its node's process runs. */
@NullMarked
public interface AdminSession {
    /**
     * Runs a statement after the earlier ones.
     *
     * @param parameters values of {@code $1} … in order
     * @param result is called once, also if the server has closed the session
     */
    void run(String sql, List<Object> parameters, Consumer<StatementResult> result);

    /** Ends the session, and rolls back its open transaction. */
    void close();
}
