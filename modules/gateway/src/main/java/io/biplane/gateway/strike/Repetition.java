package io.biplane.gateway.strike;

import io.biplane.gateway.served.ServedCluster;
import io.biplane.testbed.strike.Baseline;
import io.biplane.testbed.strike.Observation;
import io.biplane.testbed.strike.Point;
import io.biplane.testbed.strike.Recording;
import io.biplane.testbed.strike.StrikeRules;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * One run of a test in real time: a reference, or the run of a point. Waiting costs real time here,
 * so only the first reference and the confirmation of a finding always wait until all is quiet.
 */
public final class Repetition {
    /** After a commit, until the stores have its rows. Our choice: several round trips. */
    private static final long SETTLE_NANOS = 60_000_000L;

    /** The quiet after a failed test whose application writes nothing in the background. */
    private static final long BRIEF_NANOS = 250_000_000L;

    /** A test hangs after twice the reference's time, and ten quiet times or this. Our choice. */
    private static final long HANG_NANOS_MIN = 10_000_000_000L;

    /** The same for statements. */
    private static final int HANG_STATEMENTS = 2_000;

    /** The first reference has nothing to be compared with. Our choice. */
    private static final long FIRST_NANOS_MAX = 1_800_000_000_000L;

    private final Shared shared;
    private final @Nullable Repetition first;
    private final @Nullable Aim aim;

    /** When it was created; and when the wait after the test ended, for the test's clean-up. */
    private volatile long sinceNanos = System.nanoTime();

    private volatile boolean isEnding;

    private volatile @Nullable ServedCluster cluster;
    private volatile @Nullable Recording recording;
    private volatile @Nullable Observation observation;
    private List<String> sites = List.of();
    private long tookNanos;
    private int statementCount;
    private int commitCount;
    private boolean hasWrittenLate;

    /** Of the last look at the tables, while they differ from the references. */
    private long comparedAtCount = -1;

    /**
     * What all repetitions of a campaign have in common.
     *
     * @param busyTables those that were still being written after the longest wait
     * @param isCutShort whether the result is no longer needed
     */
    record Shared(StrikeRules rules, Set<String> busyTables, BooleanSupplier isCutShort) {}

    /** @param isPatient whether it waits as long after a failure as otherwise */
    record Aim(Baseline baseline, Point point, boolean isPatient) {}

    /** @param first null for the first reference itself */
    Repetition(Shared shared, @Nullable Repetition first, @Nullable Aim aim) {
        this.shared = shared;
        this.first = first;
        this.aim = aim;
    }

    public boolean isFirstReference() {
        return first == null;
    }

    /** Whether it should have other random values and sequences than all other runs. */
    public boolean isSecondReference() {
        return first != null && aim == null;
    }

    /**
     * The test itself begins, after its fixtures.
     *
     * @param frames the application's own frame, while it waits for a statement
     */
    public void begin(ServedCluster served, Supplier<Optional<StackTraceElement>> frames) {
        cluster = served;
        served.run(() -> {
            served.setZero();
            Recording started = Recording.start(
                    served.taps(), served.clusters(), first == null ? frames : Optional::empty);
            if (aim != null) {
                started.arm(aim.point(), _ -> {});
            }
            recording = started;
        });
    }

    /**
     * The test has ended. Waits for the application, and reads the tables.
     *
     * @param mayWrite false if the application has ended too
     */
    public void end(boolean hasFailed, boolean mayWrite) {
        ServedCluster served = cluster;
        Recording started = recording;
        recording = null;
        if (served == null || started == null) {
            return;
        }
        isEnding = true;
        tookNanos = System.nanoTime() - sinceNanos;
        boolean isBrief = hasFailed
                && (first == null || !first.hasWrittenLate && (aim == null || !aim.isPatient()));
        long quietNanos = mayWrite
                ? Math.min(shared.rules().quietNanos(), isBrief ? BRIEF_NANOS : Long.MAX_VALUE)
                : SETTLE_NANOS;
        long returnedNanos = served.call(served.taps()::nowNanos);
        while (!served.call(
                () -> finish(started, served.taps().nowNanos(), returnedNanos, quietNanos))) {
            served.pause();
        }
        sinceNanos = System.nanoTime();
        isEnding = false;
    }

    /** On the simulation's thread. Returns false if it is too early. */
    private boolean finish(Recording started, long nowNanos, long returnedNanos, long quietNanos) {
        long writtenNanos = started.writtenNanos(shared.busyTables());
        long idleNanos = nowNanos - Math.max(returnedNanos, writtenNanos);
        boolean isLate = nowNanos - returnedNanos >= StrikeRules.WAIT_NANOS_MAX;
        if (isLate) {
            shared.busyTables().addAll(started.writtenSince(nowNanos - quietNanos));
        }
        boolean isQuiet =
                idleNanos >= quietNanos || isLate || shared.isCutShort().getAsBoolean();
        if (!isQuiet && (idleNanos < SETTLE_NANOS || !isAsExpected(started))) {
            return false;
        }
        hasWrittenLate = writtenNanos > returnedNanos;
        sites = started.sites();
        statementCount = started.statementCount();
        commitCount = started.commitCount(shared.busyTables());
        observation = started.finish(isQuiet ? quietNanos : SETTLE_NANOS);
        return true;
    }

    private boolean isAsExpected(Recording started) {
        if (aim == null) {
            return first != null && started.commitCount(shared.busyTables()) >= first.commitCount;
        }
        long count = started.statementCount() + started.commitCount(shared.busyTables());
        boolean isNew = count != comparedAtCount;
        comparedAtCount = count;
        return isNew && aim.baseline().isMatchedBy(started.observe(SETTLE_NANOS));
    }

    /** Whether the test runs for far longer than without a fault. Any thread. */
    public boolean isOverdue() {
        ServedCluster served = cluster;
        Recording started = recording;
        long allowedNanos = first == null
                ? FIRST_NANOS_MAX
                : 2 * first.tookNanos
                        + Math.max(HANG_NANOS_MIN, 10 * shared.rules().quietNanos());
        return !isEnding && System.nanoTime() - sinceNanos > allowedNanos
                || first != null
                        && served != null
                        && started != null
                        && served.call(started::statementCount)
                                > 2L * first.statementCount + HANG_STATEMENTS;
    }

    /** The names of those that it has reached, once it has ended. */
    List<String> sites() {
        return sites;
    }

    /** Empty if the test did not begin. */
    Optional<Observation> observation() {
        return Optional.ofNullable(observation);
    }
}
