package io.biplane.scenario.language.bind;

import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.schema.Suggestion;
import io.biplane.scenario.model.ClusterSpec;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.NodeSpec;
import io.biplane.scenario.model.StorageSpec;
import io.biplane.scenario.model.StreamSpec;
import io.biplane.scenario.model.VirtualClusterSpec;
import io.biplane.scenario.model.WorkloadSpec;
import io.biplane.scenario.model.ZoneSpec;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.scenario.timeline.RangeRef;
import io.biplane.scenario.timeline.Target;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What names can refer to, and the checks that they do. What is given back names things as all of
 * the run does.
 *
 * @param clusters the file's
 * @param streams the file's
 * @param loadNames as written, also of loads with problems
 * @param loads those without problems
 * @param stepIds of all steps, and of their groups
 * @param verbs of all steps
 */
record Known(
        Clusters clusters,
        Streams streams,
        List<String> loadNames,
        List<LoadSpec> loads,
        List<String> stepIds,
        List<String> verbs,
        RangeCounts rangeCounts,
        ReadContext context) {
    static final String SYSTEM = "system";

    /** A range's number where a table's name would stand: {@code east.r7}. */
    private static final Pattern RANGE_NUMBER = Pattern.compile("r([1-9][0-9]{0,8})");

    Known withLoads(List<LoadSpec> bound) {
        return new Known(clusters, streams, loadNames, bound, stepIds, verbs, rangeCounts, context);
    }

    /** Reports a name that refers to nothing. */
    private void missing(SourcePosition position, String what, String name, List<String> known) {
        report(
                position,
                "there is no " + what + " '" + name + "'" + Suggestion.hint(name, known),
                known.isEmpty() ? "the file names none" : "known: " + abbreviated(known));
    }

    private void report(SourcePosition position, String message, String remedy) {
        context.mistake(position, message, remedy);
    }

    private static String abbreviated(List<String> known) {
        return known.size() <= 12
                ? String.join(", ", known)
                : String.join(", ", known.subList(0, 3)) + ", … " + known.get(known.size() - 1);
    }

    private String node(String written, SourcePosition position) {
        Optional<Clusters.Found> found =
                clusters.find(written, cluster -> cluster.mayHaveNode(written), position);
        found.filter(node -> !node.cluster().mayHaveNode(node.name())).ifPresent(node -> {
            int count = node.cluster().nodeCount().orElseThrow();
            List<String> spare = clusters.spareMachines();
            report(
                    position,
                    "there is no node '" + written + "': cluster '"
                            + node.cluster().cluster() + "' has " + count + " nodes",
                    "nodes are " + clusters.fullName(node.cluster(), "n1") + " to "
                            + clusters.fullName(node.cluster(), "n" + count)
                            + (spare.isEmpty() ? "" : "; spare machines: " + abbreviated(spare)));
        });
        return found.map(Clusters.Found::fullName).orElse(written);
    }

    /** Only a machine that is no node yet can be added, and only by its name. */
    Target spare(Target written) {
        int failuresBefore = context.failures();
        Target target = target(written);
        List<String> spare = clusters.spareMachines();
        boolean mayBeSpare = target instanceof Target.Named named
                && (!clusters.areSound()
                        || context.failures() > failuresBefore
                        || spare.contains(named.node()));
        if (!mayBeSpare) {
            report(
                    target.position(),
                    target + " is no spare machine, and only those can join",
                    spare.isEmpty()
                            ? "give the cluster 'spare_nodes: 1' and add the node after the last"
                            : "spare machines: " + abbreviated(spare));
        }
        return target;
    }

    /** A virtual cluster, {@code system} included. */
    String virtualCluster(String written, SourcePosition position) {
        Optional<Clusters.Found> found =
                clusters.find(written, cluster -> cluster.mayHaveVirtualCluster(written), position);
        found.filter(one -> !one.cluster().mayHaveVirtualCluster(one.name()))
                .ifPresent(one -> missing(
                        position,
                        "virtual cluster",
                        written,
                        one.cluster().virtualClusters().orElseThrow().stream()
                                .map(name -> clusters.fullName(one.cluster(), name))
                                .toList()));
        return found.map(Clusters.Found::fullName).orElse(written);
    }

    /**
     * Another virtual cluster beside one, whose keys that one must not get; a name without its
     * cluster's is of the same.
     */
    String neighbour(String virtualCluster, String written, SourcePosition position) {
        String cluster = prefix(virtualCluster);
        boolean isBeside = clusters.areSeveral() && !cluster.isEmpty() && !written.contains(".");
        String other = virtualCluster(isBeside ? cluster + "." + written : written, position);
        if (virtualCluster.substring(virtualCluster.indexOf('.') + 1).equals(SYSTEM)) {
            report(
                    position,
                    "the system virtual cluster may ask for all keys",
                    "name an application's: virtual_cluster: main");
        } else if (other.equals(virtualCluster)) {
            report(
                    position,
                    "'" + other + "' may ask for its own keys",
                    "name another virtual cluster, or leave 'against' out: it is the system's");
        } else if (!prefix(other).equals(cluster)) {
            report(
                    position,
                    "'" + other + "' is of another cluster than '" + virtualCluster + "'",
                    "name a virtual cluster of '" + cluster + "'");
        }
        boolean hasWall = clusters.bound().stream()
                .filter(spec -> cluster.isEmpty() || spec.name().equals(cluster))
                .allMatch(ClusterSpec::virtualized);
        if (!hasWall) {
            report(
                    position,
                    "there is no tenant authorization in a cluster that is not virtualized",
                    "leave 'virtualized: false' out");
        }
        return other;
    }

    Optional<LoadSpec> checkLoad(String name, SourcePosition position) {
        if (!loadNames.contains(name)) {
            missing(position, "load", name, loadNames);
        }
        return loads.stream().filter(load -> load.name().equals(name)).findFirst();
    }

    /** Whether a load has the operation or region that a metric of it names; reports it if not. */
    boolean checkOperation(LoadSpec load, Metric.OfLoad metric, SourcePosition position) {
        WorkloadSpec workload = load.workload();
        if (metric.operation().isEmpty() || workload.kind() == WorkloadSpec.Kind.OWN) {
            return true;
        }
        List<String> operations = ClientRegions.withRegions(load, workload.operations());
        String operation = metric.operation().get();
        if (!operations.contains(operation)) {
            context.mistake(
                    position,
                    "workload " + workload.word() + " has no operation '" + operation + "'"
                            + Suggestion.hint(operation, operations));
        }
        return operations.contains(operation);
    }

    Optional<StreamSpec> checkStream(String name, SourcePosition position) {
        if (!streams.names().contains(name)) {
            missing(position, "stream", name, streams.names());
        }
        return streams.specs().stream()
                .filter(stream -> stream.name().equals(name))
                .findFirst();
    }

    void checkStep(String name, SourcePosition position) {
        List<String> stepNames =
                Stream.concat(stepIds.stream(), verbs.stream()).distinct().toList();
        if (!stepNames.contains(name)) {
            missing(position, "step or verb in the timeline called", name, stepNames);
        }
    }

    /** The same for a key that takes no verb. */
    void checkId(String id, String key, SourcePosition position) {
        checkStep(id, position);
        if (verbs.contains(id) && !stepIds.contains(id)) {
            context.mistake(
                    position, "'" + key + "' takes the id of a step, and '" + id + "' is a verb");
        }
    }

    /** A target whose names lead somewhere. */
    Target target(Target written) {
        if (written instanceof Target.Named named) {
            return new Target.Named(node(named.node(), named.position()), named.position());
        } else if (written instanceof Target.OfRange role) {
            RangeRef range = range(role.range(), role.position());
            if (role.role() == Target.RangeRole.FOLLOWER && hasOneReplica(range)) {
                context.note(
                        role.position(),
                        "nobody is " + role
                                + ": the range has one replica; set 'replication: 3' on three nodes or more");
            }
            return new Target.OfRange(role.role(), range, role.position());
        } else if (written instanceof Target.Group group) {
            return group(group);
        } else if (written instanceof Target.Gateway gateway) {
            return gateway(gateway);
        } else if (written instanceof Target.OfPlace place) {
            checkPlace(place);
        } else if (written instanceof Target.Coordinator coordinator) {
            List<String> jobs = Stream.concat(
                            Target.Coordinator.JOB_TYPES.stream(), streams.names().stream())
                    .toList();
            if (!jobs.contains(coordinator.job())) {
                missing(coordinator.position(), "job type or stream", coordinator.job(), jobs);
            }
        } else if (written instanceof Target.Kafka) {
            context.mistake(
                    written.position(),
                    "'kafka' is no node",
                    "name it in kill, power_off, pause, resume, slow_cpu, isolate, or at one end of links");
        } else if (written instanceof Target.Clients) {
            context.mistake(
                    written.position(),
                    "'" + written + "' is no node",
                    "it stands at one end of links: in partition, one_way, slow_network, hold_packets"
                            + " or drop_connections; see also pause_clients");
        }
        return written;
    }

    /** Of a table in an application's virtual cluster, whose replicas no pin places. */
    private boolean hasOneReplica(RangeRef range) {
        return range instanceof RangeRef.OfTable table
                && !isSystem(table.virtualCluster())
                && clusters.bound().stream()
                        .filter(spec -> !clusters.areSeveral()
                                || spec.name().equals(prefix(table.virtualCluster())))
                        .anyMatch(spec ->
                                spec.voters() == 1 && spec.storage().pins().isEmpty());
    }

    /** The same at one end of links, where clients may stand too. */
    Target endOfLinks(Target written) {
        if (written instanceof Target.Clients clients) {
            checkLoad(clients.load(), clients.position());
            return written;
        }
        return written instanceof Target.Kafka ? written : target(written);
    }

    private Target group(Target.Group written) {
        boolean isOfOne = written.kind().isQuorum();
        if (written.cluster().isEmpty() && !isOfOne) {
            return written;
        }
        boolean isSure = clusters.find(written.toString(), any -> true, written.position())
                .isPresent();
        return isSure && !clusters.areSeveral()
                ? new Target.Group("", written.kind(), written.position())
                : written;
    }

    private Target gateway(Target.Gateway gateway) {
        Optional<LoadSpec> load = checkLoad(gateway.load(), gateway.position());
        if (load.isPresent() && gateway.clientNumber() > load.get().clients()) {
            context.mistake(
                    gateway.position(),
                    "load '" + gateway.load() + "' has " + load.get().clients()
                            + " clients, so there is no client " + gateway.clientNumber());
        }
        String cluster = load.map(own -> prefix(own.virtualCluster())).orElse("");
        return new Target.Gateway(
                cluster, gateway.load(), gateway.clientNumber(), gateway.position());
    }

    /** Reports a region in which no node stands. */
    void checkRegion(String name, SourcePosition position) {
        checkPlace(new Target.OfPlace("", Target.PlaceKind.REGION, name, position));
    }

    private void checkPlace(Target.OfPlace place) {
        if (!clusters.areSound()) {
            return;
        }
        boolean region = place.kind() == Target.PlaceKind.REGION;
        List<String> places = clusters.bound().stream()
                .flatMap(spec -> spec.nodes().stream())
                .map(region ? NodeSpec::region : NodeSpec::zone)
                .distinct()
                .toList();
        if (!places.contains(place.place())) {
            missing(place.position(), region ? "region" : "zone", place.place(), places);
        }
    }

    /** A range whose names lead somewhere. */
    RangeRef range(RangeRef written, SourcePosition position) {
        if (written instanceof RangeRef.OfSystem system) {
            return new RangeRef.OfSystem(virtualCluster(system.system(), position), system.range());
        } else if (written instanceof RangeRef.ById byId) {
            // Where there are several clusters, a number alone is none's.
            clusters.find(byId.toString(), any -> true, position);
            return byId;
        }
        RangeRef.OfTable table = withDatabase((RangeRef.OfTable) written);
        Matcher number = RANGE_NUMBER.matcher(table.table());
        boolean namesCluster = clusters.names().stream()
                .anyMatch(one -> one.cluster().equals(table.virtualCluster()));
        if ((clusters.areSeveral() || namesCluster)
                && !table.virtualCluster().contains(".")
                && number.matches()
                && !loadNames.contains(table.table())) {
            return clusters.named(table.virtualCluster(), position)
                    .<RangeRef>map(cluster -> new RangeRef.ById(
                            clusters.areSeveral() ? cluster.cluster() : "",
                            Long.parseLong(number.group(1))))
                    .orElse(table);
        }
        Optional<RangeRef.SystemRange> own = ownTables(table);
        if (own.isPresent()) {
            return new RangeRef.OfSystem(
                    virtualCluster(table.virtualCluster(), position), own.get());
        }
        RangeRef.OfTable found = new RangeRef.OfTable(
                virtualCluster(table.virtualCluster(), position), table.table(), table.index());
        if (clusters.areSeveral() && !found.virtualCluster().contains(".")) {
            checkLoad(table.table(), position);
            return found;
        }
        return checkTable(found, table.isNumbered(), position);
    }

    /**
     * {@code main.shop.orders} is parsed like {@code east.main.orders}. In a file with one cluster,
     * its second part is a database if its first is a virtual cluster.
     */
    private RangeRef.OfTable withDatabase(RangeRef.OfTable table) {
        String first = prefix(table.virtualCluster());
        if (first.isEmpty() || clusters.names().size() != 1) {
            return table;
        }
        String second = table.virtualCluster().substring(first.length() + 1);
        ClusterNames only = clusters.names().getFirst();
        List<String> known = only.virtualClusters().orElse(List.of());
        return known.contains(first) && !(only.cluster().equals(first) && known.contains(second))
                ? new RangeRef.OfTable(
                        first, second + "." + table.table(), table.index(), table.isNumbered())
                : table;
    }

    /** What {@code system.tables} and {@code main.system} mean, unless a load has that name. */
    private Optional<RangeRef.SystemRange> ownTables(RangeRef.OfTable table) {
        boolean isSystem = isSystem(table.virtualCluster());
        return Optional.of(isSystem ? RangeRef.SystemRange.TABLES : RangeRef.SystemRange.SYSTEM)
                .filter(any -> table.table().equals(isSystem ? "tables" : SYSTEM)
                        && table.index() == 1
                        && !loadNames.contains(table.table()));
    }

    /** Whether a name, with its cluster's or without, is that of a system virtual cluster. */
    static boolean isSystem(String virtualCluster) {
        return ("." + virtualCluster).endsWith("." + SYSTEM);
    }

    /** Reports a zone of a virtual cluster or load that does not exist. */
    void checkZone(ClusterSpec cluster, ZoneSpec zone) {
        if (zone.virtualCluster().equals(SYSTEM)) {
            report(
                    zone.position(),
                    "the system virtual cluster has no zones",
                    "name an application's, such as main; that also works with 'virtualized: false'");
            return;
        }
        String name = (clusters.areSeveral() ? cluster.name() + "." : "") + zone.virtualCluster();
        String found = virtualCluster(name, zone.position());
        zone.table()
                .filter(table -> checkLoad(table, zone.position()).isPresent())
                .ifPresent(table -> checkTable(
                        new RangeRef.OfTable(found, table, 1, false), false, zone.position()));
    }

    /** Reports a pinned range that does not exist. */
    void checkPin(ClusterSpec cluster, StorageSpec.Pin pin) {
        if (!(pin.range() instanceof RangeRef.OfTable table)) {
            return;
        }
        if (table.virtualCluster().equals(SYSTEM)) {
            report(
                    pin.position(),
                    "tables of the system virtual cluster have no ranges of their own",
                    "system.meta and system.liveness can be pinned");
            return;
        }
        if (ownTables(table).isPresent()) {
            report(
                    pin.position(),
                    "a virtual cluster's own tables cannot be pinned",
                    "move their lease with transfer_lease");
            return;
        }
        if (!loadNames.contains(table.table())) {
            checkLoad(table.table(), pin.position());
            return;
        }
        String prefix = clusters.areSeveral() ? cluster.name() + "." : "";
        // Pins apply to the initial layout.
        new Known(clusters, streams, loadNames, loads, stepIds, verbs, RangeCounts.NONE, context)
                .range(
                        new RangeRef.OfTable(
                                prefix + table.virtualCluster(),
                                table.table(),
                                table.index(),
                                table.isNumbered()),
                        pin.position());
    }

    /** A table with a new id lies in the last range of those that were there. */
    private RangeRef.OfTable replaced(
            RangeRef.OfTable table, int index, int ranges, SourcePosition position) {
        List<LoadSpec> beside = loads.stream()
                .filter(load -> load.virtualCluster().equals(table.virtualCluster()))
                .toList();
        // The tables of workloads of the user's come behind the others.
        boolean isLast = beside.get(beside.size() - 1).name().equals(table.table())
                && beside.stream().noneMatch(load -> load.workload().isOwn());
        if (!isSystem(table.virtualCluster()) && (!isLast || index != ranges)) {
            context.note(
                    position,
                    "load '" + table.table()
                            + "' replaces its table, and each new one lies in the last range of the last table of '"
                            + table.virtualCluster() + "', which this is not");
        }
        return new RangeRef.OfTable(table.virtualCluster(), table.table(), index);
    }

    /** A workload of the user's may create any table. */
    private int rangesMax(RangeRef.OfTable table) {
        boolean mayBeOwn = !loadNames.contains(table.table())
                && loads.stream()
                        .anyMatch(load -> load.workload() instanceof WorkloadSpec.Own
                                && load.virtualCluster().equals(table.virtualCluster()));
        return mayBeOwn
                ? Integer.MAX_VALUE
                : rangeCounts.of(table.virtualCluster(), table.bareName());
    }

    /** A whole table. */
    RangeRef.OfTable wholeTable(RangeRef.OfTable parsed, SourcePosition position) {
        RangeRef.OfTable written = withDatabase(parsed);
        RangeRef.OfTable table = new RangeRef.OfTable(
                virtualCluster(written.virtualCluster(), position), written.table(), 1);
        checkTable(table, false, position);
        return table;
    }

    /** The range that is meant. */
    private RangeRef.OfTable checkTable(
            RangeRef.OfTable table, boolean isNumbered, SourcePosition position) {
        int highest = rangesMax(table);
        boolean hasScripts =
                loads.stream().anyMatch(load -> load.workload() instanceof WorkloadSpec.Sql);
        // A load of scripts has no table of its own name.
        boolean isOfLoad = loadNames.contains(table.table())
                && loads.stream()
                        .noneMatch(load -> load.name().equals(table.table())
                                && load.workload() instanceof WorkloadSpec.Sql);
        if (highest == 0 && !isOfLoad && hasScripts) {
            report(
                    position,
                    "there is no table '" + table.table() + "' here",
                    "name one that 'setup' creates; to place its replicas, use ALTER TABLE … CONFIGURE ZONE there");
            return table;
        }
        if (highest > 0 && !isOfLoad) {
            if (table.index() > highest) {
                report(
                        position,
                        "table '" + table.table() + "' has no range " + table.index(),
                        "the highest number is " + highest);
            }
            return new RangeRef.OfTable(
                    table.virtualCluster(), table.table(), table.index(), isNumbered);
        }
        Optional<LoadSpec> load = checkLoad(table.table(), position);
        if (load.isEmpty() || !clusters.areSound()) {
            return table;
        }
        if (streams.copies(load.get().virtualCluster(), table.virtualCluster())) {
            return new RangeRef.OfTable(
                    table.virtualCluster(), table.table(), table.index(), isNumbered);
        }
        if (!load.get().virtualCluster().equals(table.virtualCluster())) {
            report(
                    position,
                    "load '" + table.table() + "' lives in virtual cluster '"
                            + load.get().virtualCluster() + "', not in '" + table.virtualCluster()
                            + "'",
                    "write " + load.get().virtualCluster() + "." + table.table());
            return table;
        }
        Optional<Clusters.Found> home =
                clusters.find(table.virtualCluster(), any -> true, position);
        int ranges = home.flatMap(found -> clusters.spec(found.cluster())
                        .flatMap(spec -> spec.virtualCluster(found.name())))
                .map(VirtualClusterSpec::ranges)
                .orElse(1);
        if (table.index() > ranges && table.index() <= highest) {
            return table;
        }
        if (table.index() > ranges) {
            report(
                    position,
                    "table '" + table.table() + "' has " + ranges
                            + (ranges == 1 ? " range" : " ranges") + ", so there is no range "
                            + table.index(),
                    "set virtual_clusters." + home.get().name() + ".ranges");
            return table;
        }
        WorkloadSpec workload = load.get().workload();
        if (workload instanceof WorkloadSpec.Records records && records.schemaChangePercent() > 0) {
            return replaced(table, isNumbered ? table.index() : ranges, ranges, position);
        }
        if (!isNumbered && (highest > ranges || workload.isOwn())) {
            return new RangeRef.OfTable(table.virtualCluster(), table.table(), 1, false);
        }
        if (workload.isOwn()
                || workload.splitSpan().anyIn(workload.primaryKeys(), table.index(), ranges)) {
            return table;
        }
        RangeRef.OfTable first = new RangeRef.OfTable(
                table.virtualCluster(),
                table.table(),
                workload.splitSpan().rangeOf(workload.primaryKeys().min().orElseThrow(), ranges));
        if (isNumbered) {
            context.note(
                    position,
                    "no row of load '" + table.table() + "' lies in " + table
                            + "; the first range with rows is " + first);
        }
        return isNumbered ? table : first;
    }

    /**
     * Nodes for a verb that is about one cluster: a group or a place is that cluster's, and nodes
     * of another are reported.
     *
     * @param inCluster full name of something in that cluster
     */
    List<Target> ofCluster(List<Target> nodes, String inCluster) {
        String cluster = prefix(inCluster);
        if (!clusters.areSeveral() || cluster.isEmpty()) {
            return nodes;
        }
        for (Target target : nodes) {
            if (clusters.liesInAnother(target, cluster)) {
                report(
                        target.position(),
                        "node '" + target + "' is of another cluster than '" + inCluster + "'",
                        "name a node of '" + cluster + "'");
            }
        }
        return nodes.stream().map(target -> within(cluster, target)).toList();
    }

    private static Target within(String cluster, Target target) {
        if (target instanceof Target.OfPlace place) {
            return new Target.OfPlace(cluster, place.kind(), place.place(), place.position());
        }
        return target instanceof Target.Group group
                ? new Target.Group(cluster, group.kind(), group.position())
                : target;
    }

    private static String prefix(String fullName) {
        return fullName.substring(0, Math.max(0, fullName.indexOf('.')));
    }
}
