package io.biplane.testbed.cluster;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.key.Int8Span;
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
 * @param ranges into which each of them is split evenly, at least 1
 * @param splitSpans the keys that are split, by table; all INT8 keys for a table without an entry
 * @param version active version; empty means the storage cluster's
 * @param settings its own values, in order
 * @param preloadedRanges of a further table, which is made before all others; 0 if there is none
 */
public record VirtualClusterConfig(
        String name,
        int tables,
        int ranges,
        List<Int8Span> splitSpans,
        Optional<ClusterVersion> version,
        List<SettingAssignment> settings,
        int preloadedRanges) {
    public VirtualClusterConfig {
        if (tables < 0 || ranges < 1) {
            throw new IllegalArgumentException("virtual cluster " + name + " has " + tables
                    + " tables of " + ranges + " ranges");
        }
        splitSpans = List.copyOf(splitSpans);
        settings = List.copyOf(settings);
    }

    /** A virtual cluster at the storage cluster's version, with default settings. */
    public static VirtualClusterConfig of(String name, int ranges) {
        return new VirtualClusterConfig(name, 1, ranges, List.of(), Optional.empty(), List.of(), 0);
    }

    /** The keys over which the {@code table}-th table is split, from 0. */
    Int8Span splitSpan(int table) {
        return table < splitSpans.size() ? splitSpans.get(table) : Int8Span.ALL;
    }

    public VirtualClusterConfig withVersion(ClusterVersion newVersion) {
        return new VirtualClusterConfig(
                name,
                tables,
                ranges,
                splitSpans,
                Optional.of(newVersion),
                settings,
                preloadedRanges);
    }

    public VirtualClusterConfig with(String setting, String value) {
        List<SettingAssignment> more = new ArrayList<>(settings);
        more.add(new SettingAssignment(setting, value));
        return new VirtualClusterConfig(
                name, tables, ranges, splitSpans, version, more, preloadedRanges);
    }
}
