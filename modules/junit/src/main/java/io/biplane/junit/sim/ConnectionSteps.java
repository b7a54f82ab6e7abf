package io.biplane.junit.sim;

import io.biplane.junit.shrink.TestTrace;
import io.biplane.runner.api.StepOutcome;
import io.biplane.scenario.timeline.ApplicationFault;
import io.biplane.scenario.timeline.VerbFacts;
import io.biplane.testbed.tap.ConnectionFault;
import io.biplane.testbed.tap.ConnectionLog;

import org.jspecify.annotations.NullMarked;

import java.util.Locale;
import java.util.OptionalLong;

/** Records the faults of an application's connections as steps of the run's timeline. */
@NullMarked
final class ConnectionSteps {
    private final RunningTest test;
    private final ConnectionReport report;
    private boolean hasAny;

    ConnectionSteps(RunningTest test, ConnectionReport report) {
        this.test = test;
        this.report = report;
    }

    static VerbFacts factsOf(ConnectionFault.Kind kind) {
        return factsOf(kind.name().toLowerCase(Locale.ROOT));
    }

    static VerbFacts factsOf(String word) {
        return new VerbFacts(word, VerbFacts.Course.MOMENT, true, VerbFacts.Effect.NONE);
    }

    void struck(String id, VerbFacts facts, ConnectionLog connection) {
        report.struck(id, connection);
        begin(id, new ApplicationFault(facts, true, report.nameOf(connection)));
    }

    void missed(String id, VerbFacts facts, String reason) {
        begin(id, new ApplicationFault(facts, false, reason));
        test.run().excuse(id, StepOutcome.Ending.NO_EFFECT);
    }

    /** A thread that may end with the test is about to begin a step. */
    void expect() {
        hasAny = true;
    }

    /** Lets the last steps fire, which they do only when time passes. */
    void end() {
        if (hasAny && !test.hasCrashed()) {
            test.simulate(() -> test.run().runUntil(test.nowNanos() + TestTrace.STEP_NANOS));
        }
    }

    private void begin(String id, ApplicationFault fault) {
        hasAny = true;
        test.beginStep(id, fault, OptionalLong.empty());
    }
}
