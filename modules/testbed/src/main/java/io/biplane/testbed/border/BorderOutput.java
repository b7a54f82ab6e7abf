package io.biplane.testbed.border;

import io.biplane.kernel.trace.Hashes;
import io.biplane.kernel.trace.TraceContent;
import io.biplane.sql.types.Bytes;

/** What the simulation says to a real socket. */
public sealed interface BorderOutput extends TraceContent {
    long connection();

    /** The server's next bytes. */
    record Sent(long connection, Bytes bytes) implements BorderOutput {
        @Override
        public long traceHash() {
            return ContentHash.of(connection, bytes);
        }

        @Override
        public String toString() {
            return "Sent[connection=" + connection + ", " + bytes.array().length + " bytes]";
        }
    }

    /** The server has taken so many of the client's bytes. */
    record Taken(long connection, int count) implements BorderOutput {
        @Override
        public long traceHash() {
            return Hashes.fold(connection, count);
        }
    }

    /**
     * The connection is over.
     *
     * @param isReset whether it broke; otherwise the server closed it after what it had sent
     */
    record Closed(long connection, boolean isReset) implements BorderOutput {
        @Override
        public long traceHash() {
            return Hashes.fold(connection, isReset ? 1 : 0);
        }
    }
}
