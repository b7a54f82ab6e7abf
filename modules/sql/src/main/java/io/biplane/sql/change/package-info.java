/**
 * INSERT, UPSERT, UPDATE and DELETE at work within one transaction.
 *
 * <p>Entry type: {@link io.biplane.sql.change.ChangeExecutor}. It reads what is to be written from
 * operators, and buffers rows and their index entries. CHECK constraints are tested for each row,
 * and foreign keys at the end of the statement ({@link io.biplane.sql.change.ForeignKeyRun}).
 *
 * <p>Leaves out: committing, by which all of it takes effect (the session does), and deferred
 * constraints.
 *
 * <p>Invariants: rows are changed while others are still being read only if no change can reach
 * what is yet to be read; a row and its entries are written together or not at all; whatever
 * decides about a write is read through the same transaction.
 *
 * <p>Thread and time: the session's thread; no clock.
 *
 * <p>Source: CockroachDB {@code pkg/sql/row}.
 */
package io.biplane.sql.change;
