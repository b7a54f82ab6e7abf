package io.biplane.explain.cause;

import io.biplane.testbed.result.Lane;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A stretch in which nobody may serve a range.
 *
 * @param holder who could until then
 * @param kind of the lease that ended: {@code epoch}, {@code leader}, {@code expiration}
 * @param next who can afterwards; empty when nobody does to the end of the run
 */
record LeaseGap(
        String range,
        long fromNanos,
        long untilNanos,
        String holder,
        String kind,
        Optional<String> next) {
    long nanosWithin(long from, long until) {
        return Math.min(untilNanos, until) - Math.max(fromNanos, from);
    }

    /** Whether its holder has the lease again within a second. */
    boolean isLapse() {
        return next.equals(Optional.of(holder)) && untilNanos - fromNanos < Reasons.TOLD_NANOS_MIN;
    }

    /** All of a run, in order of the lanes, then of time. */
    static List<LeaseGap> of(List<Lane> lanes, long endNanos) {
        List<LeaseGap> gaps = new ArrayList<>();
        for (Lane lane : lanes) {
            if (lane.kind() != Lane.Kind.LEASE) {
                continue;
            }
            Lane.Segment before = null;
            for (Lane.Segment segment : lane.segments()) {
                if (before != null && segment.fromNanos() > before.untilNanos()) {
                    gaps.add(gap(lane, before, segment.fromNanos(), Optional.of(segment.value())));
                }
                before = segment;
            }
            if (before != null && before.untilNanos() < endNanos) {
                gaps.add(gap(lane, before, endNanos, Optional.empty()));
            }
        }
        return gaps;
    }

    private static LeaseGap gap(Lane lane, Lane.Segment before, long until, Optional<String> next) {
        return new LeaseGap(
                lane.subject(), before.untilNanos(), until, before.value(), before.detail(), next);
    }
}
