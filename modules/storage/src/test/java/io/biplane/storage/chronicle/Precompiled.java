package io.biplane.storage.chronicle;

import io.biplane.testkit.ChildJvm;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** Saves each child JVM the seconds that Chronicle Map takes to compile its header's class. */
public final class Precompiled {
    /** The test's class path and that class. */
    public static final String CLASS_PATH = write();

    private Precompiled() {}

    private static String write() {
        Path jar = Path.of("target/generated.jar").toAbsolutePath();
        try {
            GeneratedClasses.write(jar, ChildJvm.classPath());
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
        return ChildJvm.classPath() + File.pathSeparator + jar;
    }
}
