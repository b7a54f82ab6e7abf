package io.biplane.runner.live;

import io.biplane.testbed.result.Inspection;

/**
 * How a recorded session is looked at.
 *
 * @param inspection where it ends, and who reads its events
 * @param speed virtual seconds in a real one; infinite when nobody waits
 */
public record ReplayView(Inspection inspection, double speed) {
    public ReplayView {
        if (!(speed > 0)) {
            throw new IllegalArgumentException("speed must be positive, is " + speed);
        }
    }
}
