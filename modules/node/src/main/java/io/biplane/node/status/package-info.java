/**
 * A node's status service, {@link io.biplane.node.status.StatusService}: it lists and cancels the
 * sessions of a virtual cluster, shows what gossip knows of nodes, and starts drains and changes of
 * membership. Its actor starts with the first request, so a run that makes none has none.
 */
@NullMarked
package io.biplane.node.status;

import org.jspecify.annotations.NullMarked;
