package io.biplane.search.store;

import io.biplane.storage.file.FileTrees;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A folder for a run whose files nobody keeps; removed at the end. */
public record Aside(Path path) implements AutoCloseable {
    /** A new, empty one. */
    public static Aside create() throws IOException {
        return new Aside(Files.createTempDirectory("biplane-aside"));
    }

    @Override
    public void close() throws IOException {
        FileTrees.delete(path);
    }
}
