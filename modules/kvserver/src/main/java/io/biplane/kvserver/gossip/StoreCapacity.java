package io.biplane.kvserver.gossip;

import io.biplane.base.id.NodeId;
import io.biplane.base.key.Timestamp;

/**
 * How full a node's store is, as far as others decide by it. Source: CockroachDB's
 * {@code StoreCapacity}, which its stores gossip.
 *
 * @param at when the node said so, by its hybrid clock; the latest counts
 * @param leases of how many ranges it holds the lease
 * @param replicas how many it has of ranges that are rebalanced
 * @param load of the ranges whose leases it holds, in requests or CPU milliseconds per second
 */
public record StoreCapacity(NodeId node, Timestamp at, int leases, int replicas, int load) {}
