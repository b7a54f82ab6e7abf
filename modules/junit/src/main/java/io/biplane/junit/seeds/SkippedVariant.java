package io.biplane.junit.seeds;

import io.biplane.junit.instance.OwnLifecycle;

import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.opentest4j.TestAbortedException;

import java.util.List;

/**
 * A variant in which an assumption of the test does not hold. If that is so with each seed, it is
 * an invocation of its own, which runs nothing and is skipped.
 *
 * @param label of the variant
 * @param seed the lowest that skips it
 * @param why place and words of the assumption with that seed
 * @param times how many seeds skip it
 */
public record SkippedVariant(String label, long seed, String why, int times)
        implements TestTemplateInvocationContext {
    /** With other seeds that skip the same, in whatever order they have run. */
    public SkippedVariant and(SkippedVariant other) {
        SkippedVariant first = seed <= other.seed ? this : other;
        return new SkippedVariant(label, first.seed, first.why, times + other.times);
    }

    @Override
    public String getDisplayName(int invocationIndex) {
        return "variant " + label;
    }

    @Override
    public List<Extension> getAdditionalExtensions() {
        return List.of(new OwnLifecycle(context -> {
            throw new TestAbortedException("each seed skips " + label + ", seed " + seed + why
                    + "\nThat variant is untested: make the assumption true there, or remove the"
                    + " value from the comparison");
        }));
    }
}
