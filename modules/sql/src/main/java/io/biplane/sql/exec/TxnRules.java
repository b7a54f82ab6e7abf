package io.biplane.sql.exec;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/**
 * How a transaction locks and commits, by its isolation level and its session's variables.
 *
 * @param passesWrites whether its plain reads pass uncommitted writes
 * @param locksShared whether {@code FOR SHARE} locks
 * @param locksReferenced whether a foreign key check locks the referenced row
 * @param replicatesLocks whether its locks survive a lease move
 * @param buffersWrites whether readers pass its writes until it commits
 * @param keepsTimestamp whether it commits at the time of its reads unless it is pushed, rather
 *     than in the present
 * @param blocksReaders whether readers wait for the rows that it locks exclusively
 */
@NullMarked
public record TxnRules(
        boolean isReadCommitted,
        boolean passesWrites,
        boolean locksShared,
        boolean locksReferenced,
        boolean replicatesLocks,
        boolean buffersWrites,
        boolean keepsTimestamp,
        boolean blocksReaders) {
    /** Of jobs and other transactions that no client has begun. */
    public static final TxnRules INTERNAL =
            new TxnRules(false, false, true, true, false, true, false, false);

    /**
     * The rules of a statement with these locking clauses. If one may not wait, neither may the
     * scan that finds its rows. Such a statement's reads may go unvalidated, so it locks what it
     * references. Readers wait for a SERIALIZABLE {@code FOR UPDATE}. Source:
     * cockroachdb/cockroach#117627.
     */
    public TxnRules forStatement(List<RowLock> locks) {
        if (locks.isEmpty()) {
            return this;
        }
        boolean mayNotWait = locks.stream()
                .anyMatch(lock -> lock.policy() == RowLock.Wait.SKIP_LOCKED
                        || (lock.policy() == RowLock.Wait.NOWAIT && takes(lock)));
        return new TxnRules(
                isReadCommitted,
                passesWrites || mayNotWait,
                locksShared,
                locksReferenced || mayNotWait,
                replicatesLocks,
                buffersWrites,
                keepsTimestamp,
                !isReadCommitted
                        && locks.stream()
                                .anyMatch(lock -> lock.strength() == RowLock.Strength.EXCLUSIVE));
    }

    /** The rules of a statement outside a transaction that does not commit in the present. */
    public TxnRules atReadTime() {
        return new TxnRules(
                isReadCommitted,
                passesWrites,
                locksShared,
                locksReferenced,
                replicatesLocks,
                buffersWrites,
                !isReadCommitted,
                blocksReaders);
    }

    /** Whether a read that asks for this lock takes it. */
    public boolean takes(RowLock lock) {
        return switch (lock.strength()) {
            case SHARED -> locksShared;
            case EXCLUSIVE -> true;
            case REFERENCED -> locksReferenced;
            case CONFLICTING -> false;
        };
    }
}
