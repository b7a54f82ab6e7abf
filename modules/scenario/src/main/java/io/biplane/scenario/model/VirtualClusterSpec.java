package io.biplane.scenario.model;

import io.biplane.base.id.ClusterVersion;
import io.biplane.scenario.source.SourcePosition;

import java.util.List;
import java.util.Optional;

/**
 * One application virtual cluster.
 *
 * @param name as in {@code CREATE VIRTUAL CLUSTER}
 * @param ranges into which the table of a load in this virtual cluster is split before scenario
 *     zero
 * @param version active version at the start; at most the cluster's
 * @param settings set inside this virtual cluster before scenario zero, in file order
 * @param preload its {@code data}
 * @param position of the name
 */
public record VirtualClusterSpec(
        String name,
        int ranges,
        ClusterVersion version,
        List<SettingSpec> settings,
        Optional<PreloadSpec> preload,
        SourcePosition position) {
    public VirtualClusterSpec {
        settings = List.copyOf(settings);
    }
}
