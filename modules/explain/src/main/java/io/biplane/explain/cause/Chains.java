package io.biplane.explain.cause;

import io.biplane.testbed.detail.Cause;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** Puts together the causes of the parts of one wait. */
final class Chains {
    private Chains() {}

    /**
     * A step of the timeline is not why somebody waited before it began: the causes of the wait's
     * beginning, if they lead to another, and then the chain.
     *
     * @param from when the wait began
     * @param until the causes of the wait up to an instant
     */
    static List<Cause> fromTheStart(List<Cause> chain, long from, LongFunction<List<Cause>> until) {
        OptionalLong first = steps(chain).mapToLong(Cause::atNanos).min();
        if (first.isEmpty() || first.getAsLong() - from < Reasons.TOLD_NANOS_MIN) {
            return chain;
        }
        List<Cause> earlier = until.apply(from + Reasons.TOLD_NANOS_MIN - 1);
        return addsStep(earlier, chain) ? inTurn(earlier, chain) : chain;
    }

    /** Whether {@code other} leads to a step of the timeline that {@code chain} does not name. */
    static boolean addsStep(List<Cause> other, List<Cause> chain) {
        return steps(other).anyMatch(step -> !chain.contains(step));
    }

    /** One chain and then the other, each cause once. */
    static List<Cause> inTurn(List<Cause> earlier, List<Cause> later) {
        return Stream.concat(earlier.stream(), later.stream()).distinct().toList();
    }

    private static Stream<Cause> steps(List<Cause> chain) {
        return chain.stream().filter(cause -> cause.kind() == Cause.Kind.STEP);
    }
}
