/**
 * The row locks of a range, and the queues of the requests that wait for them.
 *
 * <p>Entry types: {@link io.biplane.kvserver.lock.LockTable} and
 * {@link io.biplane.kvserver.lock.Dependents}.
 *
 * <p>Invariants: each part of a row has one exclusive holder, or only shared ones. No request
 * overtakes one of the same priority in a queue, unless it holds the lock already.
 *
 * <p>Left out: locks on gaps. Isolation comes from the timestamp cache and the refreshes of the
 * commit; locks decide who waits.
 *
 * <p>Thread and time: no actors. The replica calls it, and passes the time in.
 *
 * <p>Source: CockroachDB's {@code concurrency} package; docs/reference/operations.md §8.
 */
@NullMarked
package io.biplane.kvserver.lock;

import org.jspecify.annotations.NullMarked;
