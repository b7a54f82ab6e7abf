package io.biplane.testbed.border;

import io.biplane.kernel.trace.Hashes;
import io.biplane.kernel.trace.TraceContent;
import io.biplane.kernel.trace.TraceName;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.port.ConnectionSecrets;

/**
 * What a real socket brings into the simulation. Numbers of connections are never used twice in a
 * session.
 */
public sealed interface BorderInput extends Outside.Command, TraceContent {
    long connection();

    /**
     * Somebody connected to a port.
     *
     * @param node whose port it is; see {@link Border#balancerOf} for a load balancer's
     * @param isLocal whether it is a unix socket
     * @param secrets drawn for this connection, outside the simulation
     */
    @TraceName("border.connected")
    record Connected(long connection, String node, boolean isLocal, ConnectionSecrets secrets)
            implements BorderInput {
        @Override
        public long traceHash() {
            // The secrets reach the digest with the bytes that the server sends.
            return Hashes.text(Hashes.fold(connection, isLocal ? 1 : 0), node);
        }
    }

    /** Bytes came, cut anywhere. */
    @TraceName("border.received")
    record Received(long connection, Bytes bytes) implements BorderInput {
        @Override
        public long traceHash() {
            return ContentHash.of(connection, bytes);
        }

        @Override
        public String toString() {
            return "Received[connection=" + connection + ", " + bytes.array().length + " bytes]";
        }
    }

    /** So many of the server's bytes are with the client's system. */
    @TraceName("border.read")
    record Read(long connection, int count) implements BorderInput {
        @Override
        public long traceHash() {
            return Hashes.fold(connection, count);
        }
    }

    /** The client is gone. */
    @TraceName("border.hung-up")
    record HungUp(long connection) implements BorderInput {
        @Override
        public long traceHash() {
            return Hashes.fold(connection, 0);
        }
    }
}
