package io.biplane.runner.cone;

import java.util.List;

/**
 * A picture of space and time, ready to be drawn: lanes side by side, what happened in them, and
 * the messages between them. All instants are since the run's zero.
 *
 * @param title what it shows
 * @param lanes clients first, then machines
 * @param arrows messages, in the order they were sent
 * @param marks in order of time
 * @param silences stretches between them in which nothing is drawn
 * @param leftOut what belongs to it and had no room, a sentence each
 */
public record SpaceTime(
        String title,
        List<String> lanes,
        List<Arrow> arrows,
        List<Mark> marks,
        List<Silence> silences,
        List<String> leftOut) {
    public SpaceTime {
        lanes = List.copyOf(lanes);
        arrows = List.copyOf(arrows);
        marks = List.copyOf(marks);
        silences = List.copyOf(silences);
        leftOut = List.copyOf(leftOut);
    }

    /** A lane of {@link Mark}s that concern all. */
    public static final String EVERYWHERE = "";

    /**
     * A message.
     *
     * @param number of the message, which others name as their cause
     * @param way from lane to lane
     * @param label for people, short
     * @param text its content on one line
     * @param cause what led to it
     * @param alike how many messages it stands for; 1 for itself alone
     */
    public record Arrow(int number, Way way, String label, String text, Cause cause, int alike) {}

    /**
     * From lane to lane.
     *
     * @param arrivesAtNanos of no meaning for what was lost
     * @param lostBy what the network lost it by; empty for what arrives
     */
    public record Way(
            String from, String to, long sentAtNanos, long arrivesAtNanos, String lostBy) {
        public boolean isLost() {
            return !lostBy.isEmpty();
        }

        /** That it was lost, and by what rule; a link that loses packets on its own has none. */
        public String loss() {
            return lostBy.equals("lost") ? lostBy : "lost by " + lostBy;
        }
    }

    /**
     * What led to a message.
     *
     * @param arrow number of the message that did; 0 when it is not in the picture
     * @param words what did instead, or beside it: {@code timer of liveness}, {@code after a sync};
     *     never empty without an arrow
     */
    public record Cause(int arrow, String words) {
        static final String AFTER_SYNC = "after a sync";

        /** Whether something got durable before the message was sent. */
        public boolean isAfterSync() {
            return words.equals(AFTER_SYNC);
        }
    }

    /** Something that happens in a lane, or {@link #EVERYWHERE}. */
    public record Mark(long atNanos, String lane, Kind kind, String label, String text) {}

    /** Sorts of marks. */
    public enum Kind {
        /** Something was done to the cluster, or is over. */
        STEP,
        /** State has changed. */
        CHANGE,
        /** A client begins an operation, or has its answer. */
        OPERATION,
        /** What the picture is about: something does not hold. */
        VIOLATION
    }

    /**
     * A stretch in which nothing is drawn.
     *
     * @param words what was waited for, and how many other messages there were
     */
    public record Silence(long fromNanos, long untilNanos, String words) {}
}
