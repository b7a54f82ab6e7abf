package io.biplane.scenario.language.bind;

import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.schema.Suggestion;
import io.biplane.scenario.model.ClusterSpec;
import io.biplane.scenario.model.NodeSpec;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.scenario.timeline.Target;
import io.biplane.scenario.timeline.Verb;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The clusters of a file, and the one place where a name that is written in it is led to one of
 * them: {@code n3} where there is one, {@code east.n3} where there are several.
 *
 * @param names what is sure of each; none when not even that is
 * @param bound those without problems
 */
record Clusters(List<ClusterNames> names, List<ClusterSpec> bound, ReadContext context) {
    /**
     * What a written name means.
     *
     * @param name within the cluster
     * @param fullName by which all of the run knows it
     */
    record Found(ClusterNames cluster, String name, String fullName) {}

    boolean areSeveral() {
        return names.size() > 1;
    }

    /**
     * What a name means; reports one that leads nowhere or to several.
     *
     * @param has whether a cluster may have something of that name, for what is suggested
     */
    Optional<Found> find(String written, Predicate<ClusterNames> has, SourcePosition position) {
        int dot = written.indexOf('.');
        String name = written.substring(dot + 1);
        if (names.isEmpty()) {
            return Optional.of(new Found(ClusterNames.UNKNOWN, name, written));
        }
        if (dot >= 0) {
            return named(written.substring(0, dot), position).map(cluster -> found(cluster, name));
        }
        if (!areSeveral()) {
            return Optional.of(found(names.get(0), name));
        }
        List<ClusterNames> fitting = names.stream().filter(has).toList();
        return context.mistake(
                position,
                "'" + written + "' does not say of which cluster it is",
                "write "
                        + (fitting.isEmpty() ? names : fitting)
                                .stream()
                                        .map(cluster -> cluster.cluster() + "." + written)
                                        .collect(Collectors.joining(" or ")));
    }

    private Found found(ClusterNames cluster, String name) {
        return new Found(cluster, name, fullName(cluster, name));
    }

    /** By which name all of the run knows something in a cluster. */
    String fullName(ClusterNames cluster, String name) {
        return areSeveral() ? cluster.cluster() + "." + name : name;
    }

    /** The cluster of that name; reports when there is none. */
    Optional<ClusterNames> named(String cluster, SourcePosition position) {
        Optional<ClusterNames> found =
                names.stream().filter(one -> one.cluster().equals(cluster)).findFirst();
        if (found.isEmpty() && !names.isEmpty()) {
            List<String> known = names.stream().map(ClusterNames::cluster).toList();
            context.mistake(
                    position,
                    "there is no cluster '" + cluster + "'" + Suggestion.hint(cluster, known),
                    "known: " + String.join(", ", known));
        }
        return found;
    }

    /** All that is written about a cluster; empty when that had problems. */
    Optional<ClusterSpec> spec(ClusterNames cluster) {
        return bound.stream()
                .filter(spec -> spec.name().equals(cluster.cluster()))
                .findFirst();
    }

    /** Whether a target may come down to nodes of a cluster. */
    boolean mayHave(ClusterNames cluster, Target target) {
        return !areSeveral() || target.mayBeIn(cluster.cluster());
    }

    /** Whether a target has nodes in another cluster, and none in this one. */
    boolean liesInAnother(Target target, String cluster) {
        List<String> having = bound.stream()
                .filter(spec -> target instanceof Target.OfPlace place
                        ? areSound() && spec.nodes().stream().anyMatch(node -> node.isIn(place))
                        : target.isIn(spec.name()))
                .map(ClusterSpec::name)
                .toList();
        return !having.isEmpty() && !having.contains(cluster);
    }

    /** Those to whose nodes a verb may come down. */
    List<ClusterNames> mayBeTouchedBy(Verb verb) {
        return names.stream()
                .filter(cluster -> verb.targets().anyMatch(target -> mayHave(cluster, target)))
                .toList();
    }

    /**
     * Whether a virtual cluster, by its full name, is known to be the system under another name.
     */
    boolean isUnvirtualized(String virtualCluster) {
        return bound.stream()
                .anyMatch(spec -> !spec.virtualized()
                        && (!areSeveral() || virtualCluster.startsWith(spec.name() + ".")));
    }

    /** Whether all clusters are without problems. */
    boolean areSound() {
        return !names.isEmpty() && names.size() == bound.size();
    }

    /** Full names of the spare machines of all. */
    List<String> spareMachines() {
        return names.stream()
                .flatMap(cluster -> spec(cluster).stream()
                        .flatMap(spec -> spec.nodes().stream())
                        .filter(NodeSpec::isSpare)
                        .map(node -> fullName(cluster, node.name())))
                .toList();
    }
}
