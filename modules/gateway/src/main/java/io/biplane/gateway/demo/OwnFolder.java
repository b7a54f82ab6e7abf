package io.biplane.gateway.demo;

import io.biplane.storage.file.FileTrees;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** What a session keeps for itself, nobody but its owner can read, and goes with it. */
record OwnFolder(Path path) implements AutoCloseable {
    OwnFolder() throws IOException {
        this(Files.createTempDirectory("biplane"));
    }

    @Override
    public void close() throws IOException {
        FileTrees.delete(path);
    }
}
