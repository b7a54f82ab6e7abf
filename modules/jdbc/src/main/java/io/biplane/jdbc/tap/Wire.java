package io.biplane.jdbc.tap;

import java.io.IOException;

/** The byte streams between a {@link Tap} and the server. */
public interface Wire {
    /** Blocks for at least one byte; returns -1 at the end of the stream. */
    int read(byte[] target, int offset, int length) throws IOException;

    void write(byte[] source, int offset, int length) throws IOException;

    /** Breaks the connection at both ends, and discards what the client has not read. */
    void reset();
}
