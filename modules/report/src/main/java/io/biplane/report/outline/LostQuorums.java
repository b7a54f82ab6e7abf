package io.biplane.report.outline;

import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.detail.Outage;
import io.biplane.testbed.result.Lane;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/** Names the ranges that had no quorum while clients had an outage. */
@NullMarked
public final class LostQuorums {
    private LostQuorums() {}

    /** Such as {@code no quorum at the end: main.kv/2, main.kv/5}; empty if there are none. */
    public static Optional<String> of(VariantResult variant) {
        List<Outage> outages = variant.details().explanations().outages();
        List<Lane> lost = variant.course().lanes().stream()
                .filter(lane -> lane.kind() == Lane.Kind.QUORUM)
                .filter(lane -> lane.segments().stream().anyMatch(part -> overlaps(part, outages)))
                .toList();
        boolean areAllLeft = lost.stream()
                .allMatch(lane -> lane.segments().getLast().untilNanos()
                        >= variant.trace().endedAtNanos());
        return lost.isEmpty()
                ? Optional.empty()
                : Optional.of("no quorum " + (areAllLeft ? "at the end" : "during an outage") + ": "
                        + Outage.listed(
                                lost.stream().map(Lane::subject).sorted().toList()));
    }

    private static boolean overlaps(Lane.Segment part, List<Outage> outages) {
        return outages.stream()
                .anyMatch(outage -> outage.fromNanos() < part.untilNanos()
                        && part.fromNanos() < outage.untilNanos());
    }
}
