package io.biplane.testkit;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Another virtual machine beside the test's: the same Java and class path, and those of its flags
 * that Chronicle Map needs or that save time. For what one process cannot show: that it can be
 * killed, and that nothing hangs on what a process has in its memory.
 */
public final class ChildJvm {
    private ChildJvm() {}

    /** Starts {@code main} when told to; {@code flags} come before it, {@code arguments} after. */
    public static ProcessBuilder of(Class<?> main, List<String> flags, List<String> arguments) {
        return of(classPath(), main, flags, arguments);
    }

    /** As above, with a class path of its own. */
    public static ProcessBuilder of(
            String classPath, Class<?> main, List<String> flags, List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(flag -> flag.startsWith("--add-")
                        || flag.startsWith("-XX:MetaspaceSize")
                        || flag.equals("-XX:+UseTransparentHugePages")
                        || flag.startsWith("-Dchronicle")
                        || flag.startsWith("--sun-misc-unsafe"))
                .forEach(command::add);
        command.add("-XX:+UseSerialGC");
        command.addAll(flags);
        command.addAll(List.of("-cp", classPath, main.getName()));
        command.addAll(arguments);
        return new ProcessBuilder(command);
    }

    /** The test's class path; Surefire hides it behind a jar of its own. */
    public static String classPath() {
        return System.getProperty(
                "surefire.test.class.path", System.getProperty("java.class.path"));
    }
}
