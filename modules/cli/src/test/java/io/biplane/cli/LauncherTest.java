package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/**
 * The launcher of an unpacked release. A script stands in for Java: it prints its arguments with
 * argument files expanded, and writes the AOT cache that it is asked for.
 */
class LauncherTest {
    private static final String JAVA = """
            #!/bin/sh
            echo "$0"
            for each in "$@"; do
                case $each in
                    @*) grep '^-' "${each#@}" ;;
                    -XX:AOTMode=record)
                        echo >>"${0%/*}/../trainings"
                        [ ! -f "${0%/*}/../is-broken" ] || exit 1
                        ;;
                    -XX:AOTCache=*/work/*) echo classes >"${each#*=}" ;;
                    *) printf '%s\\n' "$each" ;;
                esac
            done
            """;

    private static final String CACHE = "-XX:AOTCache=";
    private static final String JAR = "lib/biplane-cli-0.jar";

    @TempDir
    private Path folder;

    private Path root;
    private Path script;
    private final Map<String, String> environment = new TreeMap<>();

    @BeforeEach
    void layOut() throws Exception {
        root = folder.toRealPath().resolve("un packed");
        Path start = Files.createDirectories(root.resolve("lib/start"));
        script = Files.copy(Path.of("..", "..", "biplane"), root.resolve("biplane"));
        for (Path file : list(Path.of("src/main/start"))) {
            Files.copy(file, start.resolve(file.getFileName()));
        }
        Files.createFile(root.resolve(JAR));
        java(folder.resolve("jre"), "25.0.3");
        environment.put("PATH", System.getenv("PATH"));
        environment.put("JAVA_HOME", folder.resolve("jre").toString());
        environment.put("HOME", folder.toString());
        environment.put("CI", "true");
    }

