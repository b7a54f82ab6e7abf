package io.biplane.scenario.script;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the regions that SQL gives to databases, so that a cluster with them can be chosen. */
@NullMarked
public final class NamedRegions {
    /** Our choice: each costs nodes. The server refuses the rest as unknown. */
    private static final int REGIONS_MAX = 16;

    private static final Pattern ON_DATABASE =
            Pattern.compile("(?i)\\b(?:CREATE|ALTER)\\s++DATABASE\\b[^;]*+");
    private static final Pattern CLAUSE = Pattern.compile(
            "(?i)\\bREGIONS?\\b[\\s=]*+(?:IF\\s++NOT\\s++EXISTS\\s*+)?+(?!FAILURE\\b|IF\\b)([\\w\"'-]++(?:\\s*+,\\s*+[\\w\"'-]++)*+)");

    private NamedRegions() {}

    /** In the order of their first use, without names that no node's region can have. */
    public static List<String> in(Stream<String> texts) {
        return texts.flatMap(sql -> ON_DATABASE.matcher(sql).results())
                .flatMap(statement -> CLAUSE.matcher(statement.group()).results())
                .flatMap(clause -> Stream.of(clause.group(1).split(",")))
                .map(name -> name.replaceAll("[\\s\"']", "").toLowerCase(Locale.ROOT))
                .filter(name -> name.matches("[a-z]([a-z0-9-]*[a-z0-9])?"))
                .distinct()
                .limit(REGIONS_MAX)
                .toList();
    }

    /** A cluster of a scenario, with so many nodes in each region, or in all if there is none. */
    public static String cluster(List<String> regions, int nodesPerRegion) {
        return regions.isEmpty()
                ? "{ nodes: " + nodesPerRegion + " }"
                : "{ nodes: " + nodesPerRegion * regions.size() + ", regions: ["
                        + String.join(", ", regions) + "] }";
    }
}
