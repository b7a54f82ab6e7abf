package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.biplane.kernel.sim.Simulation;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Tests, seeds and messages look the same under the console launchers of the oldest and the newest
 * JUnit 5; all other tests run with JUnit 6. Each has the engine and API of its version in one jar,
 * which the build puts into {@code target/consoles}; from the command line: {@code mvn
 * process-test-resources -pl modules/junit}. Seen to fail when a folder is attached without asking
 * whether JUnit takes any: 5.10 does not.
 */
class ConsoleLauncherTest {
    private static final Path CONSOLES = Path.of("target", "consoles").toAbsolutePath();

    @TempDir
    Path folder;

    static class Shown {
        @BiplaneTest(seeds = 3)
        void holds(Simulation simulation) {
            simulation.runFor(1);
            assertThat(simulation.nowNanos()).isPositive();
        }

        /** A console has JUnit 4, so AssertJ throws its exception. */
        @BiplaneTest(seeds = 1)
        void assumes(Simulation simulation) {
            assumeThat(simulation.seed()).isZero();
        }

        @BiplaneTest(seeds = 2)
        void fails(Simulation simulation) {
            throw new AssertionError("after " + simulation.nowNanos() + " ns");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.10.5", "1.14.5"})
    @Tag("slow")
    void each_console_shows_seeds_and_messages(String version) throws Exception {
        Path console = CONSOLES.resolve("junit-platform-console-standalone-" + version + ".jar");
        assertThat(console).exists();
        String printed = run(console);

        assertThat(printed)
                .contains(
                        "seeds 1 to 3",
                        "seeds 1 to 2",
                        "seed 1: AssertionError at ConsoleLauncherTest.java:",
                        "mvn test -Dtest='" + Shown.class.getName() + "#fails'"
                                + " -Dsurefire.failIfNoSpecifiedTests=false -Dbiplane.seed=1",
                        "after 0 ns",
                        "1 tests aborted",
                        "1 tests failed");
        // Where no folder can be attached, an entry has its path.
        Path report = folder.resolve("out/" + Shown.class.getName() + ".fails/s1");
        assertThat(printed.contains("biplane.report = `" + report + "`"))
                .as(printed)
                .isEqualTo(version.equals("1.10.5"));
        assertThat(folder.resolve("corpus/" + Shown.class.getName() + ".fails.seeds"))
                .content()
                .startsWith("1  AssertionError at ");
    }

    private String run(Path console) throws IOException, InterruptedException {
        // The launcher's jar has a JUnit of its own.
        String others = Arrays.stream(
                        System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !Path.of(entry)
                        .getFileName()
                        .toString()
                        .matches("(junit|archunit|opentest4j|console).*\\.jar"))
                .collect(Collectors.joining(File.pathSeparator));
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:MetaspaceSize=256m",
                "-Dbiplane.out=" + folder.resolve("out"),
                "-Dbiplane.corpus=" + folder.resolve("corpus"),
                "-jar",
                console.toString(),
                "execute",
                "--class-path=" + others,
                "--select-class=" + Shown.class.getName(),
                "--disable-ansi-colors");
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            String printed =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor()).as(printed).isEqualTo(1);
            return printed;
        } finally {
            process.destroyForcibly();
        }
    }
}
