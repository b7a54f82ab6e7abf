package io.biplane.junit.sim;

import io.biplane.base.id.RangeId;
import io.biplane.junit.instance.TestMistake;
import io.biplane.scenario.expect.ChangeKinds;
import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.types.ConditionText;
import io.biplane.scenario.timeline.RangeRef;
import io.biplane.scenario.timeline.Target;
import io.biplane.testbed.change.TestbedChange;
import io.biplane.testbed.cluster.NodeStatus;
import io.biplane.testbed.cluster.SimCluster;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The first cluster of the thread's run. */
final class RunCluster implements Cluster {
    private static final List<String> KINDS = Stream.concat(
                    ChangeKinds.ALL.stream(), TestbedChange.FaultHappened.KINDS.stream())
            .toList();

    private static SimCluster cluster() {
        return RunningTest.here().run().clusters().all().get(0);
    }

    @Override
    public List<NodeStatus> nodes() {
        return cluster().status();
    }

    @Override
    public NodeStatus node(String node) {
        RunningTest test = RunningTest.here();
        List<String> names =
                test.run().nodes(RunningTest.read(() -> test.steps().targets(node)));
        if (names.isEmpty()) {
            throw new AssertionError("nobody is " + node + " now");
        }
        if (names.size() > 1) {
            throw RunningTest.mistake(new TestMistake(node + " is " + String.join(", ", names)
                    + " now, and node(…) returns only one: name it, or use nodes()"));
        }
        return test.run().clusters().of(names.get(0)).status().stream()
                .filter(status -> status.name().equals(names.get(0)))
                .findFirst()
                .orElseThrow(() -> new AssertionError(
                        node + " has not joined the cluster, or its node has moved"));
    }

    @Override
    public boolean hasLeaseholder(String range) {
        RunningTest test = RunningTest.here();
        List<Target> targets =
                RunningTest.read(() -> test.steps().targets("leaseholder(" + range + ")"));
        RangeRef meant = ((Target.OfRange) targets.get(0)).range();
        if (meant instanceof RangeRef.ById byId
                && test.run()
                        .clusters()
                        .named(byId.cluster())
                        .range(new RangeId(byId.rangeId()))
                        .isEmpty()) {
            throw new TestMistake(
                    "there is no range " + range + "; name one by its table, as in main.kv/2");
        }
        return test.run().isServed(meant);
    }

    @Override
    public long count(String kind) {
        // Much happens only because somebody asks.
        RunningTest.here().trace().looksAtClients();
        try {
            return RunningTest.here().run().count(ConditionText.kind(kind, KINDS));
        } catch (BadValue unknown) {
            throw RunningTest.mistake(new TestMistake(unknown.getMessage()));
        }
    }

    @Override
    public VirtualCluster virtualCluster(String name) {
        List<SimCluster> clusters = RunningTest.here().run().clusters().all();
        boolean isKnown = name.equals("system")
                || clusters.stream()
                        .anyMatch(cluster -> cluster.config().virtualClusters().stream()
                                .anyMatch(one -> cluster.fullName(one.name()).equals(name)))
                || clusters.stream().anyMatch(cluster -> lists(cluster, name));
        if (!isKnown) {
            throw new TestMistake("there is no virtual cluster '" + name + "'");
        }
        return new NamedVirtualCluster(
                name.equals("system") ? RunningTest.here().system() : name);
    }

    /** Whether a statement has made it since the run began. */
    private static boolean lists(SimCluster cluster, String name) {
        return name.startsWith(cluster.fullName(""))
                && cluster.config().virtualized()
                && new RunSql(cluster.fullName("system"))
                        .query("SHOW VIRTUAL CLUSTERS").stream()
                                .anyMatch(row ->
                                        cluster.fullName((String) row.get(1)).equals(name));
    }

    @Override
    public Load load(String name) {
        return new RunLoad(Optional.of(name));
    }
}
