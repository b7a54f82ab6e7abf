package io.biplane.jdbc.tap;

import java.util.function.Consumer;

/** A fault that waits for a statement inside a transaction, on any connection. */
public final class ConnectionFault {
    private final Kind kind;
    private final Consumer<ConnectionLog> listener;
    private int skips;
    private boolean isWithdrawn;

    /** What happens, and to which statements. */
    public enum Kind {
        /** A COMMIT succeeds, and the connection is reset before its reply. */
        LOSE_COMMIT_REPLY,
        /** A COMMIT rolls back, and is answered with 40001. */
        FAIL_COMMIT,
        /** The connection is reset before the server gets a statement other than ROLLBACK. */
        DROP_CONNECTION
    }

    /**
     * Creates a fault for {@link Taps#arm}.
     *
     * @param skips how many suitable statements pass first
     * @param listener is notified of the connection when the fault strikes
     */
    public ConnectionFault(Kind kind, int skips, Consumer<ConnectionLog> listener) {
        this.kind = kind;
        this.skips = skips;
        this.listener = listener;
    }

    /** Keeps it from striking. */
    public void withdraw() {
        isWithdrawn = true;
    }

    boolean isWithdrawn() {
        return isWithdrawn;
    }

    Kind kind() {
        return kind;
    }

    /** Counts a statement, and returns whether the fault is due at it. */
    boolean meets(boolean isCommit) {
        if (!isCommit && kind != Kind.DROP_CONNECTION) {
            return false;
        }
        boolean isDue = skips == 0;
        skips = Math.max(0, skips - 1);
        return isDue;
    }

    void strike(ConnectionLog connection) {
        listener.accept(connection);
    }
}
