package io.biplane.testbed.tap;

import java.util.function.Consumer;
import java.util.function.Predicate;

/** A fault that waits for a transaction that writes, on any connection. */
public final class ConnectionFault {
    private final Kind kind;
    private final Predicate<Write> aim;
    private final Consumer<ConnectionLog> listener;
    private int skips;
    private boolean isWithdrawn;
    private boolean isUnderWay;

    /** What happens, and when. */
    public enum Kind {
        /** A commit succeeds, and the connection is reset before its reply. */
        LOSE_COMMIT_REPLY,
        /** A commit rolls back, and is answered with 40001. */
        FAIL_COMMIT,
        /** The first write of an explicit transaction is answered with 40001. */
        FAIL_FIRST_WRITE,
        /** A commit succeeds, and is answered with 40003. */
        AMBIGUOUS_COMMIT,
        /** A commit rolls back, and is answered with 40003. */
        AMBIGUOUS_ROLLBACK,
        /** The connection is reset before the server gets a statement other than ROLLBACK. */
        DROP_CONNECTION,
        /** A commit is about to be sent. Only the listener acts. */
        BEFORE_COMMIT,
        /**
         * A commit has succeeded, and the driver has not seen its reply. Only the listener acts.
         */
        AFTER_COMMIT;

        boolean isAfterCommit() {
            return this == LOSE_COMMIT_REPLY || this == AFTER_COMMIT;
        }
    }

    /**
     * Creates a fault for {@link Taps#arm}.
     *
     * @param aim which writes suit it; must have no side effects
     * @param skips how many of those pass first
     * @param listener is notified of the connection when the fault strikes
     */
    public ConnectionFault(
            Kind kind, Predicate<Write> aim, int skips, Consumer<ConnectionLog> listener) {
        this.kind = kind;
        this.aim = aim;
        this.skips = skips;
        this.listener = listener;
    }

    /** Keeps it from striking, unless it {@link #isUnderWay}. */
    public void withdraw() {
        isWithdrawn = true;
    }

    /** Whether it has taken a request, and strikes if the reply shows that the request wrote. */
    public boolean isUnderWay() {
        return isUnderWay;
    }

    void setUnderWay(boolean isOn) {
        isUnderWay = isOn;
    }

    boolean isWithdrawn() {
        return isWithdrawn;
    }

    Kind kind() {
        return kind;
    }

    boolean isDue(Write write) {
        return skips == 0 && aim.test(write);
    }

    void count(Write write) {
        if (skips > 0 && aim.test(write)) {
            skips--;
        }
    }

    void strike(ConnectionLog connection) {
        isUnderWay = false;
        listener.accept(connection);
    }
}
