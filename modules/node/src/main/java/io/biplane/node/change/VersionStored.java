package io.biplane.node.change;

import io.biplane.base.id.ClusterVersion;
import io.biplane.kernel.trace.Measurement;

/** A node's disk has a cluster version for certain: no older binary starts there any more. */
public record VersionStored(ClusterVersion version) implements Measurement {}
