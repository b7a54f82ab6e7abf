package io.biplane.junit.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.SimClock;
import io.biplane.junit.sim.Sql;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The list of early classes is what a small test loads, but for a tenth: classes come and go with
 * each change. Where it has become too old, {@code -Dgolden.rewrite=true} writes it anew. Seen to
 * fail with an empty list, and with one that names every class of the JDK too.
 */
@Tag("slow")
class EarlyClassesTest {
    private static final Path LIST = Path.of(
            "src", "main", "resources", "io", "biplane", "junit", "start", EarlyClasses.NAMES);

    /** Of the class path: neither the JDK's own nor made at run time. */
    private static final Pattern FROM_A_FILE = Pattern.compile("(\\S+) source: file:.*");

    /** Before code of a class runs for the first time, the virtual machine checks it. */
    private static final Pattern CHECKED = Pattern.compile("Start class verification for: (\\S+)");

    /** What a project brings along or not: JUnit, its other engines, a configuration of logs. */
    private static final Pattern NOT_OURS =
            Pattern.compile("(org\\.junit|org\\.opentest4j|org\\.assertj|com\\.tngtech)\\..*"
                    + "|ch\\.qos\\.logback\\..*\\.(joran|model)\\..*");

    @TempDir
    Path folder;

    static class Small {
        @BiplaneTest(seeds = 1)
        void rows_outlive_a_node(Sql sql, Chaos chaos, SimClock clock) {
            sql.execute("CREATE TABLE orders (id INT PRIMARY KEY, item STRING)");
            sql.execute("INSERT INTO orders VALUES (1, 'biplane')");
            chaos.powerOff("any_node");
            clock.run("10s");
            assertThat(sql.query("SELECT * FROM orders")).hasSize(1);
        }

        public static void main(String... none) {
            SummaryGeneratingListener summary = new SummaryGeneratingListener();
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(DiscoverySelectors.selectClass(Small.class))
                                    .build(),
                            summary);
            System.exit(summary.getSummary().getTestsSucceededCount() == 1 ? 0 : 1);
        }
    }

    @Test
    void the_list_is_what_a_small_test_loads() throws Exception {
        Set<String> loaded = loadedBySmallTest();
        if (Boolean.getBoolean("golden.rewrite")) {
            Files.write(LIST, loaded);
        }
        Set<String> listed = new LinkedHashSet<>(Files.readAllLines(LIST));
        long both = listed.stream().filter(loaded::contains).count();
        assertThat(both)
                .as("%s of %s listed, %s loaded", both, listed.size(), loaded.size())
                .isGreaterThan(listed.size() * 9L / 10)
                .isGreaterThan(loaded.size() * 9L / 10);
    }

    private Set<String> loadedBySmallTest() throws IOException, InterruptedException {
        Path log = folder.resolve("loaded.txt");
        String classPath = Arrays.stream(
                        System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
        Process process = new ProcessBuilder(List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        // One processor: nothing is loaded early, so that the list cannot hold
                        // itself.
                        "-XX:ActiveProcessorCount=1",
                        "-Xlog:class+load,class+init:file=" + log + ":none:filecount=0",
                        "-Dbiplane.out=" + folder.resolve("out"),
                        "-Dbiplane.corpus=" + folder.resolve("corpus"),
                        "-cp",
                        classPath,
                        Small.class.getName()))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        try {
            String printed =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor()).as(printed).isZero();
        } finally {
            process.destroyForcibly();
        }
        Set<String> checked = named(log, CHECKED);
        return named(log, FROM_A_FILE).stream()
                .filter(name -> !name.startsWith(getClass().getName())
                        && !NOT_OURS.matcher(name).matches())
                .map(name -> checked.contains(name) ? name : name + EarlyClasses.NEVER_RUN)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static Set<String> named(Path log, Pattern line) throws IOException {
        return Files.readAllLines(log).stream()
                .map(line::matcher)
                .filter(Matcher::matches)
                .map(match -> match.group(1))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
