package io.biplane.testbed.cluster;

import io.biplane.base.id.ClusterVersion;
import io.biplane.settings.registry.SettingAssignment;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An application virtual cluster that exists, and serves, when the cluster begins.
 *
 * @param name as in {@code CREATE VIRTUAL CLUSTER}
 * @param tables with one integer key column each, ids from 104 up, that are split in advance; 0 for
 *     one that no statement will make, whose id is no other's
 * @param ranges into which the INT8 key space of each of them is split evenly, at least 1
 * @param version active version; empty means the storage cluster's
 * @param settings its own values, in order
 */
public record VirtualClusterConfig(
        String name,
        int tables,
        int ranges,
        Optional<ClusterVersion> version,
        List<SettingAssignment> settings) {
    public VirtualClusterConfig {
        if (tables < 0 || ranges < 1) {
            throw new IllegalArgumentException("virtual cluster " + name + " has " + tables
                    + " tables of " + ranges + " ranges");
        }
        settings = List.copyOf(settings);
    }

    /** A virtual cluster at the storage cluster's version, with default settings. */
    public static VirtualClusterConfig of(String name, int ranges) {
        return new VirtualClusterConfig(name, 1, ranges, Optional.empty(), List.of());
    }

    public VirtualClusterConfig withVersion(ClusterVersion newVersion) {
        return new VirtualClusterConfig(name, tables, ranges, Optional.of(newVersion), settings);
    }

    public VirtualClusterConfig with(String setting, String value) {
        List<SettingAssignment> more = new ArrayList<>(settings);
        more.add(new SettingAssignment(setting, value));
        return new VirtualClusterConfig(name, tables, ranges, version, more);
    }
}
