package io.biplane.testbed.measure;

import io.biplane.testbed.measure.Samples.Window;

import java.util.List;

/** Says at which moment of a run an operation counts, for bounds and for explanations alike. */
public final class Calms {
    private Calms() {}

    /**
     * When it was due, or the end of the calm in which a step has caught it under way.
     *
     * @param calms as for {@link Samples#setCalms}
     */
    public static long countsAt(List<Window> calms, long dueAtNanos, long doneAtNanos) {
        int low = 0;
        int high = calms.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            Window calm = calms.get(middle);
            if (dueAtNanos < calm.fromNanos()) {
                high = middle - 1;
            } else if (dueAtNanos >= calm.untilNanos()) {
                low = middle + 1;
            } else {
                boolean isCaught = calm.untilNanos() <= doneAtNanos
                        && calm.untilNanos() - dueAtNanos < Silences.OUTAGE_NANOS_MIN;
                return isCaught ? calm.untilNanos() : dueAtNanos;
            }
        }
        return dueAtNanos;
    }
}
