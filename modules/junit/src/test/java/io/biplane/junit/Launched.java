package io.biplane.junit;

import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.reporting.FileEntry;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Test classes run by JUnit itself, in a folder of their own. */
final class Launched implements TestExecutionListener {
    private final List<String> lines = new ArrayList<>();
    private final List<Throwable> thrown = new ArrayList<>();
    private final List<Path> attached = new ArrayList<>();
    private final List<TestIdentifier> nodes = new ArrayList<>();
    private final List<String> entries = new ArrayList<>();

    private Launched() {}

    /**
     * Runs one class.
     *
     * @param folder for reports and seeds
     * @param settings name and value by turns
     */
    static Launched run(Class<?> tests, Path folder, String... settings) {
        return run(DiscoverySelectors.selectClass(tests), folder, settings);
    }

    /** A JVM of its own with this one's class path, not started yet. */
    static ProcessBuilder process(Class<?> main, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:MetaspaceSize=256m",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command);
    }

    /** The test of a class that has that name, whatever its parameters. */
    static DiscoverySelector method(Class<?> tests, String name) {
        return DiscoverySelectors.selectMethod(
                tests,
                Arrays.stream(tests.getDeclaredMethods())
                        .filter(method -> method.getName().equals(name))
                        .findFirst()
                        .orElseThrow());
    }

    /** Runs what is selected, such as one node of an earlier run. */
    static Launched run(DiscoverySelector tests, Path folder, String... settings) {
        Launched launched = new Launched();
        LauncherDiscoveryRequestBuilder request = LauncherDiscoveryRequestBuilder.request()
                .selectors(tests)
                .configurationParameter(
                        "junit.platform.reporting.output.dir",
                        folder.resolve("junit").toString())
                .configurationParameter("biplane.out", folder.resolve("out").toString())
                .configurationParameter(
                        "biplane.corpus", folder.resolve("corpus").toString());
        for (int i = 0; i < settings.length; i += 2) {
            request.configurationParameter(settings[i], settings[i + 1]);
        }
        LauncherFactory.create().execute(request.build(), launched);
        return launched;
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        boolean isFailure = result.getStatus() != TestExecutionResult.Status.SUCCESSFUL;
        if (test.isTest() || isFailure) {
            lines.add(result.getStatus().name().toLowerCase(java.util.Locale.ROOT) + " "
                    + test.getDisplayName());
            nodes.add(test);
        }
        result.getThrowable().ifPresent(thrown::add);
    }

    @Override
    public synchronized void executionSkipped(TestIdentifier test, String reason) {
        lines.add("skipped " + reason);
        nodes.add(test);
    }

    @Override
    public synchronized void reportingEntryPublished(TestIdentifier test, ReportEntry entry) {
        entry.getKeyValuePairs().forEach((key, value) -> entries.add(key + "=" + value));
    }

    /** {@code biplane.seeds=3 of 3}: what tests have published. */
    List<String> entries() {
        return entries;
    }

    /** What each of {@link #lines} is about. */
    List<TestIdentifier> nodes() {
        return nodes;
    }

    @Override
    public synchronized void fileEntryPublished(TestIdentifier test, FileEntry file) {
        attached.add(file.getPath());
    }

    /** Folders that were attached to tests. */
    List<Path> attached() {
        return attached;
    }

    /** {@code successful seeds 1 to 3}: a line each, in the order they ended. */
    List<String> lines() {
        return lines;
    }

    /** What was thrown, in the same order. */
    List<String> messages() {
        return thrown.stream().map(Throwable::getMessage).toList();
    }
}
