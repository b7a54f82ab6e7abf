package io.biplane.sql.admin;

import io.biplane.base.async.Promise;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/** A session's access to the ranges of its virtual cluster. Requests are not transactional. */
@NullMarked
public interface RangePort {
    /** A replica of a range. */
    record Replica(long node, String locality, boolean isVoter, boolean isNonVoter) {}

    /**
     * A range as the addressing records describe it.
     *
     * @param replicas ordered by node
     * @param splitEnforcedUntil zero if no user has asked for a split at its start
     */
    record Range(long id, Span span, List<Replica> replicas, Timestamp splitEnforcedUntil) {}

    /**
     * What only a range's leaseholder has.
     *
     * @param liveBytes keys and newest values of the live keys
     * @param totalBytes keys, timestamps and values of all versions
     */
    record Details(
            long leaseholder,
            String leaseholderLocality,
            long keyCount,
            long liveCount,
            long versionCount,
            long liveBytes,
            long totalBytes) {}

    /** The ranges that overlap {@code span}, in key order and without gaps. */
    Promise<List<Range>> list(Span span);

    /** Asks the leaseholder of the range that holds {@code key}. */
    Promise<Details> details(Key key);

    /**
     * Starts a range at {@code key}, unless one starts there.
     *
     * @param enforcedUntil zero for a split that no user has asked for
     */
    Promise<?> split(Key key, Timestamp enforcedUntil);

    /** Stops enforcing the split at {@code key}, which must be the start of a range. */
    Promise<?> unsplit(Key key);

    /**
     * Moves the replicas and lease of the range that holds {@code key} to random suitable nodes.
     */
    Promise<?> scatter(Key key);

    /**
     * Moves a replica of a range to another store, and returns the range's first key when it is
     * there.
     *
     * @param from absent to move the lease instead
     */
    Promise<Key> relocate(long rangeId, Optional<Integer> from, int to);

    /** A key as a path, such as {@code /Tenant/3/Table/104}. */
    String print(Key key);
}
