package io.biplane.testbed.observe;

import io.biplane.testbed.result.Lane;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Who had something over time: at most one holder of each subject at a time, gaps where there is
 * none.
 */
final class LaneRecorder {
    private final Lane.Kind kind;
    private final Map<String, Track> tracks = new TreeMap<>();
    /** The highest term or sequence with which each subject was had. */
    private final Map<String, Long> newest = new TreeMap<>();

    LaneRecorder(Lane.Kind kind) {
        this.kind = kind;
    }

    /** From now on {@code value} has it; whoever had it before no longer does. */
    void begin(String subject, String value, String detail, long atNanos) {
        Track track = tracks.computeIfAbsent(subject, name -> new Track());
        if (track.open && track.value.equals(value) && track.detail.equals(detail)) {
            return;
        }
        track.close(atNanos);
        track.open = true;
        track.value = value;
        track.detail = detail;
        track.sinceNanos = atNanos;
    }

    /**
     * Whether nobody has had it with a higher term or sequence. A node that was away may learn that
     * it got something which has long been another's.
     */
    boolean isNewest(String subject, long ordinal) {
        return newest.merge(subject, ordinal, Math::max) == ordinal;
    }

    /** Whether {@code value} has it now. */
    boolean isHeldBy(String subject, String value) {
        Track track = tracks.get(subject);
        return track != null && track.open && track.value.equals(value);
    }

    /** Nobody has it any more, if {@code value} had it. */
    void end(String subject, String value, long atNanos) {
        Track track = tracks.get(subject);
        if (track != null && track.open && track.value.equals(value)) {
            track.close(atNanos);
        }
    }

    /** Nobody has any other subject any more. */
    void endAllBut(Set<String> subjects, long atNanos) {
        tracks.forEach((subject, track) -> {
            if (!subjects.contains(subject)) {
                track.close(atNanos);
            }
        });
    }

    /** A holder is gone with all it had. */
    void endAll(String value, long atNanos) {
        tracks.keySet().forEach(subject -> end(subject, value, atNanos));
    }

    /** All lanes, cut to [0, {@code endNanos}], under the names people know. */
    List<Lane> lanes(Names names, long endNanos) {
        List<Lane> lanes = new ArrayList<>();
        tracks.forEach((subject, track) -> {
            track.close(endNanos);
            List<Lane.Segment> segments = new ArrayList<>();
            endedAtZero(track).ifPresent(segments::add);
            segments.addAll(cut(track.segments, endNanos));
            lanes.add(new Lane(kind, names.of(subject), segments));
        });
        return lanes;
    }

    /** A step at zero may end a lease, and the gap behind it is told by its holder. */
    private Optional<Lane.Segment> endedAtZero(Track track) {
        return track.segments.stream()
                .filter(segment -> kind == Lane.Kind.LEASE && segment.untilNanos() == 0)
                .map(segment -> new Lane.Segment(segment.value(), segment.detail(), 0, 0))
                .findFirst();
    }

    /** What there is of segments in [0, {@code endNanos}]. */
    static List<Lane.Segment> cut(List<Lane.Segment> segments, long endNanos) {
        return segments.stream()
                .map(segment -> new Lane.Segment(
                        segment.value(),
                        segment.detail(),
                        Math.max(0, segment.fromNanos()),
                        Math.min(endNanos, segment.untilNanos())))
                .filter(segment -> segment.fromNanos() < segment.untilNanos())
                .toList();
    }

    /** Names subjects for people. */
    @FunctionalInterface
    interface Names {
        String of(String subject);
    }

    private static final class Track {
        final List<Lane.Segment> segments = new ArrayList<>();
        boolean open;
        String value = "";
        String detail = "";
        long sinceNanos;

        void close(long atNanos) {
            if (open && atNanos > sinceNanos) {
                segments.add(new Lane.Segment(value, detail, sinceNanos, atNanos));
            }
            open = false;
        }
    }
}
