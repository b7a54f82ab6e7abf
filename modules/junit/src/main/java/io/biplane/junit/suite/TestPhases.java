package io.biplane.junit.suite;

import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.util.Optional;

/** Marks where an ordinary test's method begins and ends, so that its fixtures are not struck. */
public final class TestPhases implements BeforeTestExecutionCallback, AfterTestExecutionCallback {
    @Override
    public void beforeTestExecution(ExtensionContext test) {
        classRun(test).ifPresent(ClassRun::methodBegins);
    }

    @Override
    public void afterTestExecution(ExtensionContext test) {
        classRun(test).ifPresent(run -> run.methodEnded(test));
    }

    /** A {@code @BiplaneTest} has a cluster of its own. */
    private static Optional<ClassRun> classRun(ExtensionContext test) {
        return Suite.current()
                .filter(_ -> !test.getTags().contains("biplane"))
                .map(suite -> suite.classRun);
    }
}
