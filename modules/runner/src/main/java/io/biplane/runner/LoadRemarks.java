package io.biplane.runner;

import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.AdminVerb;
import io.biplane.scenario.timeline.Verb;
import io.biplane.testbed.client.Load;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.result.FaultWindow;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Notes on how to read the figures of a run's loads. They leave the verdict alone. */
@NullMarked
final class LoadRemarks {
    /** Statements that write a whole table or index. */
    private static final Pattern BULK = Pattern.compile(
            "(?is)(^|;)\\s*(RESTORE|REFRESH|CREATE\\s+(\\w+\\s+)?INDEX"
                    + "|(CREATE\\s+(TABLE|MATERIALIZED)|INSERT|UPSERT)\\b[^;]*\\bSELECT"
                    + "|ALTER\\s+TABLE\\b[^;]*\\b(ADD|DROP\\s+COLUMN|PRIMARY\\s+KEY|LOCALITY|TYPE))\\b");

    private LoadRemarks() {}

    static List<String> of(Scenario scenario, List<Load> loads, List<FaultWindow> fired) {
        Stream<String> written = Stream.concat(
                scenario.streams().stream().map(stream -> stream.to()),
                fired.stream()
                        .flatMap(window -> scenario.steps(window.group()).stream())
                        .flatMap(step -> writtenInBulk(step.verb())));
        return Stream.concat(
                        loads.stream().flatMap(LoadRemarks::allRegions),
                        written.distinct().flatMap(target -> neighbours(target, loads)))
                .toList();
    }

    private static Stream<String> allRegions(Load load) {
        List<String> scripts = load.scriptsReadingAllRegions();
        boolean isOne = scripts.size() == 1;
        return scripts.isEmpty()
                ? Stream.empty()
                : Stream.of(load.config().name() + (isOne ? ": script " : ": scripts ")
                        + String.join(", ", scripts) + " read all regions, so "
                        + (isOne ? "it depends" : "they depend")
                        + " on every one; a condition on the region column avoids that");
    }

    /** The virtual cluster into which a step writes in bulk, if it does. */
    private static Stream<String> writtenInBulk(Verb verb) {
        if (verb instanceof AdminVerb.Restore restore) {
            return Stream.of(restore.virtualCluster());
        }
        return verb instanceof AdminVerb.Sql sql
                        && BULK.matcher(sql.statement()).find()
                ? Stream.of(sql.virtualCluster())
                : Stream.empty();
    }

    private static Stream<String> neighbours(String target, List<Load> loads) {
        List<String> others = loads.stream()
                .map(Load::virtualCluster)
                .filter(own -> !own.equals(target)
                        && SimClusters.nameIn(own).equals(SimClusters.nameIn(target)))
                .distinct()
                .toList();
        return others.isEmpty()
                ? Stream.empty()
                : Stream.of("bulk writes in " + target + " share disks with "
                        + String.join(", ", others)
                        + ". Admission control for disks is not modelled, so a real cluster may"
                        + " slow them down and protect the other clients better");
    }
}
