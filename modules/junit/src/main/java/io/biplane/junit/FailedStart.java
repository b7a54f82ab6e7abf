package io.biplane.junit;

import io.biplane.junit.instance.ApplicationDidNotStart;
import io.biplane.junit.shrink.Part;
import io.biplane.sql.parse.Secrets;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.AssertionFailedError;

import java.util.Optional;

/**
 * Fails all chaos tests of a class whose application does not start in a cluster without faults.
 * Other seeds would only repeat that, and a start is most of a seed's cost.
 */
@NullMarked
final class FailedStart {
    private static final Namespace NAMESPACE = Namespace.create(FailedStart.class);

    private FailedStart() {}

    /** Throws if an earlier test of the class has met it. */
    static void refuseKnown(ExtensionContext test) {
        if (store(test).get(key(test)) instanceof AssertionFailedError known) {
            throw new AssertionFailedError(known.getMessage(), known.getCause());
        }
    }

    /** Throws if a search's first run has met it. */
    static void refuse(TestPlan plan, Trial.Run first, ExtensionContext test) {
        TrialResult result = first.result();
        Optional<Throwable> cause = result.cause()
                .filter(thrown -> thrown instanceof ApplicationDidNotStart
                        // JUnit wraps it if the test's constructor asks for a bean.
                        || thrown.getCause() instanceof ApplicationDidNotStart);
        if (cause.isPresent() && !plan.scenario().hasStory() && plan.knownBug().isEmpty()) {
            AssertionFailedError failure = new AssertionFailedError(
                    FailureText.replay(plan.test(), result.seed(), Part.WHOLE) + "\n"
                            + Secrets.redactText(result.detail()) + first.connections() + "\n",
                    cause.get());
            store(test).put(key(test), failure);
            throw failure;
        }
    }

    /** The class's: the parent of an invocation is its test. */
    private static Store store(ExtensionContext test) {
        return test.getParent()
                .flatMap(ExtensionContext::getParent)
                .orElseThrow()
                .getStore(NAMESPACE);
    }

    /** A test with a scenario of its own may have the set-up that the others lack. */
    private static Object key(ExtensionContext test) {
        return AnnotationSupport.isAnnotated(test.getTestMethod(), Scenario.class)
                ? test.getRequiredTestMethod()
                : test.getRequiredTestClass();
    }
}
