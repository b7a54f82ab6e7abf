package io.biplane.sqlserver.transaction;

import io.biplane.base.async.Promise;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;
import io.biplane.sql.admin.TableLeases;

import java.util.Optional;
import java.util.SortedMap;

/**
 * A SQL server's leases on the descriptors of tables, as its transactions see them. A schema change
 * waits for the leases on what it has replaced.
 */
public interface DescriptorLeases {
    /** For who writes to no table. */
    DescriptorLeases NONE = new DescriptorLeases() {
        @Override
        public Optional<Lease> held() {
            return Optional.empty();
        }

        @Override
        public Promise<Optional<Lease>> acquire(KvPort port) {
            throw new InvariantViolation("only a SQL server writes to tables");
        }

        @Override
        public Runnable use(Lease lease, SortedMap<Key, Long> guards) {
            throw new InvariantViolation("only a SQL server has leases");
        }
    };

    /** The server's leases, together with those of one session's transaction. */
    interface OfSession extends DescriptorLeases, TableLeases {}

    /**
     * The right to write by descriptors.
     *
     * @param expiration no commit under it takes effect at this time or later
     * @param versions of descriptors; others count once they have been read
     */
    record Lease(Timestamp expiration, DescriptorVersions versions) {}

    /** The server's lease, unless it has run out. */
    Optional<Lease> held();

    /**
     * A lease for one commit, over the caller's own port. Empty when it cannot be written; fails
     * when it cannot be read.
     */
    Promise<Optional<Lease>> acquire(KvPort port);

    /**
     * A commit by these versions of descriptors begins.
     *
     * @return to be run when its outcome is known
     */
    Runnable use(Lease lease, SortedMap<Key, Long> guards);
}
