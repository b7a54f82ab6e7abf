package io.biplane.junit.instance;

import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ModifierSupport;
import org.junit.platform.commons.support.ReflectionSupport;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The fields that other extensions have filled in JUnit's instances of a test, and that those of
 * one seed lack. What they hold is not handed on: seeds that shared it would not be runs of their
 * own.
 */
final class InjectedFields {
    private final List<Field> empty = new ArrayList<>();

    /** Gives a seed's instance its temporary folders, inside those that JUnit deletes. */
    void fill(Object own, Object ofJUnit) {
        for (Field field : ReflectionSupport.findFields(
                own.getClass(), ModifierSupport::isNotStatic, HierarchyTraversalMode.TOP_DOWN)) {
            try {
                if (!field.trySetAccessible()
                        || field.get(own) != null
                        || field.get(ofJUnit) == null) {
                    continue;
                }
                if (AnnotationSupport.isAnnotated(field, TempDir.class)) {
                    field.set(own, folderIn(field.get(ofJUnit)));
                } else {
                    empty.add(field);
                }
            } catch (IllegalAccessException closed) {
                throw new IllegalStateException(closed);
            }
        }
    }

    private static Object folderIn(Object pathOrFile) {
        try {
            return pathOrFile instanceof File file
                    ? Files.createTempDirectory(file.toPath(), "seed").toFile()
                    : Files.createTempDirectory((Path) pathOrFile, "seed");
        } catch (IOException full) {
            throw new UncheckedIOException(full);
        }
    }

    /** What a test has thrown; its mistake, when it has used one of the fields that stay empty. */
    Throwable explained(Throwable thrown) {
        return empty.stream()
                .filter(field -> thrown instanceof NullPointerException
                        && String.valueOf(thrown.getMessage())
                                .endsWith("." + field.getName() + "\" is null"))
                .findFirst()
                .<Throwable>map(field -> new TestMistake(
                        "another extension fills the field '" + field.getName()
                                + "', but not in the separate instance of each seed; create its value in a @BeforeEach",
                        thrown))
                .orElse(thrown);
    }
}
