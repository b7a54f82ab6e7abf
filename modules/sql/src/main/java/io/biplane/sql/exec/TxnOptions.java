package io.biplane.sql.exec;

import io.biplane.base.key.Timestamp;

import java.util.Optional;

/**
 * What a session knows about a transaction when it begins.
 *
 * @param isReadOnly no write will be buffered
 * @param isImplicit one statement, committed right after it; the adapter may use a single batch
 * @param attempt 0 for the first try, counted up with each automatic retry of a statement
 * @param uncertainTo {@link KvConnection#uncertainTo} when the statement began, for all its tries:
 *     with a new one each, those of a long read beside writes would never end. Empty: as of the
 *     first read
 * @param asOf the fixed time of all reads, which has no uncertainty. Empty: the present
 */
public record TxnOptions(
        boolean isReadOnly,
        boolean isImplicit,
        int attempt,
        Optional<Timestamp> uncertainTo,
        Optional<Timestamp> asOf) {
    /** First try of a transaction opened by BEGIN. */
    public static final TxnOptions EXPLICIT = new TxnOptions(false, false, 0);

    /** One that reads the present. */
    public TxnOptions(
            boolean isReadOnly, boolean isImplicit, int attempt, Optional<Timestamp> uncertainTo) {
        this(isReadOnly, isImplicit, attempt, uncertainTo, Optional.empty());
    }

    /** One that only reads, at a time above zero and not in the future. */
    public static TxnOptions asOf(Timestamp at) {
        return new TxnOptions(true, false, 0, Optional.empty(), Optional.of(at));
    }

    /** One whose uncertainty is that of its first read. */
    public TxnOptions(boolean isReadOnly, boolean isImplicit, int attempt) {
        this(isReadOnly, isImplicit, attempt, Optional.empty());
    }

    /** A statement of its own. */
    public static TxnOptions implicit(boolean isReadOnly, int attempt) {
        return new TxnOptions(isReadOnly, true, attempt);
    }
}
