package io.biplane.sqlserver.change;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.TenantId;
import io.biplane.kernel.trace.Measurement;

/**
 * A server has read the active version of its virtual cluster, for the first time or as another
 * one. Who raised it may have died before its answer, and told nobody.
 */
public record VersionRead(TenantId tenant, String virtualCluster, ClusterVersion version)
        implements Measurement {}
