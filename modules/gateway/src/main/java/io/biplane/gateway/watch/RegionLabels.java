package io.biplane.gateway.watch;

import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.result.FaultWindow;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Names the region in the label of a step that hits all of its nodes. */
@NullMarked
public final class RegionLabels {
    private RegionLabels() {}

    /** {@code kill n1,n4} becomes {@code kill region us-east1 (n1,n4)}. */
    public static FaultWindow named(FaultWindow window, SimClusters clusters) {
        Map<String, List<String>> regions = clusters.nodes().stream()
                .collect(Collectors.groupingBy(
                        node -> node.config().region(),
                        TreeMap::new,
                        Collectors.mapping(SimNode::name, Collectors.toList())));
        String label = window.label();
        for (List<String> side : window.sides()) {
            String nodes = String.join(",", side);
            for (Map.Entry<String, List<String>> region : regions.entrySet()) {
                if (regions.size() > 1
                        && side.size() == region.getValue().size()
                        && side.containsAll(region.getValue())) {
                    label = label.replaceFirst(
                            "(?<![\\w.,])" + Pattern.quote(nodes) + "(?!,?\\w)",
                            Matcher.quoteReplacement(
                                    "region " + region.getKey() + " (" + nodes + ")"));
                }
            }
        }
        return new FaultWindow(
                window.step(),
                window.action(),
                label,
                window.sides(),
                window.lasting(),
                window.fromNanos(),
                window.untilNanos(),
                window.healedNanos());
    }
}
