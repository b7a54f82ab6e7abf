package io.biplane.storage.file;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Calls of which none is made after one has failed. The change of a failed write may be in memory
 * and not in the file, and nothing may be built on it. A failed force may have dropped the pages it
 * was to write, and the next one succeeds without them. Source: Rebello et al., "Can Applications
 * Recover from fsync Failures?" (USENIX ATC 2020).
 */
final class FailStopCalls implements FileCalls {
    private final FileCalls calls;
    /** Held by a force: of two at the same time only one would be told of the failure. */
    private final Object forcing = new Object();

    /** Null while none has failed. */
    private volatile IOException failure;

    private interface Call {
        void make() throws IOException;
    }

    FailStopCalls(FileCalls calls) {
        this.calls = calls;
    }

    private void make(Call call) throws IOException {
        if (failure != null) {
            throw new IOException(
                    "the files have to be opened again, after: " + failure.getMessage(), failure);
        }
        try {
            call.make();
        } catch (IOException failed) {
            failure = failed;
            throw failed;
        }
    }

    @Override
    public void write(Path file, long at, byte[] bytes) throws IOException {
        make(() -> calls.write(file, at, bytes));
    }

    @Override
    public void force(Path file) throws IOException {
        synchronized (forcing) {
            make(() -> calls.force(file));
        }
    }

    @Override
    public void move(Path from, Path to) throws IOException {
        make(() -> calls.move(from, to));
    }

    @Override
    public void delete(Path file) throws IOException {
        make(() -> calls.delete(file));
    }

    @Override
    public void forceDirectory(Path directory) throws IOException {
        make(() -> calls.forceDirectory(directory));
    }

    @Override
    public void close() throws IOException {
        calls.close();
    }
}
