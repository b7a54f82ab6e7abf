package io.biplane.kernel.cpu;

import io.biplane.base.invariant.Invariant;
import io.biplane.kernel.fault.ActiveFault;
import io.biplane.kernel.fault.HostFault;
import io.biplane.kernel.fault.HostFaults;
import io.biplane.kernel.loop.EventLoop;

import java.math.BigDecimal;

/**
 * A machine's wall clock: virtual time plus an offset, running too fast or too slow. Timers are not
 * affected: they run on the monotonic clock, as on a real machine.
 */
public final class MachineClock {
    private static final long BILLION = 1_000_000_000;

    private final EventLoop loop;
    private final HostFaults faults;
    private final long epochNanos;
    /** What the clock showed at {@link #anchorAtNanos}. */
    private long anchorWallNanos;
    /** Virtual instant since when {@link #driftPpb} applies. */
    private long anchorAtNanos;
    /**
     * Parts per billion by which the clock runs fast (positive) or slow: its own drift and the
     * faults'.
     */
    private long driftPpb;
    /** Drift without any fault. */
    private long ownDriftPpb;

    /** The latest reading, or what the clock was set to since. */
    private long shownNanos = Long.MIN_VALUE;

    private Wrong wrong = new Wrong(0, 0, 0);

    /**
     * What the faults in force do to the clock.
     *
     * @param offsetNanos by how much they have set it wrong
     * @param ppb their part of its drift
     * @param gainedNanos what that part has come to at {@link #anchorAtNanos}
     */
    private record Wrong(long offsetNanos, long ppb, long gainedNanos) {}

    /**
     * A clock that shows {@code epochNanos} at virtual instant 0 and runs true.
     *
     * @param faults of its machine; it is off and drifts as they say
     */
    public MachineClock(EventLoop loop, HostFaults faults, long epochNanos) {
        this.loop = loop;
        this.faults = faults;
        this.epochNanos = epochNanos;
        this.anchorWallNanos = epochNanos;
        faults.onChange(this::faultsChanged);
    }

    /** What the clock shows, nanoseconds since 1970. Only a jump or a fault sets it back. */
    public long wallNanos() {
        long elapsed = loop.nowNanos() - anchorAtNanos;
        long nanos = anchorWallNanos + elapsed + (driftPpb == 0 ? 0 : gained(elapsed, driftPpb));
        Invariant.check(nanos >= shownNanos, "a clock ran backwards without a fault");
        shownNanos = nanos;
        return nanos;
    }

    private static long gained(long elapsedNanos, long ppb) {
        return elapsedNanos / BILLION * ppb + elapsedNanos % BILLION * ppb / BILLION;
    }

    private static long ppb(double ppm) {
        return Math.round(ppm * 1_000);
    }

    /** Moves the clock by {@code nanos} at once, forwards or backwards. */
    public void jump(long nanos) {
        loop.trace().aside(loop.nowNanos(), faults.host(), "clock jumps, in ns", nanos);
        move(nanos);
    }

    private void move(long nanos) {
        long gainedNanos = gained(loop.nowNanos() - anchorAtNanos, wrong.ppb());
        wrong = new Wrong(wrong.offsetNanos(), wrong.ppb(), wrong.gainedNanos() + gainedNanos);
        anchorWallNanos = wallNanos() + nanos;
        anchorAtNanos = loop.nowNanos();
        shownNanos = anchorWallNanos;
    }

    /** Same as {@link #jump}: the clock is off by {@code nanos} more from now on. */
    public void offset(long nanos) {
        jump(nanos);
    }

    /**
     * Sets the clock's own drift: it runs fast (positive) or slow by parts per million, less than a
     * million. For a drift that ends again, see {@link HostFault.ClockDrift}.
     */
    public void drift(double ppm) {
        if (Math.abs(ppm) >= HostFault.DRIFT_PPM_LIMIT) {
            throw new IllegalArgumentException("drift must be below a million ppm, is " + ppm);
        }
        loop.trace().aside(loop.nowNanos(), faults.host(), "clock drifts, in ppm", Math.round(ppm));
        ownDriftPpb = ppb(ppm);
        settle();
    }

    private void faultsChanged() {
        long offsetBefore = wrong.offsetNanos();
        long driftBefore = driftPpb;
        settle();
        if (wrong.offsetNanos() != offsetBefore) {
            note("clock.offset", Long.toString(wrong.offsetNanos()));
        }
        if (driftPpb != driftBefore) {
            note(
                    "clock.drift",
                    BigDecimal.valueOf(driftPpb, 3).stripTrailingZeros().toPlainString());
        }
    }

    private void note(String kind, String value) {
        loop.trace().fault(loop.nowNanos(), faults.host(), kind, value);
    }

    private void settle() {
        long offsetNanos = 0;
        for (HostFault.ClockOffset offset : faults.of(HostFault.ClockOffset.class)) {
            offsetNanos += offset.nanos();
        }
        long ppb = ownDriftPpb;
        for (HostFault.ClockDrift drift : faults.of(HostFault.ClockDrift.class)) {
            ppb += ppb(drift.ppm());
        }
        long limit = ppb(HostFault.DRIFT_PPM_LIMIT - 1);
        ppb = Math.max(-limit, Math.min(limit, ppb));
        // Only then: each jump rounds what the drift has gained so far to whole nanoseconds.
        if (offsetNanos != wrong.offsetNanos() || ppb != driftPpb) {
            move(offsetNanos - wrong.offsetNanos());
            // What a drift has gained goes with it: the clock is set right, as NTP would do.
            long gainedNanos = ppb == driftPpb ? wrong.gainedNanos() : gainedByDrifts();
            move(gainedNanos - wrong.gainedNanos());
            wrong = new Wrong(offsetNanos, ppb - ownDriftPpb, gainedNanos);
            driftPpb = ppb;
        }
    }

    private long gainedByDrifts() {
        long nanos = 0;
        for (ActiveFault active : faults.active()) {
            if (active.fault() instanceof HostFault.ClockDrift drift) {
                nanos += gained(loop.nowNanos() - active.sinceNanos(), ppb(drift.ppm()));
            }
        }
        return nanos;
    }

    /** By how much it is ahead now without any fault, by its own offset and drift; nanoseconds. */
    public long ownOffsetNanos() {
        long byDrifts = wrong.gainedNanos() + gained(loop.nowNanos() - anchorAtNanos, wrong.ppb());
        return wallNanos() - epochNanos - loop.nowNanos() - wrong.offsetNanos() - byDrifts;
    }

    /** Drift now, with what the faults add, parts per million. */
    public double driftPpm() {
        return driftPpb / 1e3;
    }
}
