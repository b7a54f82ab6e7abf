package io.biplane.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import bank.Existing;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs ordinary tests in a JVM of their own, since the cluster and the streams are the JVM's. */
class ExistingTestsTest {
    @TempDir
    Path folder;

    private String build(String mode, String... classes) throws Exception {
        Path log = folder.resolve("build.log");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                "-Dbiplane=" + mode,
                "-Dbiplane.out=" + folder,
                "-Dbiplane.corpus=" + folder,
                Existing.class.getName()));
        command.addAll(List.of(classes));
        Process build = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(build.waitFor(10, TimeUnit.MINUTES)).isTrue();
        } finally {
            build.destroyForcibly();
        }
        return Files.readString(log);
    }

    @Test
    void every_data_source_gets_to_the_cluster_and_every_commit_is_struck() throws Exception {
        Files.writeString(folder.resolve("every-commit.txt"), "quiet 300ms");
        String log = build(
                "every-commit",
                "Payments",
                "Afterwards",
                "ContainerBean",
                "Composed",
                "ContainerUrl",
                "OwnContainer",
                "OwnUrl");

        assertThat(log.lines().filter(line -> line.startsWith("build: ")))
                .as(log)
                .hasSize(11)
                .filteredOn(line -> !line.startsWith("build: SUCCESSFUL"))
                .containsExactly("build: FAILED check");
        assertThat(log)
                .contains(
                        "2 findings; 3 of 3 sites and 16 of 16 points struck, in 3 tests",
                        "Applied twice: payments has 1 row more than without the fault",
                        "WithDatabase.withRetry (Existing.java:",
                        "-Dtest='bank.Existing$Payments#c_retries_blindly'",
                        "-Dbiplane=every-commit -Dbiplane.point=payments-",
                        "Retried inside the transaction",
                        "its connections were closed",
                        "not repeatable: Payments.a_runs_once",
                        "8 recovered",
                        "skipped 1 test whose writes are all rolled back");
        try (Stream<Path> files = Files.walk(folder)) {
            assertThat(files.filter(file -> file.endsWith("report.html"))
                            .findFirst()
                            .orElseThrow())
                    .content()
                    .contains("in Payments.b_retries_safely", "Applied twice");
        }
    }

    @Test
    void the_build_fails_if_no_test_reached_the_cluster() throws Exception {
        assertThat(build("on", "NoDatabase"))
                .contains(
                        "build: SUCCESSFUL adds",
                        "build: FAILED check",
                        "no test reached the simulated cluster");
    }

    @Test
    void mistakes_are_named_before_any_test_runs() {
        refuses(
                Map.of("biplane", "true"),
                "biplane=true is unknown: set one of off, on, every-commit");
        refuses(
                Map.of(
                        "biplane",
                        "every-commit",
                        "junit.jupiter.execution.parallel.enabled",
                        "true"),
                "add -Djunit.jupiter.execution.parallel.enabled=false");
        refuses(
                Map.of("biplane", "on", "biplane.scenario", "none.yaml"),
                "none.yaml cannot be read");
        refuses(Map.of("biplane", "on", "biplane.budget", "soon"), "write it like 30s or 10m");
        assertThatThrownBy(() -> DriverManager.getConnection("jdbc:biplane:///shop"))
                .hasMessageContaining("-Dbiplane=on");
    }

    private static void refuses(Map<String, String> settings, String message) {
        assertThatThrownBy(() -> LauncherFactory.create()
                        .discover(LauncherDiscoveryRequestBuilder.request()
                                .configurationParameters(settings)
                                .build()))
                .hasMessageContaining(message);
    }
}
