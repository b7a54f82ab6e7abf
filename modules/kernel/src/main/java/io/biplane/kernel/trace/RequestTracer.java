package io.biplane.kernel.trace;

/**
 * Follows single requests through the layers, to say later where their time went. Told on the
 * simulation's thread; must not change the simulation. What it hears is no part of the digest.
 */
public interface RequestTracer {
    /**
     * A request has reached a stage, in which it is until the next one is told.
     *
     * @param atNanos virtual instant since the start, the CPU time of the running task included
     * @param host where
     * @param queuedNanos how long the task that tells it had waited for a processor
     * @param wasHeld whether admission control caused that wait
     * @param stage what happens to the request now
     * @param request its id, equal wherever the layer tells of it
     * @param about what the stage is about: a range, a node, the request it belongs to
     */
    void reached(
            long atNanos,
            String host,
            long queuedNanos,
            boolean wasHeld,
            Stage stage,
            Object request,
            Object about);

    /**
     * The network lost a message.
     *
     * @param from sending host
     * @param to host it was meant for
     * @param verdict as {@link TraceEvent.PacketVerdict#verdict}: with the name of the rule that
     *     did it
     */
    void lost(long atNanos, String from, String to, String verdict);
}
