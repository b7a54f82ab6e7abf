package io.biplane.storage.file;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;

/**
 * What the stores do to their files, call by call: a port, so that a test can write down the order
 * and lay into a folder what any loss of power may leave of it. A write is in the page cache when
 * it returns; it is durable after a {@link #force} of its file; a file's name is durable after
 * {@link #forceDirectory}.
 *
 * <p>{@link #force} may be called on another thread than the rest.
 */
public interface FileCalls extends AutoCloseable {
    /** Writes all of {@code bytes} at that place; makes the file when it is not there. */
    void write(Path file, long at, byte[] bytes) throws IOException;

    /** Has the device keep what was written to the file. */
    void force(Path file) throws IOException;

    /** Gives a file another name, in place of whatever had it. */
    void move(Path from, Path to) throws IOException;

    /** Takes a file away if it is there. */
    void delete(Path file) throws IOException;

    /** Has the device keep which files the directory has. */
    void forceDirectory(Path directory) throws IOException;

    /** Room for more in a directory; {@code Long.MAX_VALUE} if its file system does not tell. */
    default long usableBytes(Path directory) {
        File place = directory.toFile();
        long usable = place.getUsableSpace();
        return usable == 0 && place.getTotalSpace() == 0 ? Long.MAX_VALUE : usable;
    }

    /** Closes what is open; writes nothing. */
    @Override
    void close() throws IOException;
}
