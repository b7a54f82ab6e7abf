/**
 * What a statement costs in the SQL layer alone.
 *
 * <p>Entry type: {@link io.biplane.bench.sql.SqlBench}, which adds one figure per case, the best of
 * several rounds. Storage is a hash table that answers at once
 * ({@link io.biplane.bench.sql.TableStore}), so that only the SQL layer is measured.
 *
 * <p>Leaves out: actors, network, ranges; those are measured by whole scenarios.
 *
 * <p>Thread and time: one thread, its CPU time.
 *
 * <p>A cached point statement should cost less than 5 µs of real time.
 */
package io.biplane.bench.sql;
