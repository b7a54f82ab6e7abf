package io.biplane.search.process;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.jar.Attributes;
import java.util.jar.JarFile;

/** How to start a class of this program in a virtual machine of its own, with this one's flags. */
public final class FreshJvm {
    private FreshJvm() {}

    /**
     * The command line, to which the program's arguments are added.
     *
     * @param program name of a class with a {@code main}
     * @throws IOException when the program's jar cannot be read
     */
    public static List<String> command(String program) throws IOException {
        String classPath = System.getProperty("java.class.path");
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(flag -> !flag.startsWith("-agentlib") && !flag.startsWith("-javaagent"))
                .forEach(command::add);
        command.addAll(opened(classPath));
        command.addAll(List.of(
                // It is over before the second compiler's better code would pay.
                "-XX:TieredStopAtLevel=1", "-cp", classPath, program));
        return command;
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
