package io.biplane.kernel.trace;

/**
 * Learns what happens in a run, while it happens, on the simulation's thread. Must not change the
 * simulation.
 */
@FunctionalInterface
public interface TraceListener {
    /** Called once an event, in order. */
    void onEvent(TraceEvent event);

    /**
     * A message waits in an actor's mailbox from now on. Its {@link TraceEvent.Delivery} follows,
     * unless the actor ends before; what is carried out now is why.
     */
    default void onQueued(Trace.Mailboxed actor, Object message) {}

    /**
     * An actor threw. What its supervisor makes of it shows in what follows.
     *
     * @param atNanos virtual instant
     * @param actor its path: {@code /user/payments}
     */
    default void onActorFailed(long atNanos, String host, String actor, Throwable cause) {}

    /**
     * A message is lost for good, or a clock is set.
     *
     * @param what in words, behind the host's name
     * @param subject the message, or the value
     */
    default void onAside(long atNanos, String host, String what, Object subject) {}
}
