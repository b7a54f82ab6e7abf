/**
 * The registry of kinds: which types, casts, operators and aggregates there are.
 *
 * <p>Entry type: {@link io.biplane.sql.types.registry.Types}. A new kind is a class that says all
 * about itself and one entry in the registry's list; nothing else in the module names it.
 *
 * <p>Leaves out: types that users define.
 *
 * <p>Invariants: the registry never changes once it is loaded; its order is that of its source.
 *
 * <p>Thread and time: immutable; no clock.
 *
 * <p>Sources: PostgreSQL 15 {@code pg_type}, {@code pg_cast}, {@code pg_operator}; manual §10.
 */
package io.biplane.sql.types.registry;
