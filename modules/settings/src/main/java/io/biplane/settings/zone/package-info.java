/**
 * Replication zones: how many replicas data has, where they and the lease are, and how long old
 * versions are kept.
 *
 * <p>Entry types: {@link io.biplane.settings.zone.ZoneConfig}, the fields that a user has set, and
 * {@link io.biplane.settings.zone.SpanConfig}, what applies to a key after inheritance. SQL,
 * scenario files and the key-value layer share them, so a value has one syntax and one validation.
 *
 * <p>Left out: store attributes.
 *
 * <p>Thread and time: immutable values, any thread.
 *
 * <p>Source: CockroachDB {@code pkg/config/zonepb}; docs/reference/operations.md §7.
 */
@NullMarked
package io.biplane.settings.zone;

import org.jspecify.annotations.NullMarked;
