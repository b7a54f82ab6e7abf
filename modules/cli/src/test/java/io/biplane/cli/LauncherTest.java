package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;

/**
 * What the launcher script asks of the virtual machine. It runs beside a build that is only a
 * folder, with a {@code java} that prints its arguments.
 */
class LauncherTest {
    private static final String JAVA = """
            #!/bin/sh
            if [ "$1" = -version ]; then
                echo 'openjdk version "25.0.1"' >&2
            else
                printf '%s\\n' "$@"
            fi
            """;

    @TempDir
    private Path root;

    @BeforeEach
    void layOut() throws Exception {
        Files.copy(Path.of("..", "..", "biplane"), root.resolve("biplane"));
        Files.createDirectories(root.resolve("modules/cli/target/lib"));
        Files.createFile(root.resolve("modules/cli/target/lib/biplane-cli-0.jar"));
        Files.createFile(root.resolve("pom.xml"));
        Path java = root.resolve("jdk/bin/java");
        Files.createDirectories(java.getParent());
        Files.writeString(java, JAVA);
        assertThat(java.toFile().setExecutable(true)).isTrue();
    }

    private List<String> launch(Map<String, String> environment, String... arguments)
            throws Exception {
        Process process = process(environment, arguments).start();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(text).isZero();
        return text.lines().toList();
    }

    private ProcessBuilder process(Map<String, String> environment, String... arguments) {
        ProcessBuilder builder =
                new ProcessBuilder("sh", root.resolve("biplane").toString());
        builder.command().addAll(List.of(arguments));
        for (String variable : List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS")) {
            builder.environment().remove(variable);
        }
        builder.environment().remove("BIPLANE_JAVA_OPTS");
        builder.environment().put("JAVA_HOME", root.resolve("jdk").toString());
        builder.environment().put("BIPLANE_NO_BUILD", "1");
        builder.environment().putAll(environment);
        return builder.redirectErrorStream(true);
    }

    @Test
    void when_theUserSaysNothing_then_theCollectorIsSerialAndTheArgumentsComeLast()
            throws Exception {
        List<String> command = launch(Map.of(), "run", "a file.yaml", "--seed", "1");
        assertThat(command).containsOnlyOnce("-XX:+UseSerialGC").contains("-Xmx2g");
        assertThat(command.get(command.size() - 5)).endsWith("/biplane-cli-0.jar");
        assertThat(command).endsWith("run", "a file.yaml", "--seed", "1");
    }

    @Test
    void when_theUserHasClassesOfHisOwn_then_theyAreHandedOn() throws Exception {
        assertThat(launch(Map.of("BIPLANE_CLASS_PATH", "a folder:b.jar"), "run", "x.yaml"))
                .contains("-Dbiplane.class.path=a folder:b.jar");
        assertThat(launch(Map.of(), "run", "x.yaml"))
                .noneMatch(option -> option.startsWith("-Dbiplane.class.path"));
    }

    @Test
    void when_codeThrowsOften_then_itKeepsItsStackTraces() throws Exception {
        assertThat(launch(Map.of(), "swarm", "x.yaml")).contains("-XX:-OmitStackTraceInFastThrow");
    }

    @Test
    void when_aCommandMakesManyRuns_then_lessIsInlined() throws Exception {
        assertThat(launch(Map.of(), "swarm", "x.yaml")).contains("-XX:FreqInlineSize=100");
        assertThat(launch(Map.of(), "check", "x.jsonl")).doesNotContain("-XX:FreqInlineSize=100");
    }

    /**
     * Many runs leave little behind each; a heap of the user's own size has no room for a young
     * generation of ours.
     */
    @Test
    void when_aCommandMakesManyRuns_then_newObjectsHaveRoom() throws Exception {
        assertThat(launch(Map.of(), "swarm", "x.yaml")).contains("-Xmn1400m", "-Xmx3g");
        assertThat(launch(Map.of(), "run", "x.yaml", "--seeds", "1..9")).contains("-Xmn1400m");
        assertThat(launch(Map.of(), "run", "x.yaml")).doesNotContain("-Xmn1400m");
        assertThat(launch(Map.of("BIPLANE_JAVA_OPTS", "-Xmx1g"), "swarm", "x.yaml"))
                .contains("-Xmx1g")
                .doesNotContain("-Xmn1400m");
    }

