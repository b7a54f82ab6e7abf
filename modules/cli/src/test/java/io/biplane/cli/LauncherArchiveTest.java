package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The launcher script in an unpacked archive: which Java it takes, and when it has an archive of
 * classes made. A {@code java} stands for Java that prints its arguments and writes the archives it
 * is asked for.
 */
class LauncherArchiveTest {
    private static final String JAVA = """
            #!/bin/sh
            for each in "$@"; do
                case $each in
                    -XX:ArchiveClassesAtExit=*)
                        echo made >>"${0%/*}/../trainings"
                        [ -f "${0%/*}/../is-broken" ] || echo classes >"${each#*=}"
                        ;;
                esac
            done
            printf '%s\\n' "$0" "$@"
            """;

    private static final String ARCHIVE = "-XX:SharedArchiveFile=";

    @TempDir
    private Path folder;

    private Path root;

    @BeforeEach
    void layOut() throws Exception {
        root = Files.createDirectory(folder.toRealPath().resolve("unpacked"));
        Files.copy(Path.of("..", "..", "biplane"), root.resolve("biplane"));
        Files.createDirectories(root.resolve("lib/start"));
        Files.createFile(root.resolve("lib/biplane-cli-0.jar"));
        Files.writeString(root.resolve("lib/start/build-id"), "3fa9c1d2\n");
        java(folder.resolve("jre"), "25.0.3");
    }

    private static void java(Path home, String version) throws IOException {
        Path java = Files.createDirectories(home.resolve("bin")).resolve("java");
        Files.writeString(java, JAVA);
        assertThat(java.toFile().setExecutable(true)).isTrue();
        Files.writeString(
                home.resolve("release"),
                "JAVA_VERSION=\"" + version + "\"\nJAVA_RUNTIME_VERSION=\"" + version + "\"\n");
    }

