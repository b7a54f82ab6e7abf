/**
 * Which databases and tables exist: descriptors, and an immutable snapshot of them.
 *
 * <p>Entry types: {@link io.biplane.sql.catalog.CatalogSnapshot} and
 * {@link io.biplane.sql.catalog.TableDescriptor}. Reading and writing them is in
 * {@code io.biplane.sql.ddl}.
 *
 * <p>Sequences, views, enums and schemas have table descriptors too
 * ({@link io.biplane.sql.ast.ObjectType}), so ids, leases, privileges, backup and replication treat
 * them as they treat tables.
 *
 * <p>Invariants: a descriptor never changes, a schema change makes a new version or a new id; ids
 * are never used again; every table has a primary key (a hidden {@code rowid} if none was written).
 *
 * <p><b>Why a stale plan cannot write.</b> A plan holds the descriptors it was made from. Every
 * transaction that writes to a table guards the descriptor's version ({@code KvTransaction.guard});
 * the commit fails when the server's lease, or else the row, has another one, and the session then
 * loads the catalog anew and plans again. Reads are not guarded: a schema change is answered only
 * when no server plans by what it has replaced. A statement that overlaps it sees a table as it
 * was, never one it was not, because ids are not reused and dropping a table leaves its rows to
 * garbage collection. Columns and indexes come and go in several versions, of which at most two are
 * in use at a time: see {@link io.biplane.sql.catalog.PendingChange}.
 *
 * <p>A transaction that drops a table and creates another of its name marks the old one as
 * unleasable before it commits, and waits for all leases. From its commit on, no server accepts a
 * write to the old table. If it does not commit, the marker stays until the table is dropped, and
 * costs each writing transaction one read: another such transaction may depend on it.
 *
 * <p>Database descriptors lie among those of tables, so the same poll and lease cover them.
 * Dropping a database drops its tables in the same transaction, so writers guard tables only.
 *
 * <p>Thread and time: immutable values; no clock.
 *
 * <p>Sources: CockroachDB's design of descriptors and namespace ({@code pkg/sql/catalog}).
 */
package io.biplane.sql.catalog;