    @Test
    void when_thereAreNoSources_then_mutantsSaysSo() throws Exception {
        Process process = process(Map.of(), "mutants").start();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).isEqualTo(70);
        assertThat(text).contains("mutants needs the sources, and there are none in ");
    }

    /** The virtual machine refuses two collectors, wherever the second one comes from. */
    @ParameterizedTest
    @CsvSource({
        "BIPLANE_JAVA_OPTS, -XX:+UseParallelGC",
        "BIPLANE_JAVA_OPTS, -XX:+UseSerialGC",
        "BIPLANE_JAVA_OPTS, -Xlog:gc -XX:+UseG1GC -Xms1g",
        "BIPLANE_JAVA_OPTS, -XX:+UnlockExperimentalVMOptions -XX:+UseEpsilonGC",
        "JAVA_TOOL_OPTIONS, -XX:+UseZGC",
        "_JAVA_OPTIONS, -XX:+UseG1GC",
        "JDK_JAVA_OPTIONS,  -XX:+UseShenandoahGC"
    })
    void when_theUserChoosesACollector_then_noneIsChosenBesides(String variable, String options)
            throws Exception {
        List<String> command = launch(Map.of(variable, options), "run", "x.yaml");
        long collectors = command.stream()
                .filter(option -> option.matches("-XX:\\+Use\\w+GC"))
                .count();
        assertThat(collectors).isEqualTo(variable.equals("BIPLANE_JAVA_OPTS") ? 1 : 0);
        if (variable.equals("BIPLANE_JAVA_OPTS")) {
            assertThat(command).contains(options.split(" "));
        }
    }

    /** Of two such options the virtual machine takes the later. */
    @ParameterizedTest
    @ValueSource(strings = {"-Xmx1g", "-XX:TieredStopAtLevel=4", "-Xshare:off"})
    void when_theUserGivesAnOption_then_itComesBehindTheLaunchersOwn(String option)
            throws Exception {
        List<String> command = launch(Map.of("BIPLANE_JAVA_OPTS", option), "run", "x.yaml");
        String name = option.replaceAll("(-Xmx|[=:]).*", "$1");
        int last = command.indexOf("-jar") - 1;
        assertThat(command.get(last)).isEqualTo(option);
        assertThat(command.subList(0, last)).as(name).anyMatch(other -> other.startsWith("-X"));
    }

    @Test
    void when_theUserGivesAShareOfTheMemory_then_noLargestHeapIsInTheWay() throws Exception {
        String option = "-XX:MaxRAMPercentage=80";
        assertThat(launch(Map.of("BIPLANE_JAVA_OPTS", option), "run", "x.yaml"))
                .contains(option)
                .noneMatch(other -> other.startsWith("-Xmx"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
    void when_aVariableOfJavaLimitsTheHeap_then_theLauncherSaysNothingOfIt(String variable)
            throws Exception {
        assertThat(launch(Map.of(variable, "-Xmx512m"), "swarm", "x.yaml"))
                .noneMatch(option -> option.startsWith("-Xm"));
    }

    @Test
    void when_theUserGivesTheFirstSizeOfTheHeap_then_theLargestStays() throws Exception {
        assertThat(launch(Map.of("JAVA_TOOL_OPTIONS", "-Xms3g"), "swarm", "x.yaml"))
                .filteredOn(option -> option.startsWith("-Xm"))
                .containsExactly("-Xmx3g");
    }

    @ParameterizedTest
    @CsvSource({
        "swarm, 4g, 4g",
        "run, 2500m, 2500m",
        "swarm, 2500m, 3g",
        "run, 512k, 2g",
        "run, 4194304k, 4194304k"
    })
    void when_theFirstSizeOfTheHeapIsAboveOurLargest_then_thatGrows(
            String command, String first, String largest) throws Exception {
        assertThat(launch(
                        Map.of("JAVA_TOOL_OPTIONS", "-Xms" + first + "\n-Dx=y"), command, "x.yaml"))
                .filteredOn(option -> option.startsWith("-Xm"))
                .containsExactly("-Xmx" + largest);
    }

    @Test
    void when_anEarlierVersionHasLeftItsJar_then_theNewestRuns() throws Exception {
        List<String> before = launch(Map.of(), "list");
        Path old = Path.of(before.get(before.indexOf("-jar") + 1));
        Files.setLastModifiedTime(old, FileTime.fromMillis(0));
        Path built = Files.createFile(old.resolveSibling("biplane-cli-1.jar"));

        assertThat(launch(Map.of(), "list")).contains(built.toString());
    }

    /** Other options end in GC too. */
    @Test
    void when_anOptionOnlyLooksLikeACollector_then_theLauncherStillChooses() throws Exception {
        List<String> command = launch(
                Map.of("BIPLANE_JAVA_OPTS", "-XX:+UseMaximumCompactionOnSystemGC"), "run", "x");
        assertThat(command).contains("-XX:+UseSerialGC");
    }

    private void release(String text) throws Exception {
        Files.writeString(root.resolve("jdk/release"), text);
    }

    private void javaThatIsNotAsked() throws Exception {
        Files.writeString(
                root.resolve("jdk/bin/java"), JAVA.replace("echo 'openjdk", "exit 9; echo '"));
    }

    @Test
    void when_javaWouldWarnAboutUnsafe_then_itIsAllowed() throws Exception {
        String flag = "--sun-misc-unsafe-memory-access=allow";
        release("JAVA_VERSION=\"25.0.3\"\n");
        assertThat(launch(Map.of(), "run", "x.yaml")).containsSubsequence(flag, "-jar");
    }

    @Test
    void when_theJdkSaysWhichItIs_then_itIsNotStartedToBeAsked() throws Exception {
        javaThatIsNotAsked();
        release("IMPLEMENTOR=\"Somebody\"\nJAVA_VERSION=\"26.0.2\"\n");
        assertThat(launch(Map.of(), "--version")).endsWith("--version");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.8.0_292", "17", "24.0.2"})
    void when_theJdkIsTooOld_then_itIsRefused(String version) throws Exception {
        release("JAVA_VERSION=\"" + version + "\"\n");
        Process process = process(Map.of(), "--version").start();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).isEqualTo(70);
        assertThat(text).contains("is too old", "install a JDK 25");
    }

    /** Each of the three makes an archive useless, so that it would be opened in vain. */
    @Test
    void when_theArchiveOfClassesIsOfThisBuildJavaAndPlace_then_itIsUsedAndElseNot()
            throws Exception {
        String java = "JAVA_VERSION=\"25.0.3\"\nJAVA_RUNTIME_VERSION=\"25.0.3+9\"\n";
        release(java);
        Path lib = root.toRealPath().resolve("modules/cli/target/lib");
        Path made =
                Files.createDirectories(root.toRealPath().resolve("modules/cli/target/start/any"));
        Files.createFile(made.resolve("classes.jsa"));
        Files.createDirectory(lib.resolve("start"));
        Files.writeString(lib.resolve("start/build-id"), "3fa9c1d2\nand more");
        Files.writeString(made.resolve("key"), "3fa9c1d2 25.0.3+9 " + lib + "\n");
        String archive = "-XX:SharedArchiveFile=" + made + "/classes.jsa";
        Map<String, String> mine = Map.of("BIPLANE_JAVA_OPTS", "-Xshare:off");
        assertThat(launch(mine, "run", "x"))
                .contains(archive)
                .containsSubsequence("-Xshare:auto", "-Xshare:off", "-jar");
        release(java.replace("25.0.3+9", "25.0.3+10"));
        assertThat(launch(mine, "run", "x")).doesNotContain(archive);
        release(java);
        Files.writeString(lib.resolve("start/build-id"), "00000000\nand more");
        assertThat(launch(mine, "run", "x")).doesNotContain(archive);
        Files.writeString(lib.resolve("start/build-id"), "3fa9c1d2\nand more");
        Files.writeString(made.resolve("key"), "3fa9c1d2 25.0.3+9 /elsewhere/lib\n");
        assertThat(launch(mine, "run", "x")).doesNotContain(archive);
        Files.writeString(made.resolve("key"), "3fa9c1d2 25.0.3+9 " + lib + "\n");
        assertThat(launch(mine, "run", "x")).contains(archive);
        Files.delete(made.resolve("classes.jsa"));
        assertThat(launch(mine, "run", "x")).doesNotContain(archive);
    }
}