    private String launch(int code, Map<String, String> environment) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder("sh", root.resolve("biplane").toString(), "--version");
        builder.environment().clear();
        builder.environment().put("JAVA_HOME", folder.resolve("jre").toString());
        builder.environment().put("HOME", folder.toString());
        builder.environment().putAll(environment);
        Process process = builder.redirectErrorStream(true).start();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(text).isEqualTo(code);
        return text;
    }

    /** How often an archive of classes was made, or tried. */
    private long trainings() throws IOException {
        Path file = folder.resolve("jre/trainings");
        return Files.exists(file) ? Files.readAllLines(file).size() : 0;
    }

    private static Map<String, String> waiting(String... more) {
        return more.length == 0
                ? Map.of("BIPLANE_CLASS_ARCHIVE", "wait")
                : Map.of("BIPLANE_CLASS_ARCHIVE", "wait", more[0], more[1]);
    }

    @Test
    void when_itIsWaitedFor_then_theFirstStartHasItAndNoOtherMakesOne() throws Exception {
        assertThat(launch(0, waiting()))
                .contains(ARCHIVE + folder.toRealPath() + "/.cache/biplane");
        assertThat(launch(0, waiting())).contains(ARCHIVE);
        assertThat(trainings()).isEqualTo(1);
    }

    /** As a user meets it: the command does not wait. */
    @Test
    void when_theUserSaysNothing_then_itIsMadeBehindTheCommandForTheNextStart() throws Exception {
        assertThat(launch(0, Map.of())).doesNotContain(ARCHIVE);
        Path caches = folder.resolve(".cache/biplane");
        try (WatchService watch = caches.getFileSystem().newWatchService()) {
            caches.register(watch, ENTRY_DELETE);
            while (Files.exists(caches.resolve("making"))) {
                WatchKey gone = watch.poll(2, TimeUnit.MINUTES);
                assertThat(gone).as("it is made in the end").isNotNull();
                gone.pollEvents();
                gone.reset();
            }
        }
        assertThat(launch(0, Map.of())).contains(ARCHIVE);
        assertThat(trainings()).isEqualTo(1);
    }

    /** Else every start would cost a training. */
    @Test
    void when_noneCanBeMade_then_itIsNotTriedAgain() throws Exception {
        Files.createFile(folder.resolve("jre/is-broken"));
        assertThat(launch(0, waiting())).doesNotContain(ARCHIVE);
        assertThat(launch(0, waiting())).doesNotContain(ARCHIVE);
        assertThat(trainings()).isEqualTo(1);
    }

    @Test
    void when_javaOrJarsAreOthers_then_oneIsMadeForThem() throws Exception {
        launch(0, waiting());
        Files.writeString(root.resolve("lib/start/build-id"), "00000000\n");
        assertThat(launch(0, waiting())).contains(ARCHIVE);
        java(folder.resolve("jre"), "26.0.1");
        assertThat(launch(0, waiting())).contains(ARCHIVE);
        assertThat(trainings()).isEqualTo(3);
        try (Stream<Path> left = Files.list(folder.resolve(".cache/biplane"))) {
            assertThat(left.toList())
                    .as("one for each Java, and none of the former jars")
                    .hasSize(2);
        }
    }

    @Test
    void when_itIsCutShortOrItsJarsAreCopies_then_itIsMadeAnew() throws Exception {
        String used = launch(0, waiting())
                .lines()
                .filter(line -> line.startsWith(ARCHIVE))
                .findFirst()
                .orElseThrow();

        Files.writeString(Path.of(used.substring(ARCHIVE.length())), "cl");
        assertThat(launch(0, Map.of("CI", "true"))).doesNotContain(ARCHIVE);
        assertThat(launch(0, waiting())).contains(ARCHIVE);
        Files.setLastModifiedTime(root.resolve("lib/biplane-cli-0.jar"), FileTime.fromMillis(0));
        assertThat(launch(0, waiting())).contains(ARCHIVE);
        assertThat(launch(0, waiting())).contains(ARCHIVE);

        assertThat(trainings()).isEqualTo(3);
    }

    @Test
    void when_itIsUnpackedIntoAProject_then_thatIsNotBuilt() throws Exception {
        Files.createFile(root.resolve("pom.xml"));

        assertThat(launch(0, Map.of("CI", "true"))).contains(root.resolve("lib").toString());
    }

    @Test
    void when_aShellFindsItOnThePath_then_itFindsItsJars() throws Exception {
        Assumptions.assumeTrue(Files.exists(Path.of("/bin/bash")), "bash looks there for a script");
        assertThat(root.resolve("biplane").toFile().setExecutable(true)).isTrue();
        ProcessBuilder builder =
                new ProcessBuilder("/bin/bash", "biplane").directory(folder.toFile());
        builder.environment()
                .putAll(Map.of(
                        "PATH",
                        root + ":/usr/bin:/bin",
                        "JAVA_HOME",
                        folder.resolve("jre").toString(),
                        "CI",
                        "true",
                        "JAVA_TOOL_OPTIONS",
                        "\"-XX:+UseG1GC\""));

        byte[] printed =
                builder.redirectErrorStream(true).start().getInputStream().readAllBytes();

        assertThat(new String(printed, StandardCharsets.UTF_8))
                .contains(root.resolve("lib").toString())
                .doesNotContain("UseSerialGC");
    }

    @Test
    void when_itsMakerHasNeverSaidWhoItIs_then_itIsWaitedForAnHour() throws Exception {
        Path making = Files.createDirectories(folder.resolve(".cache/biplane/making"));
        launch(0, waiting());
        assertThat(making).exists();
        Files.setLastModifiedTime(making, FileTime.fromMillis(0));
        launch(0, waiting());
        assertThat(launch(0, waiting())).contains(ARCHIVE);
    }

    /** As in a merged {@code /usr}. */
    @Test
    void when_aRelativeLinkLiesInALinkedFolder_then_itFindsItsJars() throws Exception {
        Path lib = root.resolve("lib");
        Path bin = Files.createDirectories(folder.resolve("usr/bin"));
        Files.createSymbolicLink(bin.resolve("biplane"), Path.of("../../unpacked/biplane"));
        root = Files.createSymbolicLink(folder.resolve("bin"), Path.of("usr/bin"));
        assertThat(launch(0, Map.of("CI", "true"))).contains(lib.toString());
    }

    @Test
    void when_theUserHasAFolderForCaches_then_itIsThere() throws Exception {
        String caches = folder.toRealPath().resolve("caches").toString();
        assertThat(launch(0, waiting("XDG_CACHE_HOME", caches))).contains(ARCHIVE + caches);
    }

    /** A maker that was ended, as by a power loss, is not waited for without end. */
    @Test
    void when_itsMakerWasEnded_then_theStartAfterTheNextMakesIt() throws Exception {
        Path caches = folder.resolve(".cache/biplane");
        Files.createDirectories(caches.resolve("making"));
        Process ended = new ProcessBuilder("true").start();
        ended.waitFor();
        Files.writeString(caches.resolve("making/process"), ended.pid() + "\n");
        Files.createDirectories(caches.resolve("new-1"));
        assertThat(launch(0, waiting())).doesNotContain(ARCHIVE);
        assertThat(launch(0, waiting())).contains(ARCHIVE);
        try (Stream<Path> left = Files.list(caches)) {
            assertThat(left.toList()).hasSize(1);
        }
    }

    @Test
    void when_itIsABuildServersOrSwitchedOff_then_noneIsMade() throws Exception {
        launch(0, Map.of("CI", "true"));
        launch(0, Map.of("BIPLANE_CLASS_ARCHIVE", "off"));
        assertThat(folder.resolve(".cache")).doesNotExist();
        assertThat(trainings()).isZero();
    }

    /** Neither stops a command that needs none of it. */
    @Test
    void when_thereIsNoHomeOrItCannotBeWritten_then_itRunsWithoutOne() throws Exception {
        assertThat(launch(0, waiting("HOME", ""))).endsWith("--version\n");
        Path file = Files.createFile(folder.resolve("file"));
        assertThat(launch(0, waiting("HOME", file.toString())))
                .doesNotContain(ARCHIVE)
                .endsWith("--version\n");
    }

    @Test
    void when_theArchiveHasAJavaOfItsOwn_then_thatIsTaken() throws Exception {
        java(root.resolve("runtime"), "25.0.3");
        assertThat(launch(0, Map.of("CI", "true")))
                .startsWith(root.resolve("runtime/bin/java").toString());
    }

    @Test
    void when_javaIsTooOld_then_aJreIsAskedFor() throws Exception {
        java(folder.resolve("jre"), "11.0.2");
        assertThat(launch(70, Map.of())).contains("is too old", "install a JRE 25");
    }

    @Test
    void when_jarsAreMissing_then_theRemedyIsNamed() throws Exception {
        Files.delete(root.resolve("lib/biplane-cli-0.jar"));
        assertThat(launch(70, Map.of()))
                .contains("no jar in " + root.resolve("lib"), "unpack the archive again");
    }
}
