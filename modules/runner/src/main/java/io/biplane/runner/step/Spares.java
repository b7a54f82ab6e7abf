package io.biplane.runner.step;

import io.biplane.scenario.timeline.NetworkFault;
import io.biplane.scenario.timeline.Target;
import io.biplane.scenario.timeline.Verb;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.SimNode;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Puts the machines without a node on the sides of a fault of links: one that gets a node while the
 * fault lasts would bridge it.
 */
public final class Spares {
    private Spares() {}

    /**
     * The sides, where each spare stands with its zone or region, else among {@code others}; on
     * both of a fault of all links.
     */
    public static List<List<String>> addTo(
            List<List<String>> sides, Verb verb, SimClusters clusters) {
        if (!(verb instanceof NetworkFault links) || verb instanceof NetworkFault.PartitionRing) {
            return sides;
        }
        List<List<String>> all = new ArrayList<>();
        sides.forEach(side -> all.add(new ArrayList<>(side)));
        List<SimNode> taken = clusters.nodes();
        for (SimNode spare : clusters.machines()) {
            if (taken.contains(spare)
                    || all.stream().anyMatch(side -> side.contains(spare.name()))) {
                continue;
            }
            if (links.isOnAllLinks()) {
                sidesWith(verb, target -> isOf(Target.GroupKind.ALL_NODES, spare, target, clusters))
                        .forEach(side -> all.get(side).add(spare.name()));
            } else {
                IntStream.concat(
                                sidesWith(verb, target -> isPlaceOf(spare, target)),
                                sidesWith(
                                        verb,
                                        target -> isOf(
                                                Target.GroupKind.OTHERS, spare, target, clusters)))
                        .findFirst()
                        .ifPresent(side -> all.get(side).add(spare.name()));
            }
        }
        return all;
    }

    private static IntStream sidesWith(Verb verb, Predicate<Target> isMeant) {
        return IntStream.range(0, verb.sides().size())
                .filter(side -> verb.sides().get(side).stream().anyMatch(isMeant));
    }

    /** Whether a target is the zone or the region in which a machine stands. */
    public static boolean isPlaceOf(SimNode machine, Target target) {
        return target instanceof Target.OfPlace place
                && place.place()
                        .equals(
                                place.kind() == Target.PlaceKind.REGION
                                        ? machine.config().region()
                                        : machine.config().zone());
    }

    private static boolean isOf(
            Target.GroupKind kind, SimNode spare, Target target, SimClusters clusters) {
        return target instanceof Target.Group group
                && group.kind() == kind
                && (group.cluster().isEmpty()
                        || clusters.named(group.cluster()) == clusters.of(spare.name()));
    }
}