    private static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        }
    }

    private static void java(Path home, String version) throws IOException {
        Path java = Files.createDirectories(home.resolve("bin")).resolve("java");
        assertThat(Files.writeString(java, JAVA).toFile().setExecutable(true)).isTrue();
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
    }

    private ProcessBuilder launcher(String... arguments) {
        ProcessBuilder builder = new ProcessBuilder("sh", script.toString());
        builder.command().addAll(List.of(arguments));
        builder.environment().clear();
        builder.environment().putAll(environment);
        return builder;
    }

    private List<String> launch(int code, String... arguments) throws Exception {
        Process process = launcher(arguments).redirectErrorStream(true).start();
        List<String> lines = process.inputReader().lines().toList();
        assertThat(process.waitFor()).as("%s", lines).isEqualTo(code);
        return lines;
    }

    /** The AOT caches that a start passes to Java: one or none. */
    private List<Path> cache() throws Exception {
        return launch(0, "--version").stream()
                .filter(line -> line.startsWith(CACHE))
                .map(line -> Path.of(line.substring(CACHE.length())))
                .toList();
    }

    private List<String> trainings() throws IOException {
        return Files.readAllLines(folder.resolve("jre/trainings"));
    }

    @Test
    void when_aCommandStarts_then_theUsersOptionsAndArgumentsComeLast() throws Exception {
        environment.put("BIPLANE_JAVA_OPTS", "-Da=1 -Db=2");
        environment.put("BIPLANE_CLASS_PATH", "a folder:b.jar");
        assertThat(launch(0, "run", "a file.yaml"))
                .contains("-XX:+UseSerialGC", "-Xmx2g", "-XX:-OmitStackTraceInFastThrow")
                .contains("-Dbiplane.class.path=a folder:b.jar")
                .endsWith("-Da=1", "-Db=2", "-jar", "" + root.resolve(JAR), "run", "a file.yaml");
    }

    @Test
    void when_aCommandMakesManyRuns_then_itGetsTheirFlags() throws Exception {
        String[] many = {"-Xmx3g", "-Xmn1400m", "-XX:FreqInlineSize=100"};
        assertThat(launch(0, "swarm", "x.yaml")).contains(many);
        assertThat(launch(0, "run", "x.yaml", "--seeds=1..9")).contains(many);
        assertThat(launch(0, "run", "x.yaml")).doesNotContain(many);
    }

    @ParameterizedTest
    @CsvSource({
        "BIPLANE_JAVA_OPTS, -XX:+UseParallelGC, -XX:+UseSerialGC",
        "JAVA_TOOL_OPTIONS, \"-XX:+UseG1GC\", -XX:+UseSerialGC",
        "BIPLANE_JAVA_OPTS, -XX:MaxRAMPercentage=80, -Xm",
        "JDK_JAVA_OPTIONS, -Xmx512m, -Xm",
        "_JAVA_OPTIONS, -Dx=y -Xms4g, -Xm",
        "BIPLANE_JAVA_OPTS, -Xmn1g -Xmx4g, -XX:AOTCache",
        "JAVA_TOOL_OPTIONS, -Xms8m, -XX:AOTCache",
        "BIPLANE_JAVA_OPTS, -Xshare:off, -XX:AOTCache"
    })
    void when_theUserGivesAnOption_then_theLauncherLeavesOutWhatConflicts(
            String variable, String options, String conflicting) throws Exception {
        environment.put("BIPLANE_CLASS_ARCHIVE", "wait");
        assertThat(launch(0, "run")).anyMatch(flag -> flag.startsWith(conflicting));
        environment.put(variable, options);
        assertThat(launch(0, "run")).noneMatch(flag -> flag.startsWith(conflicting));
    }

    @Test
    void when_theUsersOptionsAreInAFile_then_theLauncherLeavesOutWhatConflicts() throws Exception {
        Path file = Files.writeString(
                folder.resolve("my.args"), "# -Xshare:off\n-Xmx1g\n-XX:+UseG1GC\n");
        environment.put("BIPLANE_CLASS_ARCHIVE", "wait");
        environment.put("BIPLANE_JAVA_OPTS", "@" + file);
        assertThat(launch(0, "run"))
                .doesNotContain("-XX:+UseSerialGC", "-Xmx2g")
                .anyMatch(flag -> flag.startsWith(CACHE));
    }

    @Test
    void when_theCacheIsUsed_then_theInitialHeapHasRoomForIt() throws Exception {
        environment.put("BIPLANE_CLASS_ARCHIVE", "wait");
        assertThat(launch(0, "swarm")).noneMatch(flag -> flag.startsWith(CACHE));
        assertThat(launch(0, "run")).contains("-XX:MinHeapSize=24m");
        environment.put("BIPLANE_JAVA_OPTS", "-Xmx300m");
        assertThat(launch(0, "run")).contains("-XX:MinHeapSize=24m");
    }

    /** Exit code 1 with text on standard output would mean a failed check. Runs the real Java. */
    @ParameterizedTest
    @CsvSource({
        "-Xms2g -Xmx1g, Initial heap size set to a larger value",
        "-Xmx64m -Xmn128m, [warning]"
    })
    void when_javaWarnsOrDoesNotStart_then_standardOutputIsEmpty(String options, String message)
            throws Exception {
        // The jar has a manifest and no classes, so Java ends right after its start.
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Main-Class", "Absent");
        new JarOutputStream(Files.newOutputStream(root.resolve(JAR)), manifest).close();
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("BIPLANE_JAVA_OPTS", options);
        Path errors = folder.resolve("errors");

        Process process = launcher("run").redirectError(errors.toFile()).start();

        assertThat(process.inputReader().lines()).isEmpty();
        assertThat(process.waitFor()).isOne();
        assertThat(errors).content().contains(message);
    }

    @Test
    void when_itIsLinkedOrInsideAProject_then_itRunsItsNewestJarOnItsOwnJava() throws Exception {
        Files.createFile(root.resolve("pom.xml"));
        java(root.resolve("runtime"), "26");
        Files.setLastModifiedTime(root.resolve(JAR), FileTime.fromMillis(0));
        Path newest = Files.createFile(root.resolve("lib/biplane-cli-1.jar"));
        Path bin = Files.createDirectories(folder.resolve("usr/bin"));
        Files.createSymbolicLink(bin.resolve("biplane"), Path.of("../../un packed/biplane"));
        script = Files.createSymbolicLink(folder.resolve("bin"), bin).resolve("biplane");

        assertThat(launch(0, "list"))
                .startsWith(root.resolve("runtime/bin/java").toString())
                .contains(newest.toString());
    }

    @Test
    void when_somethingIsMissing_then_theRemedyIsNamed() throws Exception {
        assertThat(launch(70, "mutants")).endsWith("biplane: run it from a source checkout");
        Files.delete(root.resolve(JAR));
        assertThat(launch(70)).endsWith("biplane: unpack the archive again");
        for (String version : List.of("1.8.0_292", "24.0.2")) {
            java(folder.resolve("jre"), version);
            assertThat(launch(70)).endsWith("biplane: install a JRE 25 or newer, or set JAVA_HOME");
        }
    }

    @Test
    void when_theUserSaysNothing_then_theCacheIsMadeOnceInTheBackground() throws Exception {
        assertThat(cache()).isEmpty();
        assertThat(folder.resolve(".cache")).as("on a CI server").doesNotExist();
        environment.remove("CI");
        // Each start takes a few milliseconds, and so does the stand-in's training.
        for (int starts = 0; starts < 2000 && cache().isEmpty(); starts++) {
            assertThat(list(folder.resolve(".cache/biplane"))).hasSize(1);
        }
        assertThat(cache()).hasSize(1);
        assertThat(trainings()).hasSize(1);
    }

    @Test
    void when_jarsOrJavaChangeOrTheCacheIsTruncated_then_itIsMadeAgain() throws Exception {
        environment.put("BIPLANE_CLASS_ARCHIVE", "wait");
        environment.put("XDG_CACHE_HOME", folder.resolve("caches").toString());
        Path first = cache().getFirst();
        assertThat(cache()).containsExactly(first);
        Files.writeString(first, "cl");
        assertThat(cache()).containsExactly(first);
        assertThat(first).hasContent("classes");
        Files.writeString(root.resolve("lib/biplane-kv-0.jar"), "patched");
        assertThat(cache()).hasSize(1).doesNotContain(first);
        java(folder.resolve("jre"), "26.0.1");
        assertThat(cache()).hasSize(1);

        assertThat(trainings()).hasSize(4);
        assertThat(list(folder.resolve("caches/biplane")))
                .as("one for each Java, and none for the former jars")
                .hasSize(2);
    }

    @Test
    void when_noCacheCanBeMade_then_commandsRunAndTheNextAttemptWaits() throws Exception {
        environment.put("BIPLANE_CLASS_ARCHIVE", "wait");
        Path broken = Files.createFile(folder.resolve("jre/is-broken"));
        assertThat(cache()).isEmpty();
        Files.delete(broken);
        assertThat(cache()).isEmpty();
        Path attempt = list(folder.resolve(".cache/biplane")).getFirst();
        Files.setLastModifiedTime(attempt, FileTime.fromMillis(0));
        assertThat(cache()).hasSize(1);
        for (String home : List.of("", script.toString())) {
            environment.put("HOME", home);
            assertThat(cache()).isEmpty();
        }
    }
}
