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
    private boolean isRepeated;

    /** Whether a connection has it, so that other taps in which it is armed pass it over. */
    private boolean isTaken;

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

    /** Lets it strike each write that suits it, until it is withdrawn. */
    public void repeat() {
        isRepeated = true;
    }

    boolean isRepeated() {
        return isRepeated;
    }

    /** The fault for one request: itself, or if it repeats, a copy that never waits. */
    ConnectionFault take() {
        if (!isRepeated) {
            isTaken = true;
            return this;
        }
        ConnectionFault copy = new ConnectionFault(kind, aim, 0, listener);
        copy.withdraw();
        return copy;
    }

    /** It has not struck the request for which it was taken. */
    void release() {
        isTaken = false;
        isUnderWay = false;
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
        return !isTaken && skips == 0 && aim.test(write);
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
