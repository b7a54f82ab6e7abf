package io.biplane.testbed.result;

/**
 * Totals of one operation of one load over a stretch of time.
 *
 * @param virtualCluster where it ran
 * @param load name of the load
 * @param operation such as {@code read}
 * @param ok ended ok
 * @param failed certainly did not happen: refused, or never sent
 * @param unknown sent, with an outcome that is unknown to the client
 * @param unanswered those of the errors that had no answer within their time-out, or by the end of
 *     the run
 * @param response from when it was due until it was answered, operations that ended ok; unanswered
 *     ones count as at least as long as they were waited for
 * @param service from when it was sent, likewise; what was never sent is left out
 */
public record OperationTotal(
        String virtualCluster,
        String load,
        String operation,
        long ok,
        long failed,
        long unknown,
        long unanswered,
        LatencySummary response,
        LatencySummary service) {

    /** Operations that did not end ok. */
    public long errors() {
        return failed + unknown;
    }

    /** Operations that failed with an answer. They are the only ones without a response time. */
    public long refused() {
        return ok + errors() - response.count();
    }
}
