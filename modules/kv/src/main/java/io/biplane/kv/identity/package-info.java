/**
 * Who a node's process is, and the names it gives.
 *
 * <p>Entry types: {@link io.biplane.kv.identity.Incarnation} counts the starts of a node on its
 * disk; {@link io.biplane.kv.identity.ProcessIds} names things by that count.
 *
 * <p>Left out: names of actors, which are unique in their process alone.
 *
 * <p>Invariants: two processes of a node never have the same count, not even after a loss of power;
 * a process never gives a number twice. No name depends on a clock.
 *
 * <p>Thread and time: belongs to the thread of the node's actors; no time.
 */
package io.biplane.kv.identity;
