package io.biplane.scenario.model;

import io.biplane.scenario.source.SourcePosition;
import io.biplane.settings.zone.ZoneConfig;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/**
 * A replication zone that is configured before scenario zero.
 *
 * @param virtualCluster its name within the cluster
 * @param table the name of a load; empty for {@code RANGE default}
 */
@NullMarked
public record ZoneSpec(
        String virtualCluster,
        Optional<String> table,
        ZoneConfig config,
        SourcePosition position) {}
