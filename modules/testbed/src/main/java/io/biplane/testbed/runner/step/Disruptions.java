package io.biplane.testbed.runner.step;

import io.biplane.scenario.timeline.TimelineStep;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Steps that have drained nodes or ended their processes, until that is taken back: by the step's
 * {@code for}, by a {@code heal} that names it, or by a quiet window.
 */
public final class Outages {

    /** In the order they began. */
    private final List<Outage> open = new ArrayList<>();

    /** What one step has done to processes. */
    public final class Outage {
        private final TimelineStep step;
        private final List<Runnable> remedies = new ArrayList<>();

        private Outage(TimelineStep step) {
            this.step = step;
        }

        /** Whether it was taken back: the step takes no further node then. */
        public boolean isEnded() {
            return !open.contains(this);
        }

        /** Says how it is taken back; that is done at once if it has ended meanwhile. */
        public void onEnd(Runnable remedy) {
            if (isEnded()) {
                remedy.run();
            } else {
                remedies.add(remedy);
            }
        }

        /** Takes it back; ending twice does no harm. */
        public void end() {
            if (open.remove(this)) {
                remedies.forEach(Runnable::run);
            }
        }
    }

    /** A step begins to take its nodes. */
    public Outage begin(TimelineStep step) {
        Outage outage = new Outage(step);
        open.add(outage);
        return outage;
    }

    /** Takes back what some steps have done; returns whether there was anything. */
    public boolean end(Predicate<TimelineStep> isMeant) {
        List<Outage> meant =
                open.stream().filter(outage -> isMeant.test(outage.step)).toList();
        meant.forEach(Outage::end);
        return !meant.isEmpty();
    }
}
