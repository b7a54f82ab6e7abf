package io.biplane.dist;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The Dockerfile, step by step, with a folder for each stage's file system and this machine's Java
 * for that of the image: every file it names has to be there and every command to work. This is the
 * one test that makes a real AOT cache.
 */
class ImageTest {
    private static final Path FILE = Path.of("Dockerfile").toAbsolutePath();

    /** Where an image keeps what it adds to its base. */
    private static final String OPT = "/opt";

    @TempDir
    private Path folder;

    private final Map<String, String> arguments = new TreeMap<>();
    private final Map<String, String> environment = new TreeMap<>();
    private Path stage;

    /** Carries an instruction out. */
    private void carryOut(String instruction) throws Exception {
        String[] words = instruction.split(" ");
        String rest = instruction.substring(words[0].length() + 1);
        switch (words[0]) {
            case "ARG" -> put(arguments, rest);
            case "ENV" -> put(environment, inStage(rest));
            case "FROM" -> {
                environment.clear();
                environment.put("JAVA_HOME", System.getProperty("java.home"));
                environment.put("PATH", System.getenv("PATH"));
                String name = words.length == 4 ? words[3] : "last";
                stage = Files.createDirectories(folder.resolve(name));
                Files.createDirectory(stage.resolve("opt"));
            }
            case "ADD" ->
                run("tar xzf '" + FILE.resolveSibling(words[1]) + "' -C " + inStage(words[2]));
            case "COPY" -> {
                Path from = folder.resolve(words[1].replace("--from=", ""));
                run("cp -a " + from + words[2] + " " + inStage(words[3]));
            }
            case "RUN" -> run(inStage(rest));
            case "WORKDIR" -> Files.createDirectories(Path.of(stage + words[1]));
            default -> throw new IllegalArgumentException(instruction);
        }
    }

    private static void put(Map<String, String> values, String text) {
        values.put(text.substring(0, text.indexOf('=')), text.substring(text.indexOf('=') + 1));
    }

    private String inStage(String text) {
        return text.replace(OPT, stage + OPT);
    }

    private void run(String command) throws Exception {
        Unpacked.Ended ended = Unpacked.run(folder, environment, "sh", "-c", command);
        assertThat(ended.code()).as(command + "\n" + ended.text()).isZero();
    }

    private List<String> instructions() throws IOException {
        return Files.readAllLines(FILE).stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
    }

    @Tag("slow")
    @Test
    void when_theImageIsBuilt_then_aRunStartsFromTheAotCache() throws Exception {
        String entry = "ENTRYPOINT [\"";
        String command = "";
        for (String line : instructions()) {
            String instruction = line;
            for (Map.Entry<String, String> argument : arguments.entrySet()) {
                instruction =
                        instruction.replace("${" + argument.getKey() + "}", argument.getValue());
            }
            if (instruction.startsWith(entry)) {
                command = instruction.substring(entry.length(), instruction.length() - 2);
            } else {
                carryOut(instruction);
            }
        }
        Files.writeString(folder.resolve("small.yaml"), ArchiveTest.SCENARIO);
        Path logs = Files.createDirectory(folder.resolve("logs"));
        environment.put("BIPLANE_JAVA_OPTS", "-Xlog:class+load:file=logs/%p");
        Unpacked.Ended ended =
                Unpacked.run(folder, environment, inStage(command), "run", "small.yaml");
        assertThat(ended.code()).as(ended.text()).isZero();
        assertThat(ended.text()).contains("PASSED");
        try (Stream<Path> files = Files.list(logs)) {
            assertThat(files)
                    .hasSize(1)
                    .allSatisfy(log -> assertThat(Files.readAllLines(log))
                            .anyMatch(line -> line.endsWith("cli.Main source: shared objects file"))
                            .as("the kernel's stand-in, which a cached original would displace")
                            .anyMatch(line ->
                                    line.endsWith("Impl$CF source: __JVM_LookupDefineClass__")));
        }
    }
}
