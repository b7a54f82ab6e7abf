package io.biplane.junit.suite;

import io.biplane.base.key.Timestamp;
import io.biplane.gateway.served.ServedCluster;
import io.biplane.gateway.strike.Campaign;
import io.biplane.testbed.strike.Recording;
import io.biplane.testbed.strike.RowSnapshot;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.engine.ConfigurationParameters;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestIdentifier;

import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** One test class: notes the sites of its tests while it runs, and then has them struck. */
final class ClassRun {
    private final Suite suite;
    private final ServedCluster cluster;
    private final SuiteResult result;
    private final Campaign campaign;
    private final ConfigurationParameters parameters;

    /** See {@link RowSnapshot#before}. */
    private final List<Timestamp> starts = new CopyOnWriteArrayList<>();

    private final List<Timestamp> testStarts = new ArrayList<>();
    private final List<Committing> committing = new ArrayList<>();
    private final List<DatabaseServer> kept = new CopyOnWriteArrayList<>();
    private @Nullable Recording recording;
    private volatile boolean isInTest;
    private volatile @Nullable Rerun rerun;

    private record Committing(OrdinaryTest test, List<String> sites) {}

    ClassRun(
            Suite suite,
            SuiteResult result,
            Campaign campaign,
            ConfigurationParameters parameters) {
        this.suite = suite;
        this.cluster = suite.cluster();
        this.result = result;
        this.campaign = campaign;
        this.parameters = parameters;
        noteStart();
    }

    /** Does not wait for the boot of a cluster that has no rows yet. */
    private Timestamp now() {
        return cluster.wasReached() && cluster.failure().isEmpty()
                ? cluster.call(cluster::now)
                : Timestamp.ZERO;
    }

    void noteStart() {
        starts.add(now());
    }

    void testStarted() {
        isInTest = true;
        testStarts.add(now());
    }

    /** Whether a container that is being stopped stays until the repetitions have ended. */
    boolean keeps(DatabaseServer server) {
        return !isInTest && rerun == null && kept.add(server);
    }

    void methodBegins() {
        Rerun repeated = rerun;
        if (repeated != null) {
            repeated.methodBegins();
        } else {
            recording = cluster.call(
                    () -> Recording.start(cluster.taps(), cluster.clusters(), Optional::empty));
        }
    }

    void methodEnded(ExtensionContext test) {
        Rerun repeated = rerun;
        Recording ended = recording;
        recording = null;
        if (repeated != null) {
            repeated.methodEnded(test.getExecutionException().isPresent());
        } else if (ended != null) {
            cluster.run(ended::stop);
            List<String> sites = ended.sites();
            if (!sites.isEmpty()) {
                committing.add(new Committing(OrdinaryTest.of(test), sites));
            } else if (ended.hasOnlyRolledBack()) {
                campaign.tally().rolledBack();
            }
        }
    }

    void finished(TestIdentifier test, TestExecutionResult ending) {
        isInTest = false;
        if (ending.getStatus() != TestExecutionResult.Status.SUCCESSFUL
                && !committing.isEmpty()
                && committing.getLast().test().id().equals(test.getUniqueId())) {
            Committing failed = committing.removeLast();
            campaign.needs(failed.test().name(), failed.sites());
            campaign.tally()
                    .skipped(
                            "fails without a fault",
                            failed.test().name(),
                            Rerun.ending(ending).detail());
        }
    }

    /** Repeats the tests whose sites are open. JUnit would only log what this throws. */
    void finish() {
        try {
            List<Committing> needed = committing.stream()
                    .filter(one -> campaign.needs(one.test().name(), one.sites()))
                    .toList();
            if (!needed.isEmpty()) {
                strike(needed);
            }
            kept.forEach(DatabaseServer::release);
        } catch (RuntimeException | IOException failure) {
            result.failed(failure);
        }
    }

    private void strike(List<Committing> needed) throws IOException {
        Rows rows = new Rows(cluster, suite.settings.rules().orElseThrow().quietNanos());
        RowSnapshot before =
                cluster.call(() -> RowSnapshot.before(cluster.cluster(), starts, testStarts));
        RowSnapshot after = cluster.call(() -> RowSnapshot.now(cluster.cluster()));
        PrintStream out = System.out;
        PrintStream err = System.err;
        try (PrintStream log = result.openLog()) {
            result.console = out;
            System.setOut(log);
            System.setErr(log);
            for (Committing one : needed) {
                if (campaign.needs(one.test().name(), one.sites())) {
                    Rerun test = new Rerun(
                            one.test(), parameters, cluster, campaign.tally(), rows, before);
                    rerun = test;
                    campaign.strike(test, one.sites());
                }
            }
        } finally {
            System.setOut(out);
            System.setErr(err);
            rows.putBack(after);
        }
    }
}
