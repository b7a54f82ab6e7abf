package io.biplane.kv.api;

import io.biplane.base.id.NodeId;
import io.biplane.base.key.Timestamp;

import org.jspecify.annotations.NullMarked;

/**
 * A reading of a node's clock, taken after a transaction began. A leaseholder's clock has passed a
 * version before its write is acknowledged, so that node's later versions are not uncertain for the
 * transaction. Source: CockroachDB {@code kvserver/observedts}.
 */
@NullMarked
public record ObservedTimestamp(NodeId node, Timestamp at) {}
