package io.biplane.jdbc.agent;

import org.objectweb.asm.ClassReader;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;

/** Answers subtype questions from class files, since a transformer must not load classes. */
final class Supertypes {
    /** By class loader and internal name, the types of the JDK that a class is or inherits from. */
    private static final Map<ClassLoader, Map<String, List<Class<?>>>> KNOWN =
            Collections.synchronizedMap(new WeakHashMap<>());

    private final ClassLoader loader;
    private final Map<String, List<Class<?>>> known;

    Supertypes(ClassLoader loader) {
        this.loader = loader;
        this.known = KNOWN.computeIfAbsent(loader, _ -> new ConcurrentHashMap<>());
    }

    /** Whether a class, by its internal name, is or extends a class of the JDK. */
    boolean isA(String name, Class<?> type) {
        if (type == Object.class) {
            return true;
        }
        for (Class<?> inherited : jdkTypesOf(name)) {
            if (type.isAssignableFrom(inherited)) {
                return true;
            }
        }
        return false;
    }

    private List<Class<?>> jdkTypesOf(String name) {
        List<Class<?>> types = known.get(name);
        if (types == null) {
            types = name.startsWith("java/")
                    ? jdkType(name)
                    : parentsOf(name).stream()
                            .flatMap(parent -> jdkTypesOf(parent).stream())
                            .distinct()
                            .toList();
            known.put(name, types);
        }
        return types;
    }

    private static List<Class<?>> jdkType(String name) {
        try {
            return List.of(Class.forName(
                    name.replace('/', '.'), false, ClassLoader.getPlatformClassLoader()));
        } catch (ClassNotFoundException ofLaterJava) {
            return List.of();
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
