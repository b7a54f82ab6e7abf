package io.biplane.report.outline;

import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.Outage;
import io.biplane.testbed.result.Lane;
import io.biplane.testbed.result.StreamCourse;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Splits an outage into consecutive parts that add up to it. */
public final class OutageParts {
    /** @param isOpen whether the run ended in it */
    public record Part(String name, long nanos, boolean isOpen) {}

    /** The end of a part. */
    private record Milestone(String name, long atNanos) {}

    private OutageParts() {}

    /** Empty unless a failover, a restore or a new lease ended the outage. */
    public static List<Part> of(VariantResult variant, Outage outage) {
        List<Milestone> milestones = Stream.concat(
                        variant.course().streams().stream()
                                .flatMap(stream -> stream.failovers().stream())
                                .map(failover -> recovery("failover", failover, outage)),
                        variant.course().restores().stream()
                                .map(restore -> recovery("restore", restore.failover(), outage)))
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElseGet(() -> takeover(variant, outage));
        List<Part> parts = new ArrayList<>();
        long reachedNanos = outage.fromNanos();
        for (Milestone milestone : milestones) {
            long atNanos = Math.min(milestone.atNanos(), outage.untilNanos());
            if (atNanos > reachedNanos) {
                parts.add(new Part(milestone.name(), atNanos - reachedNanos, false));
                reachedNanos = atNanos;
            }
        }
        if (!parts.isEmpty() && reachedNanos < outage.untilNanos()) {
            boolean isOver = outage.untilNanos() < variant.trace().endedAtNanos();
            parts.add(new Part(
                    isOver ? "until the first answer" : "without recovery, to the run's end",
                    outage.untilNanos() - reachedNanos,
                    !isOver));
        }
        return parts;
    }

    /** Whether an outage is of a range, or its causes name that range. */
    static boolean names(Outage outage, String range) {
        return outage.ranges().contains(range)
                || Pattern.compile("(?<![\\w.])" + Pattern.quote(range) + "(?![\\w/]|\\.\\w)")
                        .matcher(Cause.words(outage.chain()))
                        .find();
    }

    private static List<Milestone> recovery(
            String kind, StreamCourse.Failover failover, Outage outage) {
        return failover.rtoParts()
                .flatMap(parts -> failover.outage()
                        .filter(rto -> rto.fromNanos() < outage.untilNanos()
                                && rto.untilNanos() > outage.fromNanos())
                        .map(rto -> {
                            long firedNanos = rto.fromNanos() + parts.detectionNanos();
                            long readyNanos = firedNanos + parts.failoverNanos();
                            return List.of(
                                    new Milestone("until the " + kind + " began", firedNanos),
                                    new Milestone("for the " + kind, readyNanos),
                                    new Milestone(
                                            "to start the service",
                                            readyNanos + parts.serviceNanos()));
                        }))
                .orElse(List.of());
    }

    /** Of the range that the clients waited for longest. */
    private static List<Milestone> takeover(VariantResult variant, Outage outage) {
        record Regained(String range, Lane.Segment lease) {}
        Optional<Regained> last = lanes(variant, Lane.Kind.LEASE)
                .filter(lane -> names(outage, lane.subject()))
                .flatMap(lane ->
                        begun(lane, outage).map(one -> new Regained(lane.subject(), one)).stream())
                .max(Comparator.comparingLong(one -> one.lease().fromNanos()));
        if (last.isEmpty()) {
            return List.of();
        }
        String range = last.get().range();
        Lane.Segment lease = last.get().lease();
        Stream<Milestone> election = lanes(variant, Lane.Kind.LEADER)
                .filter(lane -> lane.subject().equals(range))
                .flatMap(lane -> begun(lane, outage).stream())
                .filter(term -> term.fromNanos() < lease.fromNanos())
                .map(term -> new Milestone(
                        "until " + term.value() + " was elected Raft leader", term.fromNanos()));
        Milestone leased = new Milestone(
                "until " + lease.value() + " held the lease of " + range, lease.fromNanos());
        return Stream.concat(election, Stream.of(leased)).toList();
    }

    private static Stream<Lane> lanes(VariantResult variant, Lane.Kind kind) {
        return variant.course().lanes().stream().filter(lane -> lane.kind() == kind);
    }

    /** The last segment that began during the outage. */
    private static Optional<Lane.Segment> begun(Lane lane, Outage outage) {
        return lane.segments().reversed().stream()
                .filter(segment -> segment.fromNanos() > outage.fromNanos()
                        && segment.fromNanos() <= outage.untilNanos())
                .findFirst();
    }
}
