package io.biplane.bench.mutants;

import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/**
 * Puts changed methods into a running virtual machine and takes them out again, so that one warm
 * process can have many bugs after each other. What a class made of itself when it was initialized
 * stays as it was.
 */
public final class Redefinition {
    /** Given by the virtual machine before {@code main}; empty when it was started without. */
    private static Optional<Instrumentation> machine = Optional.empty();

    private Redefinition() {}

    /** Called by the virtual machine. */
    public static void premain(String arguments, Instrumentation instrumentation) {
        machine = Optional.of(instrumentation);
    }

    /** Whether this virtual machine was started with the {@link #agent}. */
    static boolean isPossible() {
        return machine.isPresent();
    }

    /** Makes the jar to name behind {@code -javaagent:}; it says where this class is, no more. */
    static Path agent(Path folder) throws IOException {
        Manifest manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.putValue("Premain-Class", Redefinition.class.getName());
        attributes.putValue("Can-Redefine-Classes", "true");
        // Another job's process may be reading it just now.
        Path made = Files.createTempFile(Files.createDirectories(folder), "agent", ".new");
        new JarOutputStream(Files.newOutputStream(made), manifest).close();
        return Files.move(made, folder.resolve("agent.jar"), StandardCopyOption.ATOMIC_MOVE);
    }

    /**
     * Gives classes the methods of others of the same name.
     *
     * @param folder of class files
     * @return false when they have other methods or fields, which only a new process can take;
     *     nothing was changed then
     */
    static boolean plant(Path folder) throws IOException {
        List<ClassDefinition> changed = new ArrayList<>();
        for (String name : names(folder)) {
            byte[] bytes = Files.readAllBytes(folder.resolve(name));
            changed.add(new ClassDefinition(type(name), bytes));
        }
        return redefine(changed);
    }

    /** Gives them back what the class path has. */
    static void restore(Path folder) throws IOException {
        List<ClassDefinition> own = new ArrayList<>();
        for (String name : names(folder)) {
            try (InputStream in = Redefinition.class.getClassLoader().getResourceAsStream(name)) {
                own.add(new ClassDefinition(type(name), in.readAllBytes()));
            }
        }
        if (!redefine(own)) {
            throw new IllegalStateException("the mutant cannot be removed: " + folder);
        }
    }

    private static boolean redefine(List<ClassDefinition> classes) {
        try {
            machine.orElseThrow().redefineClasses(classes.toArray(ClassDefinition[]::new));
            return true;
        } catch (UnsupportedOperationException otherShape) {
            return false;
        } catch (ClassNotFoundException | UnmodifiableClassException failure) {
            throw new IllegalStateException(failure);
        }
    }

    /** Names of resources: {@code io/biplane/…/Roles.class}. */
    private static List<String> names(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".class"))
                    .map(file -> folder.relativize(file).toString().replace('\\', '/'))
                    .sorted()
                    .toList();
        }
    }

    private static Class<?> type(String name) {
        String type = name.substring(0, name.length() - ".class".length()).replace('/', '.');
        try {
            // Initialized now: what a mutant's initializer made would outlast the mutant.
            return Class.forName(type, true, Redefinition.class.getClassLoader());
        } catch (ClassNotFoundException missing) {
            throw new IllegalStateException(missing);
        }
    }
}
