package io.biplane.testbed.measure;

import io.biplane.testbed.detail.RawSample;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the stretches in which clients waited or were refused, and none got what it asked for. One
 * lies between two successful answers. It begins as soon as an operation is due that has to wait or
 * fails, and ends with the answer, or with the last failure when nothing was due for a while after
 * it: what nobody asked for is not missing.
 *
 * <p>Takes operations in the reverse order of their ends, so that one pass will do.
 */
public final class Silences {
    /** Our choice: what is shorter is no outage, and a curve shows what there is. */
    public static final long OUTAGE_NANOS_MIN = 1_000_000_000L;

    /** So many failed operations in a row are not the bad luck of a few clients. Our choice. */
    public static final int FAILURES_MIN = 5;

    private final long fromNanos;
    private final Deque<Silence> found = new ArrayDeque<>();
    /** What ended at one instant, the last one that was given. */
    private Ends group = new Ends(Long.MAX_VALUE);
    /** What failed between the answer that is looked for and {@link #later}. */
    private Ends failures = new Ends(Long.MIN_VALUE);
    /** What ended with the answer after the stretch that is looked at, or later. */
    private Ends later;

    /**
     * Looks at a part of a run.
     *
     * @param untilNanos excluded; what has not ended by then counts as waiting until then
     */
    Silences(long fromNanos, long untilNanos) {
        this.fromNanos = fromNanos;
        later = new Ends(untilNanos);
    }

    /**
     * Operations that ended at about the same time.
     *
     * @param atNanos the first of these ends, or for failures the last
     * @param sinceNanos the first due
     */
    private record Ends(long atNanos, long sinceNanos, boolean hasAnswer) {
        Ends(long atNanos) {
            this(atNanos, Long.MAX_VALUE, false);
        }

        Ends with(long dueAt, boolean isAnswer) {
            return new Ends(atNanos, Math.min(sinceNanos, dueAt), hasAnswer || isAnswer);
        }
    }

    /**
     * A stretch without a successful answer.
     *
     * @param ranges on which there was none; empty for the whole load
     */
    public record Silence(long fromNanos, long untilNanos, List<String> ranges) {
        public Silence {
            ranges = List.copyOf(ranges);
        }

        /** One of a whole load. */
        public Silence(long fromNanos, long untilNanos) {
            this(fromNanos, untilNanos, List.of());
        }

        /** Its length. */
        public long nanos() {
            return untilNanos - fromNanos;
        }

        /** Whether it is long enough to be told as one. */
        public boolean isOutage() {
            return nanos() >= OUTAGE_NANOS_MIN;
        }

        /** How much of it lies in another stretch. */
        public long nanosIn(Samples.Window window) {
            return Math.max(
                    0,
                    Math.min(untilNanos, window.untilNanos())
                            - Math.max(fromNanos, window.fromNanos()));
        }
    }

    /** The {@linkplain RangeSilences#outages outages} of the operations given. */
    public static List<Silence> outages(List<RawSample> operations, long endNanos) {
        return RangeSilences.outages(
                of(operations, endNanos), (one, longer) -> hasAnswered(one, longer, operations));
    }

    /**
     * Whether the range of a silence served an operation well within a longer silence of others.
     */
    private static boolean hasAnswered(Silence one, Silence longer, List<RawSample> operations) {
        return operations.stream()
                .anyMatch(sample -> sample.doneAtNanos() > longer.fromNanos() + OUTAGE_NANOS_MIN
                        && sample.doneAtNanos() < longer.untilNanos() - OUTAGE_NANOS_MIN
                        && sample.ranges().served().containsAll(one.ranges()));
    }

    /** All stretches of the operations given and of their ranges, however short, over a run. */
    public static List<Silence> of(List<RawSample> operations, long endNanos) {
        Silences silences = new Silences(0, endNanos);
        RangeSilences ofRanges = new RangeSilences(0, endNanos);
        operations.stream()
                .sorted(Comparator.comparingLong(RawSample::doneAtNanos).reversed())
                .forEach(sample -> {
                    boolean isAnswer = sample.ending() == RawSample.Ending.OK;
                    silences.operation(sample.dueAtNanos(), sample.doneAtNanos(), isAnswer);
                    ofRanges.operation(sample.ranges(), sample.doneAtNanos(), isAnswer);
                });
        return Stream.concat(silences.found().stream(), ofRanges.found().stream())
                .toList();
    }

    /** Takes an operation that ended when the last one given did, or earlier. */
    void operation(long dueAt, long doneAt, boolean isAnswer) {
        if (doneAt >= later.atNanos()) {
            later = later.with(dueAt, isAnswer);
        } else if (doneAt >= fromNanos) {
            if (doneAt != group.atNanos()) {
                take(group);
                group = new Ends(doneAt);
            }
            group = group.with(dueAt, isAnswer);
        }
    }

    /** What was found, in order of time; nothing can be given afterwards. */
    List<Silence> found() {
        take(group);
        close(fromNanos);
        return List.copyOf(found);
    }

    private void take(Ends ended) {
        if (ended.hasAnswer()) {
            close(ended.atNanos());
            long since = Math.min(
                    ended.sinceNanos(), Math.min(failures.sinceNanos(), later.sinceNanos()));
            later = new Ends(ended.atNanos(), since, true);
            failures = new Ends(Long.MIN_VALUE);
        } else if (ended.sinceNanos() < Long.MAX_VALUE) {
            failures = new Ends(Math.max(failures.atNanos(), ended.atNanos()))
                    .with(Math.min(failures.sinceNanos(), ended.sinceNanos()), false);
        }
    }

    /** What lies between an answer and the next one. */
    private void close(long lastAnswer) {
        boolean isOne = later.sinceNanos() <= failures.atNanos();
        long since =
                isOne ? Math.min(later.sinceNanos(), failures.sinceNanos()) : later.sinceNanos();
        add(Math.max(lastAnswer, since), later.atNanos());
        if (!isOne) {
            add(Math.max(lastAnswer, failures.sinceNanos()), failures.atNanos());
        }
    }

    private void add(long from, long until) {
        if (from < until) {
            found.addFirst(new Silence(from, until));
        }
    }
}
