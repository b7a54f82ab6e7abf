package io.biplane.cli.start;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import picocli.CommandLine;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The command line's library, as it is delivered and as a build writes it again. */
@Tag("slow")
class RenewedClassesTest {
    private static final String LIBRARY = Path.of(CommandLine.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .getPath())
            .toString();

    @TempDir
    private Path folder;

    private static String java(String... arguments) throws Exception {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(Arrays.asList(arguments));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return text;
    }

    /** The log of class loading and verification of a program that has an archive of its own. */
    private String sources(String classPath) throws Exception {
        String archive = folder.resolve("classes.jsa").toString();
        String[] program = {"-cp", classPath, "picocli.AutoComplete", "--help"};
        java(with("-XX:ArchiveClassesAtExit=" + archive, program));
        return java(with(
                "-XX:SharedArchiveFile=" + archive,
                with("-Xlog:class+load,verification", program)));
    }

    private static String[] with(String option, String... program) {
        return Stream.concat(Stream.of(option), Arrays.stream(program)).toArray(String[]::new);
    }

    @Test
    void when_theLibraryIsWrittenAgain_then_itWorksAndIsArchived() throws Exception {
        String written = java(
                "--add-opens=java.base/java.lang=ALL-UNNAMED",
                "--add-opens=java.base/java.lang.reflect=ALL-UNNAMED",
                "--add-exports=java.base/sun.nio.ch=ALL-UNNAMED",
                "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED",
                "--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                StartFiles.class.getName(),
                folder.toString(),
                LIBRARY);
        assertThat(written).contains("classes of picocli renewed");
        String both = folder.resolve("generated.jar") + File.pathSeparator + LIBRARY;
        assertThat(sources(both))
                .contains("Usage: picocli.AutoComplete")
                .contains("picocli.CommandLine source: shared objects file")
                .doesNotContain("Verifying class picocli.CommandLine with old format");
        assertThat(sources(LIBRARY))
                .contains("Verifying class picocli.CommandLine with old format");
    }
}
