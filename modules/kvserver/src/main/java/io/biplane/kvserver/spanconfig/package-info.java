/**
 * Span configs as a node knows them: which configuration applies to which keys.
 *
 * <p>Entry type: {@link io.biplane.kvserver.spanconfig.SpanConfigs}. It is built from the records
 * under {@link io.biplane.kv.keys.SpanConfigKeys}, which each virtual cluster writes for its own
 * keys and each node polls.
 *
 * <p>Invariant: a record never applies to the keys of another virtual cluster.
 *
 * <p>Left out: zones and their inheritance, which belong to the SQL layer.
 *
 * <p>Thread and time: immutable values, any thread.
 *
 * <p>Source: CockroachDB {@code pkg/spanconfig}; docs/reference/operations.md §7.
 */
@NullMarked
package io.biplane.kvserver.spanconfig;

import org.jspecify.annotations.NullMarked;
