package io.biplane.scenario.model;

import io.biplane.scenario.timeline.Target;

/**
 * One node and the place its machine stands in.
 *
 * @param name {@code n1} and up
 * @param region such as {@code us-east}
 * @param zone within all regions, such as {@code us-east-a}
 * @param isSpare whether its machine only stands ready: it is no node until {@code add_node}
 */
public record NodeSpec(String name, String region, String zone, boolean isSpare) {
    /** Number of the node, from 1. */
    public int number() {
        return Integer.parseInt(name.substring(1));
    }

    /**
     * Whether a target means it whatever the run: by its name, by its place, or as one of all.
     *
     * @param prefix its cluster's name and a dot where there are several clusters; else empty
     */
    public boolean isMeantBy(Target target, String prefix) {
        if (target instanceof Target.Named named) {
            return named.node().equals(prefix + name);
        }
        if (target instanceof Target.OfPlace place) {
            return isIn(place)
                    && (place.cluster().isEmpty() || prefix.equals(place.cluster() + "."));
        }
        return target instanceof Target.Group group
                && group.kind() == Target.GroupKind.ALL_NODES
                && (group.cluster().isEmpty() || prefix.equals(group.cluster() + "."));
    }

    /** Whether it stands in a region or zone. */
    public boolean isIn(Target.OfPlace place) {
        return place.place().equals(place.kind() == Target.PlaceKind.REGION ? region : zone);
    }
}
