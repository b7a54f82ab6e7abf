package io.biplane.junit.shrink;

import io.biplane.scenario.timeline.TimelineStep;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What a test did to its run, and whether it looked at what clients got. Made for each run; for the
 * thread that leads it.
 */
public final class TestTrace {
    /** What it takes until a step that can begin at once has begun. */
    public static final long STEP_NANOS = 1_000L;

    private final Part part;
    private final List<TimelineStep> begun = new ArrayList<>();
    /** Steps that the test began so far, with those left out: the next has the next number. */
    private int stepCount;
    /** Of others that end them. */
    private int endCount;

    private boolean isAboutClients;

    /** @param part what takes place */
    public TestTrace(Part part) {
        this.part = part;
    }

    public Part part() {
        return part;
    }

    /** The id of the next step: {@code fault-1} and so on. */
    public String nextStep() {
        stepCount++;
        return "fault-" + stepCount;
    }

    /**
     * The id of the next step that ends others. It always takes place, and has a number of its own:
     * how many there are depends on what is left out.
     */
    public String nextEnd() {
        endCount++;
        return endId(endCount);
    }

    /** The ids of those so far. */
    public List<String> ends() {
        return IntStream.rangeClosed(1, endCount).mapToObj(TestTrace::endId).toList();
    }

    private static String endId(int number) {
        return "end-" + number;
    }

    /** The time that has passed for the test's steps to begin. */
    public long nanosOfSteps() {
        return (stepCount + endCount) * STEP_NANOS;
    }

    /** The step as it is to be read; empty when it is left out. */
    public Optional<String> typed(String id, String step) {
        return part.step(id).map(kept -> kept.at(step));
    }

    /** The step as it is to be begun. */
    public TimelineStep begins(TimelineStep read) {
        TimelineStep step = part.step(read.id())
                .filter(kept -> kept.forNanos().isPresent())
                .map(kept -> new TimelineStep(
                        read.id(),
                        read.group(),
                        read.trigger(),
                        read.verb(),
                        kept.forNanos(),
                        read.position()))
                .orElse(read);
        begun.add(step);
        return step;
    }

    /** In the order they began. */
    public List<TimelineStep> begun() {
        return List.copyOf(begun);
    }

    /** The test reads what clients got: without their operations it would be another test. */
    public void looksAtClients() {
        isAboutClients = true;
    }

    public boolean isAboutClients() {
        return isAboutClients;
    }
}
