package io.biplane.runner.api;

import io.biplane.scenario.source.SourcePosition;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.testbed.result.Outcome;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Outcome of a check ({@code always}), a coverage ({@code sometimes}) or a step's own demand
 * ({@code expect_error}, {@code rows}).
 *
 * @param name as written: {@code linearizable(kv)}, {@code sometimes session_moved}
 * @param kind what sort of check
 * @param detail what was seen: {@code 12 403 ops}, {@code 1 anomaly}
 * @param atNanos of the first violation
 * @param pointer to the last operation that shows it, in the run's files:
 *     {@code history.jsonl:8812}
 * @param signature what tells this kind of violation from others, once its values are left out
 * @param position where the scenario asks for it
 * @param witnesses events of the operations that show the violation, as ascending indexes into the
 *     variant's history
 */
public record CheckResult(
        String name,
        Kind kind,
        Outcome outcome,
        String detail,
        OptionalLong atNanos,
        Optional<String> pointer,
        String signature,
        SourcePosition position,
        List<Integer> witnesses) {

    /** The signature of a check with {@code not} that holds. */
    public static final String NOT_BROKEN = "passed, but was expected to fail";

    /** The signature of a checker of one's own that has come to no finding. */
    public static final String CHECKER_FAILED = "the checker itself has failed";

    /** Name of the check that a cluster can be set up as it is written. */
    public static final String SET_UP = "set_up";

    /** Name of the check that no range is lost for good. A run has it only if it fails. */
    public static final String NO_LOST_RANGES = "no_lost_ranges";

    private static final String FINISHED = "finished(";
    private static final String STRICT = "strict ";
    private static final String QUIET = "quiet from ";
    private static final String ACKNOWLEDGED = "acknowledged(";
    private static final String STATEMENTS = "statements(";

    public CheckResult {
        witnesses = List.copyOf(witnesses);
    }

    /** A result without witnesses. */
    public CheckResult(
            String name,
            Kind kind,
            Outcome outcome,
            String detail,
            OptionalLong atNanos,
            Optional<String> pointer,
            String signature,
            SourcePosition position) {
        this(name, kind, outcome, detail, atNanos, pointer, signature, position, List.of());
    }

    /** Name of the check that no statement of a load is refused for what it says. */
    public static String nameOfStatements(String load) {
        return STATEMENTS + load + ")";
    }

    /** Whether it is broken by what the user has written, and says nothing of what is simulated. */
    public boolean isMistake() {
        return outcome == Outcome.BROKEN
                && (name.equals(SET_UP)
                        || name.startsWith(STATEMENTS)
                        || signature.equals(CHECKER_FAILED));
    }

    /**
     * {@code step ID}, if it is of the demand of one of some steps, or of a firing of that. A step
     * without one has a check only when it goes wrong.
     */
    public Optional<String> demandAmong(List<TimelineStep> steps) {
        return steps.stream()
                .filter(step -> kind == Kind.STEP && step.hasDemand())
                .map(step -> "step " + step.group())
                .filter(whole -> name.equals(whole) || name.startsWith(whole + "#"))
                .findFirst();
    }

    /** Name of the check that an operator's step has finished. */
    public static String nameOfFinished(String step) {
        return FINISHED + step + ")";
    }

    /** Whether it says that the run ended before an operator's step did. */
    public boolean isOfUnfinishedStep() {
        return kind == Kind.STEP && name.startsWith(FINISHED);
    }

    /** Name of the check that a step has happened as written. */
    public static String nameOfStrict(String step) {
        return STRICT + step;
    }

    /**
     * Whether a check, or a class of failures, of this name is about a step as a whole. How that
     * went is known at the run's end, and told with the step's beginning.
     */
    public static boolean isOfStrict(String name) {
        return name.startsWith(STRICT);
    }

    /** The name of the check of a quiet window, by its beginning as it is written. */
    public static String quiet(String from) {
        return QUIET + from;
    }

    /** Whether a check, or a class of failures, of this name is about a quiet window. */
    public static boolean isOfQuiet(String name) {
        return name.startsWith(QUIET);
    }

    /** The name of the check that a load had an operation acknowledged. */
    public static String acknowledged(String load) {
        return ACKNOWLEDGED + load + ")";
    }

    /**
     * Whether a check, or a class of failures, of this name says that a load had none. Unlike what
     * has to hold of any run, that comes of a fault that is too long, of an early end, and of too
     * few operations.
     */
    public static boolean isOfUnansweredLoad(String name) {
        return name.startsWith(ACKNOWLEDGED);
    }

    /** Sorts of checks. */
    public enum Kind {
        ALWAYS,
        SOMETIMES,
        STEP,
        /** What has to hold in any run, and has stopped this one. */
        INVARIANT,
        /** A workload of the user's has thrown, which has stopped the run. */
        EXCEPTION,
        /** The simulator's own code has. */
        CRASH;

        /** Whether the run was over when it was noticed. */
        public boolean endsRun() {
            return this == INVARIANT || this == EXCEPTION || this == CRASH;
        }
    }
}
