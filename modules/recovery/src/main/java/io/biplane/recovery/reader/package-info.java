/**
 * The reader virtual cluster, which serves queries on a standby virtual cluster while it is being
 * replicated. Source: docs/reference/cockroachdb-replication.md §7.
 *
 * <p>Entry types: {@link io.biplane.recovery.reader.Readers} creates one, and
 * {@link io.biplane.recovery.reader.ReaderJob} starts its service and moves its time.
 *
 * <p>A reader has its own system tables and no data. Its SQL servers use the standby's key prefix
 * for the catalog and the tables, and read at the time in the reader's
 * {@link io.biplane.sqlserver.record.ReaderTime} row. That time was once the stream's replicated
 * time, so the keys at it are complete and do not change. Only a failover to an earlier time
 * removes them, and it drops the reader first.
 *
 * <p>Thread and time: the actor of a session or job of the system cluster, in virtual time.
 */
@NullMarked
package io.biplane.recovery.reader;

import org.jspecify.annotations.NullMarked;
