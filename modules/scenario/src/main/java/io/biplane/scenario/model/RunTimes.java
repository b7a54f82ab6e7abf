package io.biplane.scenario.model;

import java.util.OptionalLong;

/**
 * How long a run is.
 *
 * @param horizonNanos virtual end of the run, from scenario zero: nothing is due and no step fires
 *     from here on
 * @param graceNanos from the horizon on, in which what was due before may still be answered, with
 *     all faults in force
 * @param warmupNanos from scenario zero on, which {@code before} leaves out; empty: until the
 *     clients are connected and no rate rises
 * @param autoNanosMin present with {@code horizon: auto}: the run ends no earlier than this, and no
 *     later than {@code horizonNanos}
 */
public record RunTimes(
        long horizonNanos, long graceNanos, OptionalLong warmupNanos, OptionalLong autoNanosMin) {
    /** How long a run with {@code horizon: auto} goes on after its last step has ended. */
    public static final long AUTO_TAIL_NANOS = 10_000_000_000L;

    /** Whether the run ends when its steps have. */
    public boolean isAuto() {
        return autoNanosMin.isPresent();
    }

    /** How long the run lasts at least. */
    public long lengthNanosMin() {
        return autoNanosMin.orElse(horizonNanos);
    }
}
