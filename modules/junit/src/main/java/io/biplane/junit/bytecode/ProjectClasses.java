package io.biplane.junit.bytecode;

import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The classes of a test's project: those that lie beside the test, and those in any other folder of
 * its class path, but for Biplane's own. Builds and IDEs leave main classes in a folder, each under
 * another name, and libraries in jars.
 */
final class ProjectClasses {
    private static final String BIPLANE = "io/biplane/";

    private final ClassLoader loader;
    /** What the addresses of the classes beside the test begin with. */
    private final Optional<String> root;

    private final String allowed;
    private final Map<String, Optional<ClassCode>> known = new HashMap<>();
    private boolean hasMetAllowed;

    /** @param allowed descriptor of the annotation of what is not to be read */
    ProjectClasses(Class<?> test, String allowed) {
        String file = Type.getInternalName(test) + ".class";
        this.loader = test.getClassLoader();
        this.root = Optional.ofNullable(loader.getResource(file))
                .map(url -> url.toString().replace(file, ""));
        this.allowed = allowed;
    }

    /** Whether a class that was looked at may have code that was not read. */
    boolean hasMetAllowed() {
        return hasMetAllowed;
    }

    /** Empty for a class of a library. */
    Optional<ClassCode> find(String name) {
        return known.computeIfAbsent(name, this::read);
    }

    private Optional<ClassCode> read(String name) {
        URL url = name.startsWith("java/") ? null : loader.getResource(name + ".class");
        if (url == null || !isOwn(name, url)) {
            return Optional.empty();
        }
        try (InputStream in = url.openStream()) {
            byte[] bytes = in.readAllBytes();
            // A class file spells out the descriptor of each annotation that it has.
            hasMetAllowed |= new String(bytes, StandardCharsets.ISO_8859_1).contains(allowed);
            return Optional.of(ClassCode.read(bytes, allowed));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private boolean isOwn(String name, URL url) {
        return root.filter(url.toString()::startsWith).isPresent()
                || (url.getProtocol().equals("file") && !name.startsWith(BIPLANE));
    }

    /**
     * A class and what it inherits from, up to the first types of libraries; classes before
     * interfaces, as methods are looked for.
     */
    Set<String> ancestry(String name) {
        Set<String> all = new LinkedHashSet<>(List.of(name));
        find(name).ifPresent(code -> code.parents().forEach(one -> all.addAll(ancestry(one))));
        return all;
    }

    /** The class of the project whose code runs when an instance of a class is asked. */
    Optional<ClassCode> implementing(String type, String method) {
        List<ClassCode> declaring = ancestry(type).stream()
                .flatMap(name -> find(name).stream())
                .filter(code -> code.methods().containsKey(method)
                        && !code.methods().get(method).is(Opcodes.ACC_ABSTRACT))
                .toList();
        // An interface may be met before one that extends it.
        return declaring.stream()
                .filter(code -> declaring.stream()
                        .noneMatch(other -> !other.name().equals(code.name())
                                && ancestry(other.name()).contains(code.name())))
                .findFirst();
    }

    /** Methods of a class that libraries know, and so may call. */
    Set<String> callbacks(String type) {
        Set<String> methods = new LinkedHashSet<>();
        for (String name : ancestry(type)) {
            if (find(name).isEmpty()) {
                addCallbacks(name, methods);
            }
        }
        return methods;
    }

    private void addCallbacks(String library, Set<String> methods) {
        try {
            addCallbacks(Class.forName(library.replace('/', '.'), false, loader), methods);
        } catch (ClassNotFoundException | LinkageError incomplete) {
            // It names what is not on the class path, and is as unknown as the library's code.
        }
    }

    private static void addCallbacks(Class<?> library, Set<String> methods) {
        Arrays.stream(library.getDeclaredMethods())
                .filter(one -> (one.getModifiers() & (Modifier.STATIC | Modifier.PRIVATE)) == 0)
                .forEach(one -> methods.add(one.getName() + Type.getMethodDescriptor(one)));
        Optional.ofNullable(library.getSuperclass()).ifPresent(one -> addCallbacks(one, methods));
        Arrays.stream(library.getInterfaces()).forEach(one -> addCallbacks(one, methods));
    }
}
