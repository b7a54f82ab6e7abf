package io.biplane.junit.suite;

import io.biplane.gateway.served.ServedCluster;
import io.biplane.gateway.strike.Campaign;
import io.biplane.gateway.strike.Tally;

import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.support.descriptor.AbstractTestDescriptor;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.engine.support.hierarchical.EngineExecutionContext;
import org.junit.platform.engine.support.hierarchical.Node;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** The test that is added to a suite. It prints the summary, and fails with the findings. */
final class SuiteResult {
    private static final String SEGMENT = "biplane";
    private static final String METHOD = "check";

    private static @Nullable SuiteResult only;

    /** Null unless every commit is struck. */
    final @Nullable Campaign campaign;

    final AtomicInteger runningClasses = new AtomicInteger();

    /** Where the build reads, also while the output of repetitions goes to a file. */
    volatile PrintStream console = System.out;

    private final Suite suite;

    /** Of this JVM. */
    private final Path folder;

    private volatile boolean isParallel;
    private volatile boolean isConcluded;
    private volatile boolean hasIntegrationTests;
    private volatile @Nullable Exception failure;

    private SuiteResult(Suite suite) {
        SuiteSettings settings = suite.settings;
        this.suite = suite;
        this.folder =
                settings.reports().resolve("suite-" + ProcessHandle.current().pid());
        this.campaign = settings.rules()
                .map(rules -> new Campaign(
                        rules, settings.point(), settings.budgetNanos(), () -> false, this::print))
                .orElse(null);
        if (campaign != null) {
            Tally tally = campaign.tally();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                if (!isConcluded) {
                    tally.cutShort("the run was stopped");
                    print(String.join("\n", tally.findings()) + "\n" + conclude(tally));
                }
            }));
        }
    }

    static synchronized SuiteResult of(Suite suite) {
        if (only == null) {
            only = new SuiteResult(suite);
        }
        return only;
    }

    static void addTo(TestDescriptor engine) {
        Part type = new Part(engine, "Biplane", ClassSource.from(SuiteResult.class));
        engine.addChild(type);
        type.addChild(
                new Part(type, METHOD, MethodSource.from(SuiteResult.class.getName(), METHOD)));
    }

    static boolean is(TestIdentifier test) {
        return test.getUniqueIdObject().getLastSegment().getType().equals(SEGMENT);
    }

    void planStarted(TestPlan plan) {
        isConcluded = false;
        isParallel = SuiteSettings.isParallel(plan.getConfigurationParameters());
        hasIntegrationTests |= plan.countTestIdentifiers(
                        test -> test.getSource().orElse(null) instanceof ClassSource type
                                && OrdinaryTest.isOfFailsafe(type.getClassName()))
                > 0;
    }

    private void print(String text) {
        console.println("[biplane] " + text.strip());
    }

    PrintStream openLog() throws IOException {
        Path file = Files.createDirectories(folder).resolve("repetitions.log");
        return new PrintStream(
                Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND),
                false,
                StandardCharsets.UTF_8);
    }

    /** Ends the repetitions, since the rows may no longer be those that the tests expect. */
    void failed(Exception cause) {
        failure = cause;
        Objects.requireNonNull(campaign).tally().cutShort("the repetitions have failed");
    }

    private String conclude(Tally tally) {
        return tally.conclude(
                "Every commit of " + Path.of("").toAbsolutePath().getFileName(),
                folder.resolve("report.html"));
    }

    /** The added test. */
    void check() throws IOException {
        ServedCluster cluster = suite.cluster();
        // Parallel classes do not end before this one begins.
        for (int idle = 0; isParallel && idle < 10 && !cluster.wasReached(); ) {
            idle = runningClasses.get() > 0 ? 0 : idle + 1;
            cluster.pause();
        }
        console = System.out;
        isConcluded = true;
        if (cluster.failure().isPresent()) {
            throw new AssertionFailedError(
                    "the simulated cluster has failed: "
                            + cluster.failure().get().getMessage(),
                    cluster.failure().get());
        }
        if (!cluster.wasReached()) {
            refuse(
                    "no test reached the simulated cluster. Run tests whose data source is PostgreSQL's, such as with its"
                            + " Spring profile. A container that a test starts itself must be a BiplaneContainer, a URL outside Spring"
                            + " must begin with jdbc:biplane:, and H2 is replaced only with -Dbiplane.in-memory=replace");
        }
        if (campaign == null) {
            print(
                    "the tests ran against a simulated cluster. To strike their commits, set -Dbiplane=every-commit");
        } else {
            check(campaign.tally());
        }
    }

    private void check(Tally tally) throws IOException {
        String summary = conclude(tally);
        List<String> findings = tally.findings();
        print(summary);
        if (!findings.isEmpty() || failure != null) {
            throw new AssertionFailedError(
                    String.join("\n", findings) + "\n" + summary + "\n", failure);
        }
        if (tally.isConclusive()) {
            return;
        }
        String point = suite.settings.point();
        refuse(
                point.isEmpty()
                        ? "vacuous: no commit was struck. Run a test that commits a write in its method and can be"
                                + " repeated. Fixtures and tests that roll back, as with @Transactional, are not struck\n"
                                + summary
                        : "biplane.point=" + point
                                + " was not struck. The tests have these points:\n  "
                                + String.join("\n  ", tally.knownPoints()) + "\n" + summary);
    }

    /** A run that shows nothing fails, unless another JVM of the build may show something. */
    private void refuse(String why) throws IOException {
        if (suite.settings.isOptional() || isFailsafeToCome()) {
            throw new TestAbortedException(why);
        }
        throw new AssertionFailedError(
                why
                        + "\nIf other modules or JVMs of the build have such tests, add -Dbiplane.optional=true");
    }

    private boolean isFailsafeToCome() throws IOException {
        Path classes = Path.of("target", "test-classes");
        if (hasIntegrationTests
                || !Files.isDirectory(classes)
                || !System.getenv()
                        .getOrDefault("MAVEN_CMD_LINE_ARGS", "")
                        .matches("(?s).*\\b(verify|install|deploy|integration-test)\\b.*")) {
            return false;
        }
        try (Stream<Path> files = Files.walk(classes)) {
            return files.anyMatch(file ->
                    OrdinaryTest.isOfFailsafe(file.toString().replaceFirst("\\.class$", "")));
        }
    }

    /** The class or the method, which Jupiter runs like one of its own. */
    private static final class Part extends AbstractTestDescriptor
            implements Node<EngineExecutionContext> {
        Part(TestDescriptor parent, String name, TestSource source) {
            super(parent.getUniqueId().append(SEGMENT, name), name, source);
        }

        @Override
        public Type getType() {
            return getChildren().isEmpty() ? Type.TEST : Type.CONTAINER;
        }

        @Override
        public String getLegacyReportingName() {
            return isTest() ? METHOD : SuiteResult.class.getName();
        }

        /** The build's filters select among the project's tests. */
        @Override
        public void removeFromHierarchy() {}

        /** A build tool would take any class for a test if this one were always found with it. */
        @Override
        public void prune() {
            if (isContainer()
                    && getParent().orElseThrow().getChildren().stream()
                            .noneMatch(other ->
                                    other != this && TestDescriptor.containsTests(other))) {
                super.removeFromHierarchy();
            }
        }

        @Override
        public ExecutionMode getExecutionMode() {
            return ExecutionMode.SAME_THREAD;
        }

        @Override
        public EngineExecutionContext execute(
                EngineExecutionContext context, DynamicTestExecutor executor) throws IOException {
            if (isTest()) {
                of(Suite.current().orElseThrow()).check();
            }
            return context;
        }
    }
}
