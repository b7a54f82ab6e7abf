package io.biplane.bench.cluster;

import io.biplane.storage.file.FileTrees;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Folders for runs whose files nobody reads. */
public final class Folders {
    private Folders() {}

    /** A new one. */
    public static Path temporary() {
        try {
            return Files.createTempDirectory("biplane-bench");
        } catch (IOException full) {
            throw new UncheckedIOException(full);
        }
    }

    /** Removes it with all that lies in it. */
    public static void remove(Path folder) {
        try {
            FileTrees.delete(folder);
        } catch (IOException left) {
            throw new UncheckedIOException(left);
        }
    }
}
