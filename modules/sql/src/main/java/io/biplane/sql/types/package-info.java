/**
 * SQL types and values: what columns can hold, how values are compared, cast, printed and stored.
 *
 * <p>Entry types: {@link io.biplane.sql.types.SqlType} (a kind and its width),
 * {@link io.biplane.sql.types.Kind} (all that depends on what values are),
 * {@link io.biplane.sql.types.KeyEncoding} (order-preserving keys),
 * {@link io.biplane.sql.types.Null} (SQL's NULL). Which kinds there are is known to
 * {@code io.biplane.sql.types.registry}.
 *
 * <p>Leaves out: kinds that no other code has to name, which have packages of their own below;
 * collations other than by code point; time zones other than UTC.
 *
 * <p>Invariants: a value never is a Java {@code null}; the order of encoded keys is the order of
 * values; {@code parse(format(v)) = v} for every type.
 *
 * <p>Thread and time: pure functions and immutable values; no clock.
 *
 * <p>Sources: PostgreSQL 15 manual, chapters 8–10 and {@code pg_type}; CockroachDB
 * {@code pkg/util/encoding}.
 */
package io.biplane.sql.types;
