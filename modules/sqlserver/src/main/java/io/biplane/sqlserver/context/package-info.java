/**
 * The ports through which a statement, a job or a SQL server reaches the ranges and its node.
 *
 * <p>Entry type: {@link io.biplane.sqlserver.context.ControlContext}. What needs other nodes goes
 * through {@link io.biplane.sqlserver.context.CoordinatorPort}.
 *
 * <p>Thread and time: a context belongs to one actor, on which its promises complete.
 */
package io.biplane.sqlserver.context;
