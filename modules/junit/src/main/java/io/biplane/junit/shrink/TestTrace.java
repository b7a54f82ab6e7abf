package io.biplane.junit.shrink;

import io.biplane.runner.driven.DrivenRun;
import io.biplane.scenario.timeline.FaultBudget;
import io.biplane.scenario.timeline.TimelineStep;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a test did to its run, and whether it looked at what clients got. Made for each run; for the
 * thread that leads it.
 */
public final class TestTrace {
    /** What it takes until a step that can begin at once has begun. */
    public static final long STEP_NANOS = 1_000L;

    private static final String FAULT = "fault-";
    private static final String RANDOM = "random-";

    private final Part part;
    private final long untilNanos;
    private final Set<String> written;
    private final List<TimelineStep> begun = new ArrayList<>();
    /** Ids of the steps that the test began so far, with those left out. */
    private final List<String> steps = new ArrayList<>();
    /** Of others that end them. */
    private final List<String> ends = new ArrayList<>();

    private final Set<String> givenUp = new TreeSet<>();
    private final Set<String> remarks = new TreeSet<>();

    private SqlRecord sql = SqlRecord.NONE;
    private boolean isReported;
    private boolean isAboutClients;
    private boolean isCutShort;
    private boolean standsForLoad;

    /**
     * Of one run.
     *
     * @param part what takes place
     * @param written the file's steps, also those that a swarm or the part leaves out
     * @param limitNanos beyond which the test lets no time pass, whatever the part says
     */
    public TestTrace(Part part, List<TimelineStep> written, long limitNanos) {
        this.untilNanos = Math.min(limitNanos, part.untilNanos().orElse(Long.MAX_VALUE));
        this.written = written.stream()
                .flatMap(step -> Stream.of(step.id(), step.group()))
                .collect(Collectors.toCollection(TreeSet::new));
        this.part = part;
    }

    /** Whether the file has a step of that name, be it left out of this run. */
    public boolean isWritten(String name) {
        return written.contains(name);
    }

    /** When the test is cut short, since the run's zero. */
    public long untilNanos() {
        return untilNanos;
    }

    /** What to throw at a test that goes beyond that. */
    public RunIsOver cutShort() {
        isCutShort = true;
        return new RunIsOver();
    }

    /** Whether the test has gone beyond it. */
    public boolean isCutShort() {
        return isCutShort;
    }

    /** Whether a step of a test may have that id. */
    static boolean isOfTest(String id) {
        return id.matches(FAULT + "[1-9][0-9]*") || isRandom(id);
    }

    /** The id of a fault of {@code Chaos.random()}, by its place in the seed's plan. */
    public static String randomStep(int number) {
        return RANDOM + number;
    }

    /** Whether the seed chose the step of that id, so that it need not take effect. */
    public static boolean isRandom(String id) {
        return id.matches(RANDOM + "[1-9][0-9]*");
    }

    /**
     * The id of the next step: {@code fault-1} and so on, unless a step of the file is called so.
     */
    public String nextStep() {
        return next(FAULT, steps);
    }

    /**
     * The id of the next step that ends others. It always takes place, and has a number of its own:
     * how many there are depends on what is left out.
     */
    public String nextEnd() {
        return next("end-", ends);
    }

    /** The ids of those so far. */
    public List<String> ends() {
        return List.copyOf(ends);
    }

    private String next(String prefix, List<String> given) {
        int number = given.size();
        String id;
        do {
            id = prefix + ++number;
        } while (given.contains(id) || written.contains(id));
        given.add(id);
        return id;
    }

    /** The time that has passed for the test's steps to begin. */
    public long nanosOfSteps() {
        return (steps.size() + ends.size()) * STEP_NANOS;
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
                        read.mayNotFinish(),
                        read.position()))
                .orElse(read);
        begun.add(step);
        return step;
    }

    /** A heal of all gives up the test's faults that have not begun in the run. */
    public void healsAll(DrivenRun run) {
        begun.stream()
                .filter(step ->
                        step.verb().facts().fault() && run.window(step.id()).isEmpty())
                .forEach(step -> givenUp.add(step.id()));
    }

    /** Whether a fault, by its id, waited until all was healed. */
    public boolean isGivenUp(String id) {
        return givenUp.contains(id);
    }

    /** In the order they began. */
    public List<TimelineStep> begun() {
        return List.copyOf(begun);
    }

    /**
     * Whether the scenario's budget has let one of the test's faults begin so far; empty without a
     * budget, or without a fault.
     */
    public Optional<Boolean> hasBudgetLetOneBegin(DrivenRun run) {
        if (run.scenario().budget().equals(FaultBudget.NONE)) {
            return Optional.empty();
        }
        return begun.stream()
                .filter(step -> step.verb().facts().fault())
                .map(step -> run.window(step.id())
                        .filter(window -> !window.machines().isEmpty())
                        .isPresent())
                .reduce(Boolean::logicalOr);
    }

    /** The test reads what clients got: without their operations it would be another test. */
    public void looksAtClients() {
        isAboutClients = true;
    }

    public boolean isAboutClients() {
        return isAboutClients;
    }

    /** A statement of the test got the answer that it was sent for, and there is no load. */
    public void noteAnswerWithoutLoad() {
        standsForLoad = true;
    }

    /** Whether the test's own statements stand for the load that its scenario lacks. */
    public boolean standsForLoad() {
        return standsForLoad;
    }

    /** Notes what explains an answer that the test was given, for the case that it fails. */
    public void remark(String line) {
        remarks.add(line);
    }

    /** Notes that the run has a folder, before the test begins. */
    public void beReported() {
        isReported = true;
    }

    /** Whether the run has a folder, for which all statements are kept. */
    public boolean isReported() {
        return isReported;
    }

    /** Keeps what an application's connections did. */
    public void noteSql(SqlRecord record) {
        sql = record;
    }

    public SqlRecord sql() {
        return sql;
    }

    /** Each once, with a line break before it. */
    public String remarks() {
        return remarks.stream().map(line -> "\n" + line).collect(Collectors.joining());
    }
}
