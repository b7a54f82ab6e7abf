/**
 * Internal transactions on system tables, which statements, jobs and servers share.
 *
 * <p>Entry type: {@link io.biplane.sqlserver.system.Transactions}, which retries after conflicts.
 * {@link io.biplane.sqlserver.system.ControlState} is one node's copy of the system virtual
 * cluster's rows.
 *
 * <p>Left out: the formats of the rows, which are in {@code record}.
 *
 * <p>Thread and time: the caller's actor.
 */
package io.biplane.sqlserver.system;
