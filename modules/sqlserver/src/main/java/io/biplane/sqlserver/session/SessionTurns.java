package io.biplane.sqlserver.session;

import akka.actor.typed.ActorRef;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.kernel.host.HostServices;
import io.biplane.sql.exec.TimeSlice;
import io.biplane.sqlserver.cost.SqlCostModel;
import io.biplane.sqlserver.timer.Timers;

import java.time.Duration;
import java.util.TreeMap;

/**
 * Lets others have their turn while a statement computes: it is charged for what it did, and goes
 * on with a message to its own session, behind whatever came meanwhile, such as its cancellation.
 * State: who waits for that message.
 */
final class SessionTurns implements TimeSlice.Yielding {
    private final HostServices services;
    private final SqlCostModel costs;
    private final ActorRef<SessionProtocol.Command> session;
    private final Timers timers;
    /** By the numbers of their turns; the gateway's flows of one statement may each have one. */
    private final TreeMap<Long, Promise<Long>> waiting = new TreeMap<>();

    private long lastNumber;

    SessionTurns(
            HostServices services,
            SqlCostModel costs,
            ActorRef<SessionProtocol.Command> session,
            Timers timers) {
        this.timers = timers;
        this.services = services;
        this.costs = costs;
        this.session = session;
    }

    @Override
    public Promise<Long> yield(long rows) {
        services.charge(costs.nanosOfComputedRows(rows));
        Promise<Long> turn = Promise.pending();
        waiting.put(++lastNumber, turn);
        session.tell(new SessionProtocol.Turn(lastNumber));
        return turn;
    }

    @Override
    public Promise<Unit> sleep(long nanos) {
        return timers.sleep(Duration.ofNanos(nanos));
    }

    /** The message is there; a statement that was cancelled meanwhile ignores it. */
    void onTurn(SessionProtocol.Turn turn) {
        waiting.remove(turn.number()).complete(turn.number());
    }
}
