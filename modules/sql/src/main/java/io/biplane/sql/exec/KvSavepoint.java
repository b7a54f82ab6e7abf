package io.biplane.sql.exec;

import io.biplane.base.async.Promise;

import org.jspecify.annotations.NullMarked;

/**
 * A point in a {@link KvTransaction} to which it can return. Savepoints nest: returning to one
 * invalidates those that were made after it. Locks are kept until the transaction ends.
 */
@NullMarked
public interface KvSavepoint {
    /**
     * Undoes the writes since, and fails the reads that are outstanding. Completed reads are still
     * validated at commit, because the client has seen them.
     */
    void rollBack();

    /**
     * Undoes the writes and the reads since, of which the client must have seen nothing, and moves
     * the snapshot to the present. False if an earlier read has changed, or the snapshot is fixed.
     */
    default Promise<Boolean> retry() {
        return Promise.ready(false);
    }

    /**
     * The commit does not validate the reads since, except those of keys that are locked or
     * written.
     */
    default void forgetReads() {}

    /** Frees what was kept for it. Called at most once, also after the transaction's end. */
    default void release() {}
}
