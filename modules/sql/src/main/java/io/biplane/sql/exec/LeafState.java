package io.biplane.sql.exec;

import io.biplane.base.key.Timestamp;

/**
 * What somebody else needs to read on a transaction's behalf. Source: CockroachDB's leaf
 * transactions ({@code LeafTxnInputState}).
 *
 * @param readAt the instant of all reads
 * @param uncertainTo values above {@code readAt} up to here are in doubt; zero for a transaction
 *     that reads at a fixed time of the past
 * @param observesClocks whether later statements may follow, which need the clocks of the nodes
 *     that were visited
 */
public record LeafState(Timestamp readAt, Timestamp uncertainTo, boolean observesClocks) {
    public LeafState(Timestamp readAt, Timestamp uncertainTo) {
        this(readAt, uncertainTo, false);
    }
}
