package io.biplane.testbed.measure;

import io.biplane.testbed.measure.Samples.Outcome;
import io.biplane.testbed.result.OperationTotal;

/** What is summed up over samples. */
final class SampleTotals {
    private final Latencies response = new Latencies();
    private final Latencies service = new Latencies();
    private final long[] outcomes = new long[Outcome.values().length];
    private long neverSent;

    /** @param sentAt negative when it was never sent */
    void add(Outcome outcome, long dueAt, long sentAt, long doneAt) {
        outcomes[outcome.ordinal()]++;
        neverSent += outcome == Outcome.UNANSWERED && sentAt < 0 ? 1 : 0;
        if (outcome.isTimed()) {
            response.add(doneAt - dueAt);
            if (sentAt >= 0) {
                service.add(doneAt - sentAt);
            }
        }
    }

    OperationTotal of(String virtualCluster, String load, String operation) {
        return new OperationTotal(
                virtualCluster,
                load,
                operation,
                outcomes[Outcome.OK.ordinal()],
                outcomes[Outcome.FAILED.ordinal()] + neverSent,
                outcomes[Outcome.UNKNOWN.ordinal()]
                        + outcomes[Outcome.UNANSWERED.ordinal()]
                        - neverSent,
                outcomes[Outcome.UNANSWERED.ordinal()],
                response.summary(),
                service.summary());
    }
}
