package io.biplane.node.change;

import io.biplane.base.id.ClusterVersion;
import io.biplane.kernel.trace.Measurement;

/**
 * A node writes a cluster version to its disk. Its next process may work by it even if this one
 * ends before the sync.
 */
public record VersionStored(ClusterVersion version) implements Measurement {}
