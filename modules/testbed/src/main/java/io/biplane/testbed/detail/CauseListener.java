package io.biplane.testbed.detail;

import io.biplane.kv.api.TxnId;

import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Learns what led to each step of a run's operations, in numbers that it gives itself
 * ({@link io.biplane.kernel.trace.Causes}). Called on the simulation's thread; must not change the
 * simulation.
 */
public interface CauseListener {
    /**
     * Loads and timeline begin.
     *
     * @param zeroNanos when that is, in simulation time
     * @param rangeNames what people call a range, by its id; to be asked while the run goes on
     */
    void begins(long zeroNanos, UnaryOperator<String> rangeNames);

    /**
     * An operation is over.
     *
     * @param causes of the steps that decided how long it took, in order of time; the last is that
     *     of its end
     * @param path gives its way through the layers, by what people call ranges
     */
    void ended(
            Operation operation, int[] causes, Function<UnaryOperator<String>, OperationPath> path);

    /**
     * An operation of a client.
     *
     * @param line of {@code history.jsonl}, from 1, in which it was invoked; 0 when it was never
     *     sent
     * @param endedLine the same of its end
     * @param client such as {@code kv-3}
     * @param transactions whose batches it has sent
     * @param ranges that it has waited for, by their ids as {@code r7} or {@code east.r7}
     */
    record Operation(
            int line,
            int endedLine,
            String client,
            RawSample sample,
            List<TxnId> transactions,
            List<String> ranges) {
        public Operation {
            ranges = List.copyOf(ranges);
            transactions = List.copyOf(transactions);
        }
    }
}
