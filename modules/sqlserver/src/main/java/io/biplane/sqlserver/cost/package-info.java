/**
 * What SQL work costs: CPU time by counters.
 *
 * <p>Entry type: {@link io.biplane.sqlserver.cost.SqlCostModel}.
 *
 * <p>Leaves out: what storage and Raft cost (module kv), latency of links and disks (module
 * kernel).
 *
 * <p>Invariants: costs depend on what was done, never on where or when; every figure names its
 * source.
 *
 * <p>Thread and time: values; no clock.
 *
 * <p>Source: published kv95 figures.
 */
package io.biplane.sqlserver.cost;
