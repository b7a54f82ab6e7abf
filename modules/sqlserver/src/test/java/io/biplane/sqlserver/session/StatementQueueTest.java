package io.biplane.sqlserver.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.sqlserver.session.SessionProtocol.Prepare;
import io.biplane.sqlserver.session.StatementQueue.Begin;
import io.biplane.sqlserver.session.StatementQueue.Other;

import org.junit.jupiter.api.Test;

/** One statement at a time, in order, and an end only where nothing is open. */
class StatementQueueTest {
    private static final boolean BUSY = true;
    private static final boolean AT_REST = true;

    private final StatementQueue queue = new StatementQueue();

    @Test
    void when_aStatementRuns_then_theNextWaitsItsTurn() {
        queue.add(statement(1));
        queue.add(statement(2));

        assertThat(queue.next(!BUSY, AT_REST)).isEqualTo(new Begin(statement(1)));
        assertThat(queue.next(BUSY, AT_REST)).isEqualTo(Other.WAIT);
        assertThat(queue.lastBegunRequestId()).isEqualTo(1);
        assertThat(queue.next(!BUSY, AT_REST)).isEqualTo(new Begin(statement(2)));
        assertThat(queue.next(!BUSY, AT_REST)).isEqualTo(Other.WAIT);
    }

    /**
     * An open transaction may go on while the server drains: its statements begin, others do not.
     */
    @Test
    void when_theServerDrains_then_theSessionEndsAtTheFirstRest() {
        queue.add(statement(1));
        queue.add(statement(2));
        queue.drain();

        assertThat(queue.next(!BUSY, !AT_REST)).isEqualTo(new Begin(statement(1)));
        assertThat(queue.next(!BUSY, AT_REST)).isEqualTo(Other.END);
        assertThat(queue.lastBegunRequestId()).isEqualTo(1);
    }

    private static Prepare statement(long requestId) {
        return new Prepare(requestId, "p", "SELECT 1", null);
    }
}
