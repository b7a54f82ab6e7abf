package io.biplane.junit.sim;

import io.biplane.testbed.cluster.NodeStatus;

import java.util.List;

/** The simulated cluster; of several the first. */
public interface Cluster {
    /** The node table, by number. */
    List<NodeStatus> nodes();

    /**
     * One node, by name or by role: {@code n2}, {@code leaseholder(main.kv)},
     * {@code leader(system.liveness)}, {@code any_node}.
     *
     * @throws AssertionError when nobody has that role now, or several have
     */
    NodeStatus node(String node);

    /**
     * Whether a node that is up has a valid lease of a range: {@code main.kv/2}, or {@code main.kv}
     * for the first of a load's table. It may be cut off, stuck or without a quorum: whether
     * clients are served is told by {@link Load}.
     */
    boolean hasLeaseholder(String range);

    /**
     * How often something has happened since the load began, in any cluster:
     * {@code breaker.tripped}, {@code lease.transferred}. The kinds are those of
     * docs/reference/state-changes.md and of a report's {@code events.jsonl}.
     *
     * @throws TestMistake when there is no such kind
     */
    long count(String kind);

    /**
     * A virtual cluster by name; {@code system} is the system virtual cluster. For one that the
     * scenario does not have the cluster is asked, and the time of a statement passes.
     */
    VirtualCluster virtualCluster(String name);

    /** A load of the scenario, by name. */
    Load load(String name);
}
