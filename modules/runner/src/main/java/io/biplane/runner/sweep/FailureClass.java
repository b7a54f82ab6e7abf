package io.biplane.runner.sweep;

import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.ScenarioEngine.RunCrashed;
import io.biplane.runner.api.StepOutcome;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.runner.api.WorkloadFailed;
import io.biplane.scenario.expect.Bound;
import io.biplane.scenario.expect.LoadMetric;
import io.biplane.scenario.expect.Metric;
import io.biplane.testbed.result.Outcome;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What kind of failure a run met: the same for all runs in which the same thing broke, whatever
 * their seeds made of names, numbers and times. Ordered by how bad it is, then by its text.
 *
 * @param name of what was broken: {@code DurableStaysDurable}, {@code linearizable(kv)},
 *     {@code kv.p99 < 400ms during drain}; the exception and where it was thrown, when code failed;
 *     empty for an invariant that has no name but its sentence
 * @param witness what was seen, with {@code #} where values stood; empty when the name says it all
 */
public record FailureClass(Kind kind, String name, String witness)
        implements Comparable<FailureClass> {
    /** What it was that noticed; the worst first. */
    public enum Kind {
        /** An invariant that ends the run. */
        INVARIANT,
        /** Code that threw. */
        EXCEPTION,
        /** What the scenario promises under {@code always}. */
        CHECK,
        /** What a step of the timeline demands. */
        STEP,
        /** A bound on a measure. */
        THRESHOLD,
        /** Something that had to happen, and did not, or not often enough. */
        ABSENCE;

        /** Whether it is of something that has to hold of any run, whatever its faults. */
        public boolean isOfSafety() {
            return compareTo(CHECK) <= 0;
        }

        /** Whether a run is over when it is noticed. */
        public boolean endsRun() {
            return this == INVARIANT || this == EXCEPTION;
        }
    }

    private static final Comparator<FailureClass> WORST_FIRST = Comparator.comparing(
                    FailureClass::kind)
            // What a quiet window lacks may follow from a step that was refused.
            .thenComparing(failure -> CheckResult.isOfQuiet(failure.name()))
            .thenComparing(FailureClass::name)
            .thenComparing(FailureClass::witness);

    /** {@code DurableStaysDurable: r1 comes back …}: the invariants of Raft say their names. */
    private static final Pattern NAMED = Pattern.compile("([A-Z]\\w+): (.*)", Pattern.DOTALL);

    /** Quoted text and innermost brackets, with a type's name before them. */
    private static final Pattern ENCLOSED = Pattern.compile(
            "'[^']*'|\"[^\"]*\"|(?<!\\w)\\w*+(?:\\([^()\\[\\]{}]*\\)|\\[[^()\\[\\]{}]*]|\\{[^()\\[\\]{}]*})");

    /** {@code n3}, {@code r17}: the letters say what it is. */
    private static final Pattern NUMBERED = Pattern.compile("([a-z]{1,2})[0-9]+");

    /**
     * A value in a sentence: it holds a digit, or is a name, with a capital or with a dot between
     * its parts, or is not there.
     */
    private static final Pattern VALUE =
            Pattern.compile("(?s).*[0-9#].*|[A-Z].*|.*\\w\\.\\w.*|null");

    /** What is no value where a sentence begins with it: any word, and Adya's {@code G1a}. */
    private static final Pattern OPENING = Pattern.compile("\\D*|G[0-2][a-c]?");

    /** Values in a row; how many there are is chance, too. */
    private static final Pattern SEVERAL = Pattern.compile("(?<!\\S)([a-z]{0,2}#)(?:,? \\1)++");

    /** The class of a run that the simulator did not finish. */
    static FailureClass of(RunCrashed crash) {
        return crash.kind() == CheckResult.Kind.INVARIANT
                ? ofInvariant(crash.getMessage())
                : ofException(crash.origin());
    }

    /** The class of code that threw. */
    public static FailureClass ofException(Throwable failure) {
        if (failure instanceof OutOfMemoryError) {
            // Who asked for memory last is chance.
            return new FailureClass(
                    Kind.EXCEPTION,
                    OutOfMemoryError.class.getSimpleName(),
                    "give Java a larger -Xmx, or make fewer runs at a time");
        }
        String name = failure instanceof WorkloadFailed own ? own.kind() : thrown(failure);
        return new FailureClass(Kind.EXCEPTION, name, "");
    }

    /** The class of a broken invariant, by what was said of it. */
    public static FailureClass ofInvariant(String message) {
        Matcher named = NAMED.matcher(message);
        return named.matches()
                ? new FailureClass(Kind.INVARIANT, named.group(1), shape(named.group(2)))
                : new FailureClass(Kind.INVARIANT, "", shape(message));
    }

    /** The classes of what a variant broke, in no order. */
    static Stream<FailureClass> of(List<CheckResult> checks, List<ThresholdResult> thresholds) {
        return Stream.concat(
                checks.stream()
                        .filter(check -> check.outcome() == Outcome.BROKEN)
                        .map(FailureClass::of),
                thresholds.stream()
                        .filter(threshold -> threshold.outcome() == Outcome.BROKEN)
                        .map(FailureClass::of));
    }

    /**
     * Any step or wait breaks a bound of its duration or of errors in this way, if the horizon is
     * near enough.
     */
    private static boolean isOnlyCutOff(ThresholdResult result) {
        return result.measured().endsWith(ThresholdResult.RUN_ENDED_FIRST)
                || result.threshold().metric() instanceof Metric.StepDuration
                        && result.threshold().bound() instanceof Bound.Absolute bound
                        && result.value().stream()
                                .anyMatch(nanos -> bound.comparison().holds(nanos, bound.limit()));
    }

    /**
     * A cluster is to be available; of all else a least value is a wish to see something. So is a
     * greatest value of what is served: that asks for an outage.
     */
    public static boolean isTooLittle(ThresholdResult result) {
        Bound bound = result.threshold().bound();
        double limit = bound.limit();
        if (bound.comparison() == Bound.Comparison.LESS
                || bound.comparison() == Bound.Comparison.AT_MOST) {
            return isOf(result, LoadMetric.AVAILABILITY)
                    || isOf(result, LoadMetric.THROUGHPUT)
                    || isOf(result, LoadMetric.OPERATIONS);
        }
        return !isOf(result, LoadMetric.AVAILABILITY) && result.value().orElse(limit) < limit;
    }

    private static boolean isOf(ThresholdResult result, LoadMetric metric) {
        return result.threshold().metric() instanceof Metric.OfLoad ofLoad
                && ofLoad.metric() == metric;
    }

    /** The class of a bound that is broken. */
    public static FailureClass of(ThresholdResult threshold) {
        return new FailureClass(
                isTooLittle(threshold) ? Kind.ABSENCE : Kind.THRESHOLD,
                threshold.threshold().text(),
                isOnlyCutOff(threshold) ? "the run ended first" : "");
    }

    /** The class of a check that is broken. */
    public static FailureClass of(CheckResult check) {
        return switch (check.kind()) {
            case ALWAYS ->
                new FailureClass(
                        check.signature().equals(CheckResult.NOT_BROKEN)
                                ? Kind.ABSENCE
                                : Kind.CHECK,
                        check.name(),
                        witness(check.signature()));
            // All firings of a step that repeats are one step.
            case STEP ->
                new FailureClass(
                        check.signature().startsWith(StepOutcome.Ending.NEVER_FIRED.words())
                                ? Kind.ABSENCE
                                : Kind.STEP,
                        check.name().replaceAll("#[0-9]+", ""),
                        witness(check.signature()));
            case INVARIANT -> ofInvariant(check.signature());
            case EXCEPTION, CRASH -> new FailureClass(Kind.EXCEPTION, check.signature(), "");
            case SOMETIMES -> new FailureClass(Kind.ABSENCE, check.name(), "");
        };
    }

    /** Whether a check is broken in this way. */
    public boolean includes(CheckResult check) {
        return check.outcome() == Outcome.BROKEN && equals(of(check));
    }

    /** What begins with a count says how often something was seen, and not what. */
    private static String witness(String signature) {
        return signature.isEmpty() || Character.isDigit(signature.charAt(0))
                ? ""
                : shape(signature);
    }

    /** {@code NullPointerException in Replica.step}: where the project's own code was. */
    private static String thrown(Throwable failure) {
        String type = failure.getClass().getSimpleName();
        return Arrays.stream(failure.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith("io.biplane."))
                .findFirst()
                .map(frame -> type + " in "
                        + frame.getClassName().substring(frame.getClassName().lastIndexOf('.') + 1)
                        + "." + frame.getMethodName())
                .orElse(type);
    }

    /** A sentence with {@code #} in place of its values. */
    private static String shape(String sentence) {
        String text = sentence;
        for (String before = ""; !text.equals(before); ) {
            before = text;
            text = ENCLOSED.matcher(text).replaceAll("#");
        }
        StringBuilder shape = new StringBuilder();
        for (String word : text.strip().split("\\s+")) {
            String mark = word.replaceAll(".*?([,:;]*)$", "$1");
            String bare = word.substring(0, word.length() - mark.length());
            Matcher numbered = NUMBERED.matcher(bare);
            boolean isValue = VALUE.matcher(bare).matches()
                    && !(shape.isEmpty() && OPENING.matcher(bare).matches());
            shape.append(shape.isEmpty() ? "" : " ")
                    .append(numbered.matches() ? numbered.group(1) + "#" : isValue ? "#" : bare)
                    .append(mark);
        }
        return SEVERAL.matcher(shape).replaceAll("$1");
    }

    @Override
    public int compareTo(FailureClass other) {
        return WORST_FIRST.compare(this, other);
    }

    /**
     * A class's text with words in place of {@code #}, for where no run's own message is at hand.
     */
    public static String inWords(String template) {
        return template.replaceAll("\\bn#", "a node")
                .replaceAll("\\br#", "a range")
                .replaceAll("(?<!\\S)[a-z]{0,2}#", "…");
    }

    /** One line for people: {@code linearizable(kv)}, {@code set_up: boot: …}. */
    @Override
    public String toString() {
        return name + (name.isEmpty() || witness.isEmpty() ? "" : ": ") + witness;
    }
}
