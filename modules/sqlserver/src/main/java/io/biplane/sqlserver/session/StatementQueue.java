package io.biplane.sqlserver.session;

import io.biplane.sqlserver.session.SessionProtocol.Statement;

import java.util.ArrayDeque;

/**
 * Decides what a session does next: statements begin one at a time in the order they came, and a
 * draining session ends at the first rest. Pure: the caller says whether a statement runs.
 *
 * <pre>
 *   OPEN --drain--> DRAINING --at rest--> ENDED
 *     └--------------- end ----------------^
 * </pre>
 */
final class StatementQueue {
    private final ArrayDeque<Statement> waiting = new ArrayDeque<>();
    /** Highest request id begun; 0 for none. */
    private long lastBegunRequestId;

    private Phase phase = Phase.OPEN;

    private enum Phase {
        OPEN,
        /** Ends as soon as no statement runs and no transaction is open. */
        DRAINING,
        ENDED
    }

    /** What the session does now. */
    sealed interface Next {}

    /** Runs this statement. */
    record Begin(Statement statement) implements Next {}

    /** What needs no statement. */
    enum Other implements Next {
        /** Waits for a statement, or for the end of what runs. */
        WAIT,
        /** Ends: the server drains and nothing is open. */
        END
    }

    void add(Statement statement) {
        waiting.add(statement);
    }

    /**
     * The next thing to do.
     *
     * @param isBusy whether a statement runs
     * @param isAtRest whether no transaction is open
     */
    Next next(boolean isBusy, boolean isAtRest) {
        if (isBusy) {
            return Other.WAIT;
        }
        if (phase == Phase.DRAINING && isAtRest) {
            return Other.END;
        }
        Statement next = waiting.poll();
        if (next == null) {
            return Other.WAIT;
        }
        lastBegunRequestId = Math.max(lastBegunRequestId, next.requestId());
        return new Begin(next);
    }

    void drain() {
        phase = Phase.DRAINING;
    }

    void end() {
        phase = Phase.ENDED;
    }

    boolean isEnded() {
        return phase == Phase.ENDED;
    }

    long lastBegunRequestId() {
        return lastBegunRequestId;
    }
}
