package io.biplane.kernel.fault;

import io.biplane.kernel.loop.EventLoop;
import io.biplane.kernel.queue.SimEvent;

import java.util.ArrayList;
import java.util.List;

/**
 * A fault of a machine that was begun: what it is, since when, until when, and the handle that ends
 * it.
 */
public final class ActiveFault {
    private final HostFaults faults;
    private final EventLoop loop;
    private final HostFault fault;
    private final long sinceNanos;
    /** Virtual instant it ends or has ended; {@code Long.MAX_VALUE} while nobody has said. */
    private long endsAtNanos = Long.MAX_VALUE;
    /** Told of its end, in the order they asked. */
    private final List<Runnable> listeners = new ArrayList<>();

    ActiveFault(HostFaults faults, EventLoop loop, HostFault fault) {
        this.faults = faults;
        this.loop = loop;
        this.fault = fault;
        this.sinceNanos = loop.nowNanos();
    }

    /** What is wrong. */
    public HostFault fault() {
        return fault;
    }

    /** Virtual instant it came into force. */
    public long sinceNanos() {
        return sinceNanos;
    }

    /**
     * Virtual instant it ends or has ended; {@code Long.MAX_VALUE} when it stays until ended by
     * hand.
     */
    public long endsAtNanos() {
        return endsAtNanos;
    }

    /** Whether it has not ended. */
    public boolean isInForce() {
        return faults.active().contains(this);
    }

    /** Lets it end at an instant, unless it is ended before; the instant named last counts. */
    public ActiveFault until(long atNanos) {
        endsAtNanos = loop.notPast(atNanos);
        loop.at(atNanos, new SimEvent() {
            @Override
            public void fire() {
                if (endsAtNanos == atNanos) {
                    loop.runOutside(ActiveFault.this::end);
                }
            }
        });
        return this;
    }

    /** Runs {@code listener} when it ends, whoever or whatever ends it. */
    public ActiveFault onEnd(Runnable listener) {
        listeners.add(listener);
        return this;
    }

    /** Ends this fault and no other. Ending twice does no harm. */
    public void end() {
        faults.end(this);
    }

    void ended() {
        endsAtNanos = loop.nowNanos();
        listeners.forEach(Runnable::run);
    }
}
