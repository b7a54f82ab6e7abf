package io.biplane.search.shrink;

import io.biplane.runner.shrink.Cuts;
import io.biplane.runner.shrink.Size;
import io.biplane.runner.shrink.Size.Operation;
import io.biplane.scenario.language.grammar.ClusterKeys;
import io.biplane.scenario.language.grammar.LoadKeys;
import io.biplane.scenario.language.grammar.ScenarioKeys;
import io.biplane.scenario.language.syntax.Overlay;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.syntax.TreeWriter;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.Scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.regex.MatchResult;
import java.util.stream.Collectors;

/** How many nodes, ranges and clients a file has, and the same file with fewer. */
final class Counts {
    /** With fewer nodes any fault is an outage, which would pass for the failure. */
    private static final int NODES_MIN = 3;

    private static final String CLUSTERS = ScenarioKeys.CLUSTERS.name();

    /**
     * One number of a file.
     *
     * @param least that is worth a try
     * @param written as the file has it
     * @param with makes the file that has a smaller one
     */
    record Count(int least, int written, IntFunction<Tree> with) {}

    private Counts() {}

    /** Nodes of each cluster and ranges of each virtual cluster, where the file says them. */
    static List<Count> ofClusters(Tree file) {
        List<Count> counts = new ArrayList<>();
        for (String cluster : file.at(CLUSTERS).map(Tree::keys).orElse(List.of())) {
            List<String> nodes = List.of(CLUSTERS, cluster, ClusterKeys.NODES.name());
            int written = number(file, nodes).orElse(0);
            counts.add(new Count(
                    NODES_MIN,
                    written,
                    fewer -> with(renamed(file, cluster, fewer, written), nodes, fewer)));
            String section = ClusterKeys.VIRTUAL_CLUSTERS.name();
            for (String name :
                    file.at(CLUSTERS, cluster, section).map(Tree::keys).orElse(List.of())) {
                List<String> ranges =
                        List.of(CLUSTERS, cluster, section, name, ClusterKeys.RANGES.name());
                counts.add(new Count(
                        1, number(file, ranges).orElse(0), fewer -> with(file, ranges, fewer)));
            }
        }
        return counts;
    }

    /** Clients of each load whose operations may be dealt anew, or are not dealt at all. */
    static List<Count> ofLoads(Tree file, Scenario scenario) {
        return scenario.loads().stream()
                .filter(load -> Size.isClosed(load) || !Size.isInOrder(load))
                .map(load -> new Count(
                        1,
                        load.clients(),
                        fewer -> withClients(file, load, fewer, scenario.horizonNanos())))
                .toList();
    }

    /** Operations are dealt to the clients in turn: dealt anew, each is due when it was. */
    private static Tree withClients(Tree file, LoadSpec load, int clients, long horizonNanos) {
        Tree fewer = with(file, List.of(Cuts.LOAD, load.name(), LoadKeys.CLIENTS.name()), clients);
        if (file.at(Cuts.LOAD, load.name(), LoadKeys.ONLY.name()).isEmpty()) {
            return fewer;
        }
        List<Operation> dealt = Size.operations(load, horizonNanos).stream()
                .map(one -> one.client() - 1 + (one.number() - 1) * load.clients())
                .map(turn -> new Operation((int) (turn % clients) + 1, turn / clients + 1))
                .toList();
        return Cuts.only(fewer, load.name(), dealt);
    }

    /** Steps that name a node that goes name the last one that stays and that no step names. */
    private static Tree renamed(Tree file, String cluster, int nodes, int written) {
        String prefix = file.at(CLUSTERS).orElseThrow().keys().size() > 1 ? cluster + ".n" : "n";
        Set<String> named = DrawnNodes.NODE
                .matcher(TreeWriter.write(file))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toCollection(TreeSet::new));
        Map<String, String> names = new TreeMap<>();
        int free = nodes;
        for (int gone = written; gone > nodes; gone--) {
            while (named.contains(prefix + free)) {
                free--;
            }
            if (free > 0 && named.contains(prefix + gone)) {
                names.put(prefix + gone, prefix + free);
                free--;
            }
        }
        List<Tree> steps = new ArrayList<>(Cuts.steps(file));
        names.forEach((old, name) -> steps.replaceAll(step -> Cuts.replacing(step, old, name)));
        return Cuts.withSteps(file, steps);
    }

    private static OptionalInt number(Tree file, List<String> path) {
        return file.at(path.toArray(String[]::new)).orElse(file) instanceof Tree.Scalar scalar
                        && scalar.text().matches("[0-9]{1,9}")
                ? OptionalInt.of(Integer.parseInt(scalar.text()))
                : OptionalInt.empty();
    }

    private static Tree with(Tree file, List<String> path, int number) {
        return Overlay.set(file, path, Cuts.scalar(String.valueOf(number)), made -> false)
                .orElse(file);
    }

    /** Of all clusters, without those that join later. */
    static long nodes(Scenario scenario) {
        return scenario.clusters().stream()
                .mapToLong(cluster -> cluster.founders().size())
                .sum();
    }
}
