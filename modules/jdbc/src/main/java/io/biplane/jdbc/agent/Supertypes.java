package io.biplane.jdbc.agent;

import org.objectweb.asm.ClassReader;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** Answers subtype questions from class files, since a transformer must not load classes. */
record Supertypes(ClassLoader loader) {
    private static final String OBJECT = "java/lang/Object";

    /** Whether a class, by its internal name, is or extends a class of the JDK. */
    boolean isA(String name, Class<?> type) {
        if (type == Object.class) {
            return true;
        }
        if (name.startsWith("java/")) {
            return isJdkSubtype(name, type);
        }
        return parentsOf(name).stream()
                .anyMatch(parent -> !parent.equals(OBJECT) && isA(parent, type));
    }

    private static boolean isJdkSubtype(String name, Class<?> type) {
        try {
            return type.isAssignableFrom(Class.forName(
                    name.replace('/', '.'), false, ClassLoader.getPlatformClassLoader()));
        } catch (ClassNotFoundException ofLaterJava) {
            return false;
        }
    }

    private List<String> parentsOf(String name) {
        try (InputStream in = loader.getResourceAsStream(name + ".class")) {
            if (in == null) {
                return List.of();
            }
            ClassReader reader = new ClassReader(in);
            List<String> parents = new ArrayList<>(List.of(reader.getInterfaces()));
            parents.add(reader.getSuperName());
            return parents;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
