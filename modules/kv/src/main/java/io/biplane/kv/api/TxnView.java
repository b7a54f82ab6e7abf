package io.biplane.kv.api;

import io.biplane.base.key.Timestamp;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/**
 * How a batch's transaction is ordered among the others.
 *
 * @param reader marks its reads in the timestamp cache, so that they do not push its own writes
 * @param readPriority its reads wait for the uncommitted writes of this priority or a higher one
 * @param commitAt the time at which its writes take effect unless they are pushed; zero for the
 *     present
 * @param isFixed whether a push fails the commit
 * @param isRepeatable whether a repeated commit gets the answer of the first. A client's commit
 *     gets {@link BatchReply.TxnAborted#POSSIBLE_REPLAY} instead, as in CockroachDB
 */
@NullMarked
public record TxnView(
        Optional<TxnId> reader,
        int readPriority,
        Timestamp commitAt,
        boolean isFixed,
        boolean isRepeatable) {
    /** The read priority that waits for no uncommitted write, as under READ COMMITTED. */
    public static final int NEVER_WAITS = TxnMeta.HIGH + 1;

    /** That of a constraint's check, which also waits for the writes that yield to other reads. */
    public static final int ALWAYS_WAITS = TxnMeta.LOW - 1;

    /** Reads wait for uncommitted writes, and writes take effect in the present. */
    public static final TxnView DEFAULT =
            new TxnView(Optional.empty(), TxnMeta.NORMAL, Timestamp.ZERO, false, true);

    /** The view of a read. */
    public static TxnView reading(Optional<TxnId> reader, int priority) {
        return new TxnView(reader, priority, Timestamp.ZERO, false, true);
    }
}
