package io.biplane.testbed.client;

import io.biplane.testbed.measure.Samples;

import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Takes down what happens to operations. Shared by all clients of a run; they all run on the
 * simulation's thread.
 */
interface OperationRecorder {
    /**
     * A client is there.
     *
     * @param waiting what is due and not over, whenever it is asked
     */
    void started(ClientConfig client, Connection connection, Supplier<Stream<Pending>> waiting);

    /** A client has a session on a node. */
    void connected(ClientConfig client, String node, long atNanos);

    /** An operation was first sent. */
    void invoked(ClientConfig client, String node, long atNanos, Pending pending);

    /**
     * An operation was due and not sent, as the connection was refused.
     *
     * @param why SQLSTATE and text of the refusal
     */
    void refused(ClientConfig client, long atNanos, Pending pending, String why);

    /** An operation has no answer: it was never sent, or the load ended while it was under way. */
    void unanswered(ClientConfig client, long atNanos, Pending pending, String why);

    /** A statement of an operation has read all partitions of a table that is regional by row. */
    void readAllRegions(ClientConfig client, Pending pending);

    /** An operation is over. */
    void ended(ClientConfig client, String node, long atNanos, Pending pending, Ending ending);

    /**
     * How an operation ended.
     *
     * @param value what the history has of it: what was read, or what was asked for
     * @param error SQLSTATE and text; empty when it ended ok
     */
    record Ending(Samples.Outcome outcome, Object value, String error) {
        /** Without a result: the history has what was asked for. */
        static Ending without(Pending pending, Samples.Outcome outcome, String error) {
            return new Ending(outcome, pending.operation().invoked(), error);
        }
    }
}
