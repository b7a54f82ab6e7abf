/**
 * Collections that simulated code may use although they have no order.
 *
 * <p>Entry type: {@link io.biplane.base.collect.Lookup}.
 *
 * <p>Invariant: nothing here reveals the order of its entries, so hash codes cannot affect a run.
 *
 * <p>Thread and time: not thread-safe; no clock.
 */
@NullMarked
package io.biplane.base.collect;

import org.jspecify.annotations.NullMarked;
