/**
 * What SQL servers ask about sessions and nodes: {@link io.biplane.sqlserver.status.StatusRequest}
 * and its replies, and the check before a decommission. These are values and pure functions. The
 * node's status service answers the requests, always for the virtual cluster that asks.
 */
@NullMarked
package io.biplane.sqlserver.status;

import org.jspecify.annotations.NullMarked;
