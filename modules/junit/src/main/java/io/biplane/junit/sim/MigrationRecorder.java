package io.biplane.junit.sim;

import io.biplane.junit.instance.TestBody;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.TenantCopy;
import io.biplane.testbed.strike.StrikeRules;
import io.biplane.testbed.tap.ConnectionFault;
import io.biplane.testbed.tap.ConnectionLog;
import io.biplane.testbed.tap.LoggedStatement;
import io.biplane.testbed.tap.Taps;
import io.biplane.testbed.tap.Write;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A run that only starts the application, and copies the stores after each step of its migrations.
 * It stops copying at the first statement that would be missed, or would see other data, if the
 * steps were left out.
 */
@NullMarked
final class MigrationRecorder implements Migrations, TestBody.Phases, Taps.Observer {
    /** For intents to be resolved and for new tables to get their ranges. Our choice. */
    private static final long SETTLE_NANOS = 3_000_000_000L;

    /** Except what pgjdbc and pools send on each new connection. */
    private static final Pattern SETS_VARIABLE = Pattern.compile(
            "(set|use)\\b(?! (cluster|application_name|extra_float_digits|session characteristics))");

    /** Statements that neither change the cluster nor read its data. A pool's check is empty. */
    private static final Pattern OF_SESSION =
            Pattern.compile("$|show transaction|select version \\( \\)$|set (?!cluster)");

    private static final Pattern NOT_A_WORD = Pattern.compile("\\W+");

    /** So the hidden row ids of a copy are below those that any seed generates. Our choice. */
    private static final long NODES_BEHIND_NANOS = 3_600_000_000_000L;

    /** Our choice: in another second. */
    private static final long APPLICATION_LATER_NANOS = 1_007_000_000L;

    private final boolean hasOtherClocks;

    /** Of each step in {@link #latest}, whether it has used the cluster. */
    private final List<Boolean> areCopied = new ArrayList<>();

    private Optional<MigratedCopy.Stores> latest = Optional.empty();
    private @Nullable Step step;
    private boolean hasStepSent;
    private boolean hasStopped;
    private boolean hasStarted;

    private record Step(Thread thread, boolean runsAtEachStart) {}

    /**
     * @param hasOtherClocks whether the nodes' clocks are behind, and the application starts later
     */
    MigrationRecorder(boolean hasOtherClocks) {
        this.hasOtherClocks = hasOtherClocks;
    }

    /** Empty if no step can be copied, or the application did not start. */
    Optional<MigratedCopy.Stores> result() {
        return latest.filter(_ -> hasStarted);
    }

    static Application application() {
        return Objects.requireNonNull(Application.current());
    }

    static SimCluster cluster() {
        return RunningTest.here().run().clusters().all().getFirst();
    }

    private static void pass(long nanos) {
        RunningTest test = RunningTest.here();
        test.runUntil(test.nowNanos() + nanos);
    }

    @Override
    public void beforeBoot(SimCluster cluster) {
        if (hasOtherClocks) {
            cluster.nodes().forEach(node -> node.host().clock().offset(-NODES_BEHIND_NANOS));
        }
    }

    @Override
    public void beforeStart() {
        application().taps().setObserver(this);
        if (hasOtherClocks) {
            pass(APPLICATION_LATER_NANOS);
        }
    }

    @Override
    public boolean begin(boolean runsAtEachStart) {
        step = new Step(Thread.currentThread(), runsAtEachStart);
        hasStepSent = false;
        return true;
    }

    @Override
    public void end() {
        // One that has sent nothing may have migrated another kind of database.
        areCopied.add(hasStepSent);
        if (hasStepSent && !hasStopped) {
            pass(SETTLE_NANOS);
            Optional<TenantCopy> copy = TenantCopy.of(cluster());
            hasStopped |= copy.isEmpty();
            if (!hasStopped) {
                latest = copy.map(one -> new MigratedCopy.Stores(one, List.copyOf(areCopied)));
            }
        }
        step = null;
    }

    @Override
    public void started() {
        hasStarted = true;
        throw new MigratedCopy.Started();
    }

    @Override
    public void sent(ConnectionLog connection, LoggedStatement statement) {
        boolean isOfSession = OF_SESSION.matcher(statement.fingerprint()).lookingAt();
        if (step == null) {
            hasStopped |= !isOfSession;
        } else if (application().turns().libraries().ownFrame().isPresent()) {
            hasStopped = true;
        } else if (step.thread().equals(Thread.currentThread())) {
            hasStepSent = true;
            hasStopped |= step.runsAtEachStart()
                    && SETS_VARIABLE.matcher(statement.fingerprint()).lookingAt();
        } else {
            // On threads of their own, a pool checks new connections and Flyway renews its lock.
            hasStopped |= !isOfSession
                    && !statement.isRead()
                    && NOT_A_WORD
                            .splitAsStream(statement.fingerprint())
                            .noneMatch(StrikeRules::isOfMigrationTool);
        }
    }

    @Override
    public void offered(Write write, Predicate<ConnectionFault.Kind> suits) {}

    @Override
    public void committed(Write write) {}
}
