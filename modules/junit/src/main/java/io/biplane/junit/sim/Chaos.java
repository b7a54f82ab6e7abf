package io.biplane.junit.sim;

import io.biplane.junit.instance.TestMistake;

/**
 * What happens to the cluster. Nodes are named as in scenario files: {@code n2},
 * {@code leaseholder(main.kv)}, {@code any_node}, {@code [n1, n2]}. Two steps with
 * {@code follower(main.kv)} mean the same node for as long as that runs and follows.
 */
public interface Chaos {
    /**
     * Begins now any step that a scenario file can have, written without trigger and id:
     * {@code slow_disk: { node: n2, sync: 100ms }, for: 5s}. If nobody has a role that it names, as
     * no node is {@code leaseholder(main.kv)} right after that was killed, time passes until one
     * has, 10 s at most.
     *
     * @throws TestMistake with what is wrong with it; for a fault behind the scenario's horizon,
     *     too
     */
    Fault inject(String step);

    /** Kills the process; what it had not synced stays in the machine's page cache. */
    default Fault kill(String node) {
        return inject("kill: " + node);
    }

    /** Cuts the power: what was not synced is gone. */
    default Fault powerOff(String node) {
        return inject("power_off: " + node);
    }

    /** The process stands still, and does not know it. */
    default Fault pause(String node) {
        return inject("pause: " + node);
    }

    /** Cuts all links of a node, to clients too. */
    default Fault isolate(String node) {
        return inject("isolate: " + node);
    }

    /** Nobody on one side hears anybody on the other. */
    default Fault partition(String side, String other) {
        return inject("partition: { between: [" + listed(side) + ", " + listed(other) + "] }");
    }

    /** Writes and syncs of the node's disk hang. */
    default Fault stallDisk(String node) {
        return inject("disk_stall: " + node);
    }

    /** Drains a node, as an operator does before maintenance; its process runs on. */
    default Fault drain(String node) {
        return inject("drain: " + node);
    }

    /**
     * Ends all faults, and starts what is down; what the test has drained, too, as
     * {@link Fault#heal} does.
     */
    void healAll();

    private static String listed(String nodes) {
        return nodes.startsWith("[") ? nodes : "[" + nodes + "]";
    }
}
