package io.biplane.search.process;

import org.jspecify.annotations.NullMarked;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * How to start a class of this program in another JVM.
 *
 * @param javaHome the Java installation to run
 * @param flags JVM flags; of two that conflict, the later one applies
 */
@NullMarked
public record FreshJvm(Path javaHome, List<String> flags, String classPath) {
    /**
     * The system property that makes the command's jar run another class. Only {@code -jar} opens
     * the packages that the manifest names; opening them by flags would disable the AOT cache.
     */
    public static final String PROGRAM = "biplane.program";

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

    /** This JVM's Java, class path and flags, except agents. */
    public static FreshJvm likeThis() {
        return plain().inheriting(
                        flag -> !flag.startsWith("-agentlib") && !flag.startsWith("-javaagent"))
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
        command.addAll(
                !classPath.contains(File.pathSeparator) && BuildId.isCommand(Path.of(classPath))
                        ? List.of("-D" + PROGRAM + "=" + program, "-jar", classPath)
                        : List.of("-cp", classPath, program));
        command.addAll(arguments);
        return new ProcessBuilder(command);
    }

    /** Runs the {@code main} of the class of this name in this JVM, and throws what it throws. */
    public static void runMain(String program, String[] arguments) throws Throwable {
        try {
            Class.forName(program).getMethod("main", String[].class).invoke(null, (Object)
                    arguments);
        } catch (InvocationTargetException failed) {
            throw failed.getCause();
        }
    }
}
