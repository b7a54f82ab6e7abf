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
 */
@NullMarked
public record TxnRules(
        boolean isReadCommitted,
        boolean passesWrites,
        boolean locksShared,
        boolean locksReferenced,
        boolean replicatesLocks,
        boolean buffersWrites,
        boolean keepsTimestamp) {
    /** Of jobs and other transactions that no client has begun. */
    public static final TxnRules INTERNAL =
            new TxnRules(false, false, true, true, false, true, false);

    /**
     * The rules of a statement with these locking clauses. If one may not wait, neither may the
     * scan that finds its rows. Such a statement's reads may go unvalidated, so it locks what it
     * references.
     */
    public TxnRules forStatement(List<RowLock> locks) {
        return locks.stream().anyMatch(lock -> lock.policy() != RowLock.Wait.BLOCK && takes(lock))
                ? new TxnRules(
                        isReadCommitted,
                        true,
                        locksShared,
                        true,
                        replicatesLocks,
                        buffersWrites,
                        keepsTimestamp)
                : this;
    }

    /**
     * The rules of a statement outside a transaction that writes to a table with partitions. A
     * commit in the present would visit every region that it has read a second time.
     */
    public TxnRules acrossRegions() {
        return new TxnRules(
                isReadCommitted,
                passesWrites,
                locksShared,
                locksReferenced,
                replicatesLocks,
                buffersWrites,
                !isReadCommitted);
    }

    /** Whether a read that asks for this lock takes it. Skipping rows needs their locks. */
    public boolean takes(RowLock lock) {
        return switch (lock.strength()) {
            case SHARED -> locksShared || lock.policy() == RowLock.Wait.SKIP_LOCKED;
            case EXCLUSIVE -> true;
            case REFERENCED -> locksReferenced;
        };
    }
}
