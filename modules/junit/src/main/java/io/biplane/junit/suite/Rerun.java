package io.biplane.junit.suite;

import io.biplane.gateway.served.ServedCluster;
import io.biplane.gateway.strike.Campaign;
import io.biplane.gateway.strike.Repetition;
import io.biplane.gateway.strike.Tally;
import io.biplane.jdbc.thread.Libraries;
import io.biplane.testbed.strike.RowSnapshot;
import io.biplane.testbed.strike.TestEnding;

import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.ConfigurationParameters;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * Runs a test again in a launch that the build does not see. Its class's callbacks run again too,
 * and what is cached in static fields stays, as Spring's contexts are.
 */
final class Rerun implements Campaign.Test {
    private static final Duration POLL = Duration.ofMillis(250);

    /** How often a test that hangs is interrupted before it is given up. Our choice: 30 s. */
    private static final int INTERRUPTS_MAX = 120;

    private static final String DRIVER = "org.postgresql.core.v3.QueryExecutorImpl";

    private final OrdinaryTest test;
    private final ConfigurationParameters parameters;
    private final ServedCluster cluster;
    private final Tally tally;
    private final Rows rows;
    private final RowSnapshot before;
    private volatile @Nullable Repetition repetition;

    Rerun(
            OrdinaryTest test,
            ConfigurationParameters parameters,
            ServedCluster cluster,
            Tally tally,
            Rows rows,
            RowSnapshot before) {
        this.test = test;
        this.parameters = parameters;
        this.cluster = cluster;
        this.tally = tally;
        this.rows = rows;
        this.before = before;
    }

    @Override
    public String name() {
        return test.name();
    }

    @Override
    public String command(String point) {
        return test.command(point);
    }

    @Override
    public TestEnding repeat(Repetition next) {
        rows.putBack(before);
        repetition = next;
        System.out.println("--- Biplane repeats " + name());
        AtomicReference<TestEnding> ending = new AtomicReference<>(TestEnding.PASSED);
        Thread thread =
                Thread.ofPlatform().daemon().name("biplane-repetition").start(() -> launch(ending));
        int interrupts = 0;
        try {
            while (!thread.join(POLL) && interrupts < INTERRUPTS_MAX) {
                if (interrupts > 0 || next.isOverdue()) {
                    // The tables and open transactions are read as the hang has left them.
                    next.end(true, false);
                    rows.reset(0);
                    thread.interrupt();
                    interrupts++;
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        next.end(true, false);
        if (thread.isAlive()) {
            tally.cutShort("a repetition of " + name() + " is still running");
        }
        return interrupts > 0
                ? new TestEnding(
                        TestEnding.Kind.HUNG, "its connections were closed, and it was interrupted")
                : Objects.requireNonNull(ending.get());
    }

    private void launch(AtomicReference<TestEnding> ending) {
        TestExecutionListener listener = new TestExecutionListener() {
            @Override
            public void executionFinished(TestIdentifier part, TestExecutionResult result) {
                result.getThrowable().ifPresent(Throwable::printStackTrace);
                ending.compareAndSet(TestEnding.PASSED, ending(result));
            }
        };
        LauncherFactory.create(LauncherConfig.builder()
                        .enableLauncherSessionListenerAutoRegistration(false)
                        .enableLauncherDiscoveryListenerAutoRegistration(false)
                        .enablePostDiscoveryFilterAutoRegistration(false)
                        .enableTestExecutionListenerAutoRegistration(false)
                        .build())
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectUniqueId(test.id()))
                                .filters(EngineFilter.includeEngines(
                                        UniqueId.parse(test.id()).getEngineId().orElseThrow()))
                                .parentConfigurationParameters(parameters)
                                .build(),
                        listener);
    }

    static TestEnding ending(TestExecutionResult result) {
        return result.getStatus() == TestExecutionResult.Status.SUCCESSFUL
                ? TestEnding.PASSED
                : TestEnding.of(
                        TestEnding.Kind.FAILED,
                        result.getThrowable().map(String::valueOf).orElse(""));
    }

    void methodBegins() {
        Optional.ofNullable(repetition).ifPresent(run -> run.begin(cluster, this::ownFrame));
    }

    void methodEnded(boolean hasFailed) {
        Optional.ofNullable(repetition).ifPresent(run -> run.end(hasFailed, true));
    }

    /** The sender of a statement waits in the driver. Empty if several threads do. */
    private Optional<StackTraceElement> ownFrame() {
        List<StackTraceElement[]> senders = Thread.getAllStackTraces().values().stream()
                .filter(stack ->
                        Stream.of(stack).anyMatch(frame -> frame.getClassName().equals(DRIVER)))
                .toList();
        return senders.size() == 1
                ? Libraries.ownFrame(senders.getFirst(), test.type())
                : Optional.empty();
    }
}
