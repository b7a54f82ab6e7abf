package io.biplane.testbed.client;

import io.biplane.testbed.detail.RangeUse;
import io.biplane.testbed.measure.Samples;

/**
 * Told of single operations as clients see them, on the simulation's thread. Times since the run's
 * zero.
 */
public interface OperationListener {
    /** Nobody listens. */
    OperationListener NONE = new OperationListener() {};

    /** An operation was sent for the first time; or is told as over next, as it never was. */
    default void begins(ClientConfig client, Pending pending) {}

    /** An operation is over, or its time is. */
    default void ended(
            ClientConfig client,
            Pending pending,
            long atNanos,
            Samples.Outcome outcome,
            Entry entry) {}

    /**
     * What was recorded of an operation.
     *
     * @param invokedLine counted from 1; 0 when it was never sent
     * @param endedLine counted from 1; 0 when nobody answered yet
     * @param error what the client was told; empty when it went well, or nobody told it anything
     * @param ranges which it used
     */
    record Entry(int invokedLine, int endedLine, String error, RangeUse ranges) {}

    /** A listener that calls this one, and then the other. */
    default OperationListener andThen(OperationListener other) {
        OperationListener first = this;
        return new OperationListener() {
            @Override
            public void begins(ClientConfig client, Pending pending) {
                first.begins(client, pending);
                other.begins(client, pending);
            }

            @Override
            public void ended(
                    ClientConfig client,
                    Pending pending,
                    long atNanos,
                    Samples.Outcome outcome,
                    Entry entry) {
                first.ended(client, pending, atNanos, outcome, entry);
                other.ended(client, pending, atNanos, outcome, entry);
            }
        };
    }
}
