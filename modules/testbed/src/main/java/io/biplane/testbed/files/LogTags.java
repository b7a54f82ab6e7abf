package io.biplane.testbed.files;

import io.biplane.kernel.trace.StateChange;
import io.biplane.sqlserver.change.ServerMeasurement;
import io.biplane.testbed.cluster.SimCluster;

import org.jspecify.annotations.NullMarked;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The tags of a log line. A node's line has a virtual cluster's id and name before the host, as in
 * {@code [T3,main,n2]}; what concerns no other one is the system's. Other hosts have only their
 * name.
 */
@NullMarked
final class LogTags {
    private static final String SYSTEM = "T1,system";

    /** Names only, so that the cluster that a rewind has replaced can be collected. */
    private final Set<String> nodes = new TreeSet<>();

    /** By host, and by both the name and the id of each virtual cluster that had a server there. */
    private final Map<String, Map<String, String>> known = new TreeMap<>();

    void watch(SimCluster cluster) {
        cluster.machines().forEach(machine -> nodes.add(machine.name()));
        cluster.simulation().trace().onRareMeasurement((host, measurement) -> {
            if (measurement instanceof ServerMeasurement.Starting server && cluster.has(host)) {
                Map<String, String> ofHost = known.computeIfAbsent(host, any -> new TreeMap<>());
                String tag = "T" + server.tenant().value() + "," + server.virtualCluster();
                ofHost.put(keyOf(server.virtualCluster()), tag);
                ofHost.put(keyOf(server.tenant().value()), tag);
            }
        });
    }

    /** @param fields of a state change, which may name a virtual cluster */
    String of(String host, List<StateChange.Field> fields) {
        if (!nodes.contains(host)) {
            return host;
        }
        Map<String, String> ofHost = known.getOrDefault(host, Collections.emptyMap());
        return fields.stream()
                        .filter(field ->
                                field.name().equals("tenant") || field.name().equals("scope"))
                        .flatMap(field -> Stream.ofNullable(ofHost.get(keyOf(field.value()))))
                        .findFirst()
                        .orElse(SYSTEM)
                + "," + host;
    }

    /** A name may consist of digits. */
    private static String keyOf(Object nameOrId) {
        return nameOrId instanceof Long id ? "#" + id : nameOrId.toString();
    }
}
