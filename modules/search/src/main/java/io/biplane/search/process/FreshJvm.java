package io.biplane.search.process;

import org.jspecify.annotations.NullMarked;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.jar.Attributes;
import java.util.jar.JarFile;

/**
 * How to start a class of this program in another JVM.
 *
 * @param javaHome the Java installation to run
 * @param flags JVM flags; of two that conflict, the later one applies
 */
@NullMarked
public record FreshJvm(Path javaHome, List<String> flags, String classPath) {
    public FreshJvm {
        flags = List.copyOf(flags);
    }

    /** This JVM's Java and class path, without flags. */
    public static FreshJvm plain() {
        return new FreshJvm(
                Path.of(System.getProperty("java.home")),
                List.of(),
                System.getProperty("java.class.path"));
    }

    /**
     * This JVM's Java, class path and flags, except agents.
     *
     * @throws IOException when the program's jar cannot be read
     */
    public static FreshJvm likeThis() throws IOException {
        FreshJvm jvm = plain();
        return jvm.inheriting(
                        flag -> !flag.startsWith("-agentlib") && !flag.startsWith("-javaagent"))
                .withFlags(opened(jvm.classPath))
                // It is over before the second compiler's better code would pay.
                .withFlags(List.of("-XX:TieredStopAtLevel=1"));
    }

    /** Appends those flags of this JVM that match. */
    public FreshJvm inheriting(Predicate<String> isInherited) {
        return withFlags(ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(isInherited)
                .toList());
    }

    /** Appends flags. */
    public FreshJvm withFlags(List<String> more) {
        List<String> all = new ArrayList<>(flags);
        all.addAll(more);
        return new FreshJvm(javaHome, all, classPath);
    }

    public FreshJvm withClassPath(String other) {
        return new FreshJvm(javaHome, flags, other);
    }

    /**
     * A process for the caller to redirect and start.
     *
     * @param program name of a class with a {@code main}
     */
    public ProcessBuilder process(String program, List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(javaHome.resolve("bin").resolve("java").toString());
        command.addAll(flags);
        command.addAll(List.of("-cp", classPath, program));
        command.addAll(arguments);
        return new ProcessBuilder(command);
    }

    /**
     * What the manifest of the program's jar opens: it does so for {@code -jar} alone, which runs
     * one class.
     */
    private static List<String> opened(String classPath) throws IOException {
        List<String> flags = new ArrayList<>();
        if (!classPath.endsWith(".jar") || classPath.contains(File.pathSeparator)) {
            return flags;
        }
        try (JarFile jar = new JarFile(classPath)) {
            Attributes manifest = jar.getManifest().getMainAttributes();
            for (String name : List.of("Add-Opens", "Add-Exports")) {
                String packages = manifest.getValue(name);
                for (String one : packages == null ? new String[0] : packages.split(" ")) {
                    flags.add("--" + name.toLowerCase(Locale.ROOT));
                    flags.add(one + "=ALL-UNNAMED");
                }
            }
        }
        return flags;
    }
}
