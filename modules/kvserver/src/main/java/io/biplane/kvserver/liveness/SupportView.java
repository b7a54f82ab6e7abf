package io.biplane.kvserver.liveness;

import io.biplane.base.id.NodeId;
import io.biplane.base.key.Timestamp;

import java.util.Optional;

/**
 * The promises of support between this node's store and others. Immutable.
 *
 * @param given what this store promised each peer
 * @param received what each peer promised this store, as far as it has heard
 * @param isHeldBack whether this store asks nobody for a long time, since a process before has
 *     asked by a clock that was ahead
 */
public record SupportView(Promises given, Promises received, boolean isHeldBack) {
    /** No promises. */
    public static final SupportView EMPTY = new SupportView(Promises.NONE, Promises.NONE);

    /** Of a store that asks for support. */
    public SupportView(Promises given, Promises received) {
        this(given, received, false);
    }

    /**
     * A promise.
     *
     * @param epoch grows with each withdrawal
     * @param expiration end of the promise; {@link Timestamp#ZERO} once withdrawn
     */
    public record Support(long epoch, Timestamp expiration) {
        public boolean isWithdrawn() {
            return expiration.isZero();
        }
    }

    /**
     * Whether this store supports a peer's: a promise is in force until it is withdrawn, even past
     * its expiration. While true, a replica here must not vote against a leader on that peer.
     */
    public boolean supports(NodeId peer) {
        Support support = given.get(peer);
        return support != null && !support.isWithdrawn();
    }

    /** What {@code peer} promised; empty when nothing is in force. */
    public Optional<Support> from(NodeId peer) {
        Support support = received.get(peer);
        return support == null || support.isWithdrawn() ? Optional.empty() : Optional.of(support);
    }
}
