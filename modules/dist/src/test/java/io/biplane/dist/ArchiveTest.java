package io.biplane.dist;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.BiplaneEngine;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.RunRequest;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The delivery archive, unpacked in an empty folder; with a Java of its own or without. */
class ArchiveTest {
    private static final Pattern LINK_UPWARDS = Pattern.compile("]\\((\\.\\./[^)#]*)");

    /** The smallest run that stores data in Chronicle Map. */
    static final String SCENARIO = """
            scenario: next to nothing
            clusters: { e: { nodes: 3, storage: chronicle, virtual_clusters: { main: { ranges: 1 } } } }
            load: { kv: { workload: kv, clients: 1, rate: 10/s, keys: 2 } }
            horizon: 1s
            """;

    @TempDir
    private static Path folder;

    private static Unpacked archive;

    @BeforeAll
    static void unpack() throws Exception {
        archive = Unpacked.into(
                Files.createDirectory(folder.resolve("unpacked")),
                Path.of(System.getProperty("biplane.archive")));
    }

    private boolean hasJava() {
        return Files.exists(archive.root().resolve("runtime"));
    }

    private static List<String> names(Path folder) throws Exception {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.map(entry -> entry.getFileName().toString()).toList();
        }
    }

    @Test
    void when_itIsUnpacked_then_itHoldsWhatIsPromised() throws Exception {
        List<String> promised = new ArrayList<>(List.of(
                "LICENSE",
                "NOTICE",
                "README.md",
                "biplane",
                "docs",
                "examples",
                "lessons",
                "lib",
                "scenarios",
                "simulations"));
        if (hasJava()) {
            promised.add("runtime");
        }
        assertThat(names(archive.root())).containsExactlyInAnyOrderElementsOf(promised);
    }

    @Test
    void when_itsDocsAreRead_then_allLinksLeadSomewhereButThoseIntoBiplanesOwnCode()
            throws Exception {
        List<Path> pages;
        try (Stream<Path> files = Files.walk(archive.root().resolve("docs"))) {
            pages = files.filter(file -> file.toString().endsWith(".md")).toList();
        }
        List<Path> linked = new ArrayList<>();
        for (Path page : pages) {
            LINK_UPWARDS
                    .matcher(Files.readString(page, StandardCharsets.UTF_8))
                    .results()
                    .forEach(link ->
                            linked.add(page.resolveSibling(link.group(1)).normalize()));
        }
        assertThat(linked)
                .filteredOn(file -> !file.startsWith(archive.root().resolve("modules")))
                .isNotEmpty()
                .allMatch(Files::exists);
    }

    /** A jar that is missing shows only when a class of it is needed, and a stale one hides. */
    @Test
    void when_theClassPathIsRead_then_allOfItIsThereAndNothingElse() throws Exception {
        Path lib = archive.root().resolve("lib");
        List<String> jars = new ArrayList<>(names(lib));
        jars.remove("start");
        List<String> command =
                jars.stream().filter(jar -> jar.startsWith("biplane-cli-")).toList();
        assertThat(command).hasSize(1);
        List<String> classPath = new ArrayList<>(command);
        try (JarFile jar = new JarFile(lib.resolve(command.get(0)).toFile())) {
            classPath.addAll(List.of(jar.getManifest()
                    .getMainAttributes()
                    .getValue(Attributes.Name.CLASS_PATH)
                    .split(" ")));
        }
        assertThat(classPath).contains("start/generated.jar");
        classPath.remove("start/generated.jar");
        assertThat(classPath).containsExactlyInAnyOrderElementsOf(jars);
        assertThat(lib.resolve("start/generated.jar")).isRegularFile();
    }

    /**
     * A Java that can run programs and not compile them: this one, kept from seeing its compiler.
     */
    private Path runtimeWithoutCompiler() throws Exception {
        Path home = folder.resolve("jre");
        Path java = Files.createDirectories(home.resolve("bin")).resolve("java");
        Path own = Path.of(System.getProperty("java.home"));
        Files.writeString(
                java,
                "#!/bin/sh\nexec '" + own.resolve("bin/java") + "' --limit-modules="
                        + System.getProperty("biplane.runtime.modules") + " \"$@\"\n");
        assertThat(java.toFile().setExecutable(true)).isTrue();
        Files.copy(own.resolve("release"), home.resolve("release"));
        return home;
    }

    /**
     * Without {@code generated.jar} this fails: Chronicle Map would compile, and finds nobody to do
     * it. The digest is that of the same run in this process.
     */
    @Test
    void when_aScenarioRunsOnAJavaWithoutCompiler_then_itIsTheRunOfTheSourceTree()
            throws Exception {
        Path file = Files.writeString(folder.resolve("small.yaml"), SCENARIO);
        RunHeader header = new RunHeader(
                ScenarioFile.load(file, Overrides.NONE).scenarios(1),
                file.toString(),
                "",
                List.of());
        String digest = new BiplaneEngine()
                .run(RunRequest.measuring(header, () -> false), RunObserver.NONE)
                .variants()
                .getFirst()
                .trace()
                .digest();
        Path empty = Files.createDirectory(folder.resolve("empty"));
        Unpacked.Ended run = archive.biplane(
                empty,
                hasJava()
                        ? Map.of()
                        : Map.of("JAVA_HOME", runtimeWithoutCompiler().toString()),
                "run",
                file.toString(),
                "--seed=1");
        assertThat(run.text()).contains("PASSED").contains("trace " + digest);
        assertThat(run.code()).isZero();
        assertThat(empty.resolve("store/latest/report.html")).isRegularFile();
    }
}
