/**
 * A virtual cluster's replication zones: their rows, their inheritance, and the span config records
 * that follow from them.
 *
 * <p>Entry type: {@link io.biplane.sqlserver.zone.ZoneTree}. An index inherits from its table, a
 * table from its database, and a database from {@code RANGE default}.
 *
 * <p>Left out: partitions, and zones of the system's ranges.
 *
 * <p>Thread and time: immutable values and pure functions. The statements and the reconciler are in
 * {@code control}.
 *
 * <p>Source: CockroachDB {@code system.zones} and {@code spanconfigsqltranslator}.
 */
@NullMarked
package io.biplane.sqlserver.zone;

import org.jspecify.annotations.NullMarked;
