package io.biplane.testbed.cluster;

import io.biplane.node.supervisor.AdminSession;
import io.biplane.sql.session.StatementResult;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A session of {@code root} on one process of a node. It may be used while it still connects. */
@NullMarked
public final class NodeSession {
    private final SimNode node;
    private final BooleanSupplier isProcessAlive;

    /** The calls that wait for the login. */
    private final List<Consumer<AdminSession>> waiting = new ArrayList<>();

    private @Nullable AdminSession session;

    NodeSession(SimNode node, BooleanSupplier isProcessAlive) {
        this.node = node;
        this.isProcessAlive = isProcessAlive;
    }

    public SimNode node() {
        return node;
    }

    /**
     * Runs a statement after the earlier ones.
     *
     * @param result as for {@link SimNode#runSql}
     */
    public void run(String sql, List<Object> parameters, Consumer<StatementResult> result) {
        Runnable lost = () -> result.accept(node.connectionLost());
        if (isProcessAlive.getAsBoolean()) {
            Consumer<StatementResult> answer = node.await(result, lost);
            call(open -> open.run(sql, parameters, answer));
        } else {
            lost.run();
        }
    }

    /** Ends the session, and rolls back its open transaction. */
    public void close() {
        call(AdminSession::close);
    }

    void opened(AdminSession opened) {
        session = opened;
        waiting.forEach(this::call);
        waiting.clear();
    }

    private void call(Consumer<AdminSession> call) {
        if (session == null) {
            waiting.add(call);
        } else if (isProcessAlive.getAsBoolean()) {
            call.accept(session);
        }
    }
}
