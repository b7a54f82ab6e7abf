package io.biplane.bench.mutants;

import io.biplane.storage.file.FileTrees;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * The product's sources by class, wherever their packages stand, and how they are changed and
 * compiled apart from it.
 */
final class Sources {
    private final Path root;
    private final List<Path> files;

    private Sources(Path root, List<Path> files) {
        this.root = root;
        this.files = files;
    }

    /**
     * The modules' main sources below a checkout.
     *
     * @throws IOException when there are none
     */
    static Sources below(Path root) throws IOException {
        try (Stream<Path> walk = Files.walk(root.resolve("modules"))) {
            return new Sources(
                    root,
                    walk.filter(file -> slashed(file).contains("/src/main/java/"))
                            .filter(file -> slashed(file).endsWith(".java"))
                            .sorted()
                            .toList());
        }
    }

    private static String slashed(Path file) {
        return file.toString().replace('\\', '/');
    }

    /** The checkout itself. */
    Path root() {
        return root;
    }

    /** A file of the checkout as text. */
    static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private List<Path> of(String type) {
        return files.stream()
                .filter(file -> slashed(file).endsWith("/" + type + ".java"))
                .toList();
    }

    /** Why a change does not fit the sources as they are; empty when it does. */
    Optional<String> misfit(Change change) {
        List<Path> found = of(change.type());
        if (found.size() != 1) {
            return Optional.of(
                    found.isEmpty()
                            ? "there is no class " + change.type()
                            : "there are several classes " + change.type()
                                    + "; write the last part of the package before it, and a /");
        }
        int times = read(found.get(0)).split(Pattern.quote(change.find()), -1).length - 1;
        return times == 1
                ? Optional.empty()
                : Optional.of(
                        change.type() + " has " + times + " times, not once: " + change.find());
    }

    /** The changed texts by class; each change has to fit. */
    Map<String, String> changed(List<Change> changes) {
        Map<String, String> texts = new TreeMap<>();
        for (Change change : changes) {
            misfit(change).ifPresent(reason -> {
                throw new IllegalArgumentException(reason);
            });
            String text = texts.computeIfAbsent(change.type(), type -> read(of(type).get(0)));
            texts.put(change.type(), text.replace(change.find(), change.replace()));
        }
        return texts;
    }

    /** Whether this Java has a compiler. */
    static boolean canCompile() {
        return ToolProvider.getSystemJavaCompiler() != null;
    }

    /**
     * Compiles changed sources.
     *
     * @param texts by class, as {@link #changed} has them
     * @param folder in which they are put, with their classes in {@code classes}
     * @return what the compiler refused, an error a line; empty when it took everything
     */
    static List<String> compile(Map<String, String> texts, Path folder, String classPath)
            throws IOException {
        Path classes = Files.createDirectories(folder.resolve("classes"));
        // All that lies there is planted, also what an earlier form of the bug has changed.
        FileTrees.deleteInside(classes);
        List<File> sources = new ArrayList<>();
        for (Map.Entry<String, String> changed : texts.entrySet()) {
            Path source = folder.resolve(changed.getKey() + ".java");
            Files.createDirectories(source.getParent());
            Files.writeString(source, changed.getValue(), StandardCharsets.UTF_8);
            sources.add(source.toFile());
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        DiagnosticCollector<JavaFileObject> told = new DiagnosticCollector<>();
        List<String> options =
                List.of("-proc:none", "-nowarn", "-g", "-cp", classPath, "-d", classes.toString());
        try (StandardJavaFileManager manager =
                compiler.getStandardFileManager(told, null, StandardCharsets.UTF_8)) {
            compiler.getTask(
                            null,
                            manager,
                            told,
                            options,
                            null,
                            manager.getJavaFileObjectsFromFiles(sources))
                    .call();
        }
        return told.getDiagnostics().stream()
                .filter(one -> one.getKind() == Diagnostic.Kind.ERROR)
                .map(one -> one.toString().strip())
                .toList();
    }
}
