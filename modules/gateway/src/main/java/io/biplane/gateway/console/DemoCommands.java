package io.biplane.gateway.console;

import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.keys.KeyPrinter;
import io.biplane.runner.LiveRun;
import io.biplane.runner.admin.ResultTable;
import io.biplane.scenario.language.StepReader;
import io.biplane.testbed.cluster.NodeStatus;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code \demo}: nodes by their numbers, with the words of {@code cockroach demo}. */
final class DemoCommands implements ConsoleCommand {
    static final String HELP =
            "\\demo ls | ranges [CLUSTER] | add [CLUSTER] | drain N | shutdown N | restart N |"
                    + " decommission N | recommission N    nodes; N may be CLUSTER.N";

    private static final Pattern NODE =
            Pattern.compile("([a-z]+)\\s+(?:([^\\s.]+)\\.)?n?(\\d{1,3})");
    private static final Pattern OF_CLUSTER = Pattern.compile("(ranges|add)(?:\\s+(\\S+))?");

    /** Steps that are typed at one instant begin a microsecond apart. Our choice. */
    private static final long BEGINNING_NANOS = 1_000_000L;

    private final LiveRun run;
    private final Statement statement;
    private final StepReader steps;
    private final NodeOperations operations;

    /** As the cluster begins; a machine that a founder has left later cannot join. */
    private final List<SimNode> spares;

    /** By machine, when a step was typed that may not have begun, as time is paused. */
    private final Map<String, Long> addedAtNanos = new TreeMap<>();

    DemoCommands(LiveRun run, StepReader steps, Statement statement, NodeOperations operations) {
        this.operations = operations;
        this.run = run;
        this.statement = statement;
        this.steps = steps;
        this.spares = run.clusters().all().stream()
                .flatMap(cluster -> cluster.machines().stream().filter(cluster::isSpare))
                .toList();
    }

    @Override
    public String name() {
        return "demo";
    }

    @Override
    public void perform(String rest, Answer answer) {
        Matcher node = NODE.matcher(rest);
        Matcher ofCluster = OF_CLUSTER.matcher(rest);
        if (rest.equals("ls") || rest.isEmpty()) {
            answer.last(nodes());
        } else if (ofCluster.matches() && ofCluster.group(1).equals("ranges")) {
            statement
                    .cluster(ofCluster.group(2), answer)
                    .ifPresent(cluster -> answer.last(ranges(cluster)));
        } else if (ofCluster.matches()) {
            statement
                    .cluster(ofCluster.group(2), answer)
                    .ifPresent(cluster -> add(cluster, answer));
        } else if (node.matches()) {
            statement
                    .cluster(node.group(2), answer)
                    .ifPresent(cluster -> operate(
                            node.group(1), cluster, cluster.fullName("n" + node.group(3)), answer));
        } else {
            answer.error(HELP);
        }
    }

    private void operate(String word, SimCluster cluster, String host, Answer answer) {
        switch (word) {
            case "drain", "shutdown" -> {
                operations.followDrain(host);
                FaultCommand.begin(
                        run, steps, (word.equals("drain") ? "drain " : "stop ") + host, answer);
            }
            case "restart" -> FaultCommand.begin(run, steps, "restart " + host, answer);
            case "decommission" -> operations.decommission(cluster, host, answer);
            case "recommission" -> operations.recommission(cluster, host, answer);
            default -> answer.error(HELP);
        }
    }

    private void add(SimCluster cluster, Answer answer) {
        long nowNanos = run.simulation().nowNanos();
        addedAtNanos.values().removeIf(at -> nowNanos - at > BEGINNING_NANOS);
        Optional<SimNode> spare = spares.stream()
                .filter(cluster::isSpare)
                .filter(machine -> !addedAtNanos.containsKey(machine.name()))
                .findFirst();
        if (spare.isPresent()) {
            addedAtNanos.put(spare.get().name(), nowNanos);
            FaultCommand.begin(run, steps, "add_node " + spare.get().name(), answer);
        } else {
            answer.error("no machine is left");
        }
    }

    private String nodes() {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("node", "place", "state", "version", "sessions", "leases", "replicas"));
        for (SimCluster cluster : run.clusters().all()) {
            for (NodeStatus node : cluster.status()) {
                rows.add(List.of(
                        node.name(),
                        cluster.node(node.name()).config().zone(),
                        node.state(),
                        node.binary().toString(),
                        String.valueOf(node.sessions()),
                        String.valueOf(node.ranges().leases()),
                        String.valueOf(node.ranges().replicas())));
            }
        }
        return ResultTable.of(rows);
    }

    private static String ranges(SimCluster cluster) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("range", "from", "leaseholder", "replicas"));
        for (RangeDescriptor range : cluster.ranges()) {
            rows.add(List.of(
                    range.id().toString(),
                    KeyPrinter.print(range.span().start()),
                    cluster.leaseholder(range.id()).map(cluster::nameOf).orElse("none"),
                    String.join(
                            " ",
                            range.replicas().stream()
                                    .map(replica -> cluster.nameOf(replica.node())
                                            + (replica.isNonVoter() ? "(non-voting)" : ""))
                                    .toList())));
        }
        return ResultTable.of(rows);
    }
}
