package io.biplane.junit.suite;

import io.biplane.junit.start.GlobalExtensions;

import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.LauncherDiscoveryListener;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

import java.util.Optional;

/** Follows the build's launch of JUnit. JUnit creates one instance for each of its three roles. */
public final class SuiteListener
        implements LauncherDiscoveryListener, PostDiscoveryFilter, TestExecutionListener {
    /** Whether the discovery on this thread has the property, which a filter cannot read. */
    private static final ThreadLocal<Boolean> IS_ON = ThreadLocal.withInitial(() -> false);

    private @Nullable Suite suite;
    private @Nullable TestPlan plan;

    @Override
    public void launcherDiscoveryStarted(LauncherDiscoveryRequest request) {
        IS_ON.set(SuiteSettings.isOn(request.getConfigurationParameters()));
        if (IS_ON.get()
                && Suite.open(() -> SuiteSettings.of(request.getConfigurationParameters()))
                        .settings
                        .rules()
                        .isPresent()) {
            GlobalExtensions.add(TestPhases.class, request.getConfigurationParameters());
        }
    }

    /**
     * Adds the result as Jupiter's last class. An engine of its own could not choose to run last.
     */
    @Override
    public FilterResult apply(TestDescriptor descriptor) {
        if (IS_ON.get() && isJupiter(descriptor.getUniqueId())) {
            SuiteResult.addTo(descriptor);
        }
        return FilterResult.included(null);
    }

    private static boolean isJupiter(UniqueId id) {
        return id.getLastSegment().getType().equals("engine")
                && id.getLastSegment().getValue().equals("junit-jupiter");
    }

    @Override
    public void testPlanExecutionStarted(TestPlan started) {
        plan = started;
        suite = Suite.current()
                .filter(_ -> SuiteSettings.isOn(started.getConfigurationParameters()))
                .orElse(null);
        if (suite != null) {
            suite.isRunning = true;
            // It boots while the first application starts.
            suite.cluster();
            SuiteResult.of(suite).planStarted(started);
        }
    }

    @Override
    public void testPlanExecutionFinished(TestPlan finished) {
        if (suite != null) {
            suite.isRunning = false;
        }
    }

    private static boolean isTopClass(TestIdentifier test) {
        return test.getParentIdObject().filter(SuiteListener::isJupiter).isPresent()
                && !SuiteResult.is(test);
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (suite == null || plan == null) {
            return;
        }
        if (isTopClass(test)) {
            SuiteResult result = SuiteResult.of(suite);
            result.runningClasses.incrementAndGet();
            if (result.campaign != null) {
                suite.classRun = new ClassRun(
                        suite, result, result.campaign, plan.getConfigurationParameters());
            }
        } else if (test.isTest()) {
            Optional.ofNullable(suite.classRun).ifPresent(ClassRun::testStarted);
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (suite == null) {
            return;
        }
        ClassRun run = suite.classRun;
        if (isTopClass(test)) {
            SuiteResult.of(suite).runningClasses.decrementAndGet();
            if (run != null) {
                run.finish();
                suite.classRun = null;
            }
        } else if (run != null) {
            run.finished(test, result);
        }
    }
}
