package io.biplane.search.diff;

import io.biplane.kernel.trace.TraceEvent;
import io.biplane.report.console.TraceLine;
import io.biplane.testbed.observe.MessageText;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Where two runs part.
 *
 * @param label of the variant, or of both where they differ; empty when nothing is compared in the
 *     scenarios
 * @param sameCount events that are the same
 * @param before the last of these
 * @param first what the first run goes on with
 * @param second what the other one does
 */
public record Parting(
        String label, long sameCount, List<Event> before, Branch first, Branch second) {
    private static final int BEFORE = 4;
    private static final int AFTER = 3;
    private static final int CAUSES_MAX = 6;

    /**
     * An event.
     *
     * @param atNanos since the first run's zero; negative while its cluster was set up
     */
    record Event(long atNanos, long number, TraceEvent event) {
        String line() {
            return TraceLine.of(atNanos, number, event);
        }
    }

    /**
     * How one of the runs goes on.
     *
     * @param events the first that is not the same, and some behind it; empty when the run is over
     * @param causes what led to the first, the nearest first
     * @param elsewhere when the other run does the same, if it soon does
     * @param ending why the run ended early; empty when it did not, or went to its end
     */
    record Branch(
            String name,
            List<Event> events,
            List<Event> causes,
            Optional<Event> elsewhere,
            String ending) {}

    /**
     * What a run left behind.
     *
     * @param digest of a run that was made to its end
     * @param ending why it ended early; empty when it did not
     */
    record Read(String name, Course course, Optional<String> digest, String ending) {
        private static Event event(Seen seen, long zeroNanos) {
            return new Event(seen.event().atNanos() - zeroNanos, seen.step(), seen.event());
        }

        private List<Event> between(long from, long until, long zeroNanos) {
            return course.recent().between(from, until).stream()
                    .map(seen -> event(seen, zeroNanos))
                    .toList();
        }

        private Branch branch(long partedAt, Read other, long zeroNanos) {
            List<Seen> events = course.recent().between(partedAt, partedAt + 1 + AFTER);
            if (events.isEmpty()) {
                return new Branch(name, List.of(), List.of(), Optional.empty(), ending);
            }
            Seen first = events.get(0);
            String likeness = likeness(first, course.recent().firstEffects(Read::likeness));
            Map<Long, String> effects = other.course.recent().firstEffects(Read::likeness);
            return new Branch(
                    name,
                    events.stream().map(seen -> event(seen, zeroNanos)).toList(),
                    course.recent().causesOf(first, CAUSES_MAX).stream()
                            .map(seen -> event(seen, zeroNanos))
                            .toList(),
                    other.course.recent().between(partedAt, Long.MAX_VALUE).stream()
                            .filter(seen -> likeness(seen, effects).equals(likeness))
                            .findFirst()
                            .map(seen -> event(seen, zeroNanos)),
                    ending);
        }

        /** Equal for events of which one could be the other at another time. */
        private static String likeness(Seen seen, Map<Long, String> firstEffects) {
            return likeness(seen.event()) + " " + firstEffects.getOrDefault(seen.number(), "");
        }

        private static String likeness(TraceEvent event) {
            String text = event instanceof TraceEvent.PacketVerdict packet
                    ? packet.to() + " " + packet.arrives() + " " + MessageText.of(packet.message())
                    : TraceLine.content(event);
            return event.host() + " " + TraceLine.word(event) + " " + text;
        }
    }

    static Parting of(String label, long partedAt, Read first, Read second) {
        // Runs that part while they are set up have different zeros; their times need one scale.
        long zeroNanos = first.course.zeroNanos().or(second.course::zeroNanos).orElse(0L);
        return new Parting(
                label,
                partedAt,
                first.between(partedAt - BEFORE, partedAt, zeroNanos),
                first.branch(partedAt, second, zeroNanos),
                second.branch(partedAt, first, zeroNanos));
    }

    /**
     * The instant of the first event that is not the same in both, in the run that has it first.
     */
    long atNanos() {
        return Math.min(at(first), at(second));
    }

    private static long at(Branch branch) {
        return branch.events().isEmpty()
                ? Long.MAX_VALUE
                : branch.events().get(0).atNanos();
    }
}
