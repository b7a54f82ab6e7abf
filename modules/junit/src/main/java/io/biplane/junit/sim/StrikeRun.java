package io.biplane.junit.sim;

import io.biplane.jdbc.thread.RunEnded;
import io.biplane.junit.instance.TestBody;
import io.biplane.junit.instance.TestMistake;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.testbed.strike.Observation;
import io.biplane.testbed.strike.Point;
import io.biplane.testbed.strike.Recording;
import io.biplane.testbed.strike.Sequences;
import io.biplane.testbed.strike.StrikeRules;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.util.Objects;
import java.util.Optional;

/** One run of a test whose every commit is struck: a reference, or the run of a point. */
@NullMarked
public final class StrikeRun implements TestBody.Phases {
    /** How much later the second reference begins. Our choice: in another minute. */
    private static final long SHIFT_NANOS = 61_007_000_000L;

    /**
     * A test hangs if it takes twice as long as the reference, and this much more. Our choice:
     * several timeouts of a pool.
     */
    private static final long HANG_NANOS = 180_000_000_000L;

    /** The same for statements, since a retry loop without a delay is slow to simulate. */
    private static final int HANG_STATEMENTS = 2_000;

    private final long quietNanos;
    private final boolean isLater;
    private final boolean advancesSequences;
    private final @Nullable Point point;
    private final long allowedNanos;
    private final long allowedStatements;

    private @Nullable Recording recording;
    private @Nullable Observation observation;
    private long beganNanos;
    private long tookNanos;
    private int statementCount;
    private boolean hasHung;

    private StrikeRun(
            long quietNanos,
            boolean isLater,
            boolean advancesSequences,
            @Nullable Point point,
            long allowedNanos,
            long allowedStatements) {
        this.quietNanos = quietNanos;
        this.isLater = isLater;
        this.advancesSequences = advancesSequences;
        this.point = point;
        this.allowedNanos = allowedNanos;
        this.allowedStatements = allowedStatements;
    }

    public static StrikeRun firstReference(StrikeRules rules) {
        return new StrikeRun(rules.quietNanos(), false, false, null, 0, 0);
    }

    /** It must have another seed than the first. */
    public static StrikeRun secondReference(StrikeRules rules, boolean advancesSequences) {
        return new StrikeRun(rules.quietNanos(), true, advancesSequences, null, 0, 0);
    }

    /** The run of a point of this first reference, which has ended. */
    public StrikeRun at(Point struck) {
        return new StrikeRun(
                quietNanos,
                false,
                false,
                struck,
                2 * tookNanos + HANG_NANOS,
                2L * statementCount + HANG_STATEMENTS);
    }

    /** Empty if the run did not reach the test method. */
    public Optional<Observation> observation() {
        return Optional.ofNullable(observation);
    }

    public boolean hasHung() {
        return hasHung;
    }

    private static Application application() {
        return Objects.requireNonNull(Application.current());
    }

    @Override
    public void beforeStart() {
        if (isLater) {
            RunningTest test = RunningTest.here();
            test.runUntil(test.nowNanos() + SHIFT_NANOS);
        }
    }

    /** An ORM caches blocks of ids, and may take its first one for a fixture. */
    @Override
    public void beforeSetUp() {
        if (advancesSequences) {
            Sequences.advances(RunningTest.here().run().clusters())
                    .forEach(one -> new RunSql(one.virtualCluster()).query(one.sql()));
        }
    }

    @Override
    public void beforeMethod() {
        beforeSetUp();
        Application application = application();
        RunningTest test = application.test();
        Recording started = Recording.start(
                application.taps(),
                test.run().clusters(),
                application.turns().libraries()::ownFrame);
        recording = started;
        beganNanos = test.nowNanos();
        if (point != null) {
            started.arm(point, application.faults().stepOf(point.strike().word()));
            application.setLimit(() -> refuseHang(test.nowNanos(), started));
        }
    }

    private void refuseHang(long nowNanos, Recording started) {
        if (nowNanos - beganNanos > allowedNanos) {
            hasHung = true;
            throw new AssertionError("still running after " + allowedNanos / 1_000_000_000L + " s");
        }
        if (started.statementCount() > allowedStatements) {
            hasHung = true;
            throw new AssertionError("still running after " + allowedStatements + " statements");
        }
    }

    @Override
    public void afterMethod() {
        if (recording == null) {
            return;
        }
        Application application = application();
        RunningTest test = application.test();
        // A deadlock ends the run under the test.
        hasHung |= application.turns().isEnding();
        application.setLimit(() -> {});
        try {
            awaitQuiet(test, recording);
        } catch (RunEnded ended) {
            // The run reports the cause, and its tables can still be read.
        }
        application.consumers().stop();
        tookNanos = test.nowNanos() - beganNanos;
        statementCount = recording.statementCount();
        observation = recording.finish(quietNanos);
        recording = null;
        if (point == null && hasOwnFaults(application)) {
            RunningTest.mistake(new TestMistake("faults = EVERY_COMMIT compares each fault with"
                    + " runs that have none, and this test has faults of its own: remove them, or"
                    + " remove faults = EVERY_COMMIT"));
        }
    }

    private void awaitQuiet(RunningTest test, Recording started) {
        long returned = test.nowNanos();
        long until;
        while (test.nowNanos()
                < (until = Math.min(
                        returned + StrikeRules.WAIT_NANOS_MAX,
                        Math.max(returned, started.writtenNanos()) + quietNanos))) {
            test.runUntil(until);
        }
    }

    private static boolean hasOwnFaults(Application application) {
        RunningTest test = application.test();
        return application.faults().hasAny()
                || test.trace().begun().stream().anyMatch(TimelineStep::disturbs)
                || test.run().scenario().timeline().stream().anyMatch(TimelineStep::disturbs);
    }
}
