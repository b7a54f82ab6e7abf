package io.biplane.runner.topology;

import io.biplane.scenario.timeline.NetworkFault;
import io.biplane.scenario.timeline.Target;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The links that faults are on, as far as a file names them. Those of clients count as cut only by
 * {@code isolate}.
 *
 * @param all the nodes; none when they may join or leave
 * @param nodes those that a target certainly means
 */
record NamedLinks(List<String> all, Function<Target, Stream<String>> nodes) {
    /** Whether one fault certainly cuts each link that another may be on. */
    boolean hides(NetworkFault cut, NetworkFault fault) {
        if (!cut.cutsItsLinks()) {
            return false;
        }
        if (cut instanceof NetworkFault.Isolate
                && isAround(fault, named(cut.sides().get(0)))) {
            return true;
        }
        Optional<BiPredicate<String, String>> cuts = links(cut);
        Optional<BiPredicate<String, String>> own = links(fault);
        if (cuts.isEmpty() || own.isEmpty() || fault.mayMeetClients()) {
            return false;
        }
        List<Boolean> areCut = all.stream()
                .flatMap(from -> all.stream()
                        .filter(to -> !to.equals(from) && own.get().test(from, to))
                        .map(to -> cuts.get().test(from, to)))
                .toList();
        return !areCut.isEmpty() && !areCut.contains(false);
    }

    /** Whether each of its links has one of some nodes at an end, whoever is at the other. */
    private boolean isAround(NetworkFault fault, List<String> isolated) {
        long apart = fault.sides().stream()
                .filter(side -> !isKnown(side) || !isolated.containsAll(named(side)))
                .count();
        boolean hasThirdSide = fault instanceof NetworkFault.Partition && fault.mayMeetClients();
        return apart == 0 || apart == 1 && fault.sides().size() > 1 && !hasThirdSide;
    }

    /** Between nodes; empty when a run decides which they are. */
    private Optional<BiPredicate<String, String>> links(NetworkFault fault) {
        List<String> taken = named(fault.targets().toList());
        List<List<String>> sides = new ArrayList<>();
        for (List<Target> side : fault.sides()) {
            if (isKnown(side)) {
                sides.add(named(side));
            } else if (Target.GroupKind.OTHERS.isAllOf(side)
                    && side.get(0).cluster().isEmpty()) {
                sides.add(all.stream().filter(node -> !taken.contains(node)).toList());
            } else {
                return Optional.empty();
            }
        }
        if (fault instanceof NetworkFault.Isolate) {
            return Optional.of((from, to) -> taken.contains(from) || taken.contains(to));
        }
        // A ring has one side, and so no link here.

        return Optional.of((from, to) -> IntStream.range(0, fault.senderCount())
                .filter(one -> sides.get(one).contains(from))
                .anyMatch(one -> IntStream.range(0, sides.size())
                        .anyMatch(other -> other != one && sides.get(other).contains(to))));
    }

    private boolean isKnown(List<Target> side) {
        return side.stream().allMatch(target -> nodes.apply(target).findAny().isPresent());
    }

    private List<String> named(List<Target> side) {
        return side.stream().flatMap(nodes).toList();
    }
}
