package io.biplane.sqlserver.timer;

import akka.actor.typed.javadsl.TimerScheduler;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Sleeper;
import io.biplane.base.async.Unit;
import io.biplane.sql.error.SqlError;

import org.jspecify.annotations.NullMarked;

import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;

/** One actor's timers, as promises. The actor passes each of their messages to {@link #onWake}. */
@NullMarked
public final class Timers implements Sleeper {
    private final BiConsumer<Long, Duration> start;
    private final TreeMap<Long, Promise<Unit>> sleeping = new TreeMap<>();
    private long lastId;

    /** @param start arranges a call of {@link #onWake} with an id after a delay */
    public Timers(BiConsumer<Long, Duration> start) {
        this.start = start;
    }

    /** @param wake makes the actor's message for an id */
    public static <M> Timers of(TimerScheduler<M> scheduler, LongFunction<M> wake) {
        return new Timers((id, delay) -> scheduler.startSingleTimer(wake.apply(id), delay));
    }

    /** Completes on the actor after {@code delay}. */
    @Override
    public Promise<Unit> sleep(Duration delay) {
        Promise<Unit> woken = Promise.pending();
        sleeping.put(++lastId, woken);
        start.accept(lastId, delay);
        return woken;
    }

    public void onWake(long id) {
        Promise<Unit> woken = sleeping.remove(id);
        if (woken != null) {
            woken.complete(Unit.UNIT);
        }
    }

    /** Fails every pending {@link #sleep}. */
    public void interrupt(SqlError reason) {
        List<Promise<Unit>> interrupted = List.copyOf(sleeping.values());
        sleeping.clear();
        interrupted.forEach(each -> each.fail(reason));
    }
}
