/**
 * Schema changes and the catalog in storage.
 *
 * <p>Entry types: {@link io.biplane.sql.ddl.SchemaStatements} (CREATE, DROP and SHOW of databases
 * and tables within a transaction), {@link io.biplane.sql.ddl.CatalogStore} (descriptors as rows)
 * and {@link io.biplane.sql.ddl.CatalogCache} (a tenant server's copy).
 *
 * <p>{@link io.biplane.sql.ddl.TableChanges} begins a change of an existing table, and
 * {@link io.biplane.sql.ddl.SchemaChanger} takes it through its versions, in a job or in the
 * session.
 *
 * <p>Leaves out: the removal of dropped tables and indexes. Their entries stay below an id that is
 * never used again, until a job of the cluster clears them.
 *
 * <p>Invariants: a table has at most one pending change; two tables never share an id, or a name
 * within a database; a created table has version 1 and a primary key without NULLs.
 *
 * <p>Thread and time: the session's thread; no clock.
 *
 * <p>Sources: CockroachDB {@code system.descriptor}, {@code system.namespace} and id sequence.
 */
package io.biplane.sql.ddl;
