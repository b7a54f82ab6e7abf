package io.biplane.kernel.host;

import java.util.Optional;

/**
 * With whom a process speaks. The first message that one process sends to a service of another
 * carries the sender's handshake; the receiver takes the connection or refuses it. Answers to what
 * came over a connection need none of their own.
 *
 * <p>Called by the network on the thread that runs the process's actors, outside any of them: an
 * implementation decides at once, and may tell actors.
 */
public interface ConnectionPolicy {
    /** What this process says of itself to the one at {@code host}. */
    WireMessage handshake(String host);

    /** Why the process at {@code host} is not listened to; empty when it is. */
    Optional<WireMessage> refusal(String host, WireMessage handshake);

    /**
     * Why a message of the process at {@code host}, which is listened to, is not taken; empty when
     * this process is who the sender {@code wanted} as it sent that.
     */
    default Optional<WireMessage> misdirected(String host, long wanted) {
        return Optional.empty();
    }

    /** Whether anybody may send to a service of this process, without a handshake. */
    default boolean isPublic(String service) {
        return false;
    }

    /** How long this process holds on to others that have a policy. */
    default ConnectionTimeouts timeouts() {
        return ConnectionTimeouts.LINUX;
    }

    /** The process at {@code host} does not listen to this one. Its messages were lost. */
    void refused(String host, WireMessage refusal);
}
