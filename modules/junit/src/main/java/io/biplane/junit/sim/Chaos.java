package io.biplane.junit.sim;

import io.biplane.junit.instance.TestMistake;

/**
 * What happens to the cluster. Nodes are named as in scenario files: {@code n2},
 * {@code leaseholder(main.kv)}, {@code any_node}, {@code [n1, n2]}. Two steps with
 * {@code follower(main.kv)} mean the same node for as long as that runs and follows.
 */
public interface Chaos extends InstanceFaults {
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
     * Lets the seed choose faults until the test method ends: lost replies to commits, commits that
     * fail with 40001, dropped connections, and nodes that are killed, paused or stopped for up to
     * three seconds. Each is a step of its own. At most two strike within ten virtual seconds, so
     * that a transaction succeeds by its third attempt. One run without these faults counts the
     * test's commits first, and the seeds spread their faults over all of them.
     *
     * <p>If the test has {@link Apps instances}, half of the faults are {@link InstanceFaults} of 1
     * to 40 seconds, one at a time. If it has a changefeed, a third of the faults
     * {@linkplain #restartChangefeed restart} it.
     *
     * <p>It needs a test that takes a {@code DataSource} or {@link Database}, and transactions that
     * write. The call returns at once. {@link Fault#heal} ends the faults.
     */
    Fault random();

    /**
     * Makes each running changefeed go back to its checkpoint, so that it sends its latest changes
     * again. One second passes first, in which the feeds send what is committed. The fault is over
     * when they have restarted.
     */
    Fault restartChangefeed();

    /**
     * Lets a commit of the application succeed, and resets its connection before the reply. pgjdbc
     * throws 08006. A commit is a {@code COMMIT}, an auto-committed statement or {@code RELEASE
     * SAVEPOINT cockroach_restart}. Those that fail or write nothing do not count.
     *
     * <p>This fault and the following ones need a test that takes a {@code DataSource} or
     * {@link Database}. The call returns at once, and the fault strikes while the application runs.
     * {@link Fault#heal} withdraws one that still waits.
     *
     * @param among the seed chooses one of this many coming commits, on any connection
     */
    Fault loseCommitReply(int among);

    /** Loses the reply to the next commit that writes. */
    default Fault loseCommitReply() {
        return loseCommitReply(1);
    }

    /** Like {@link #loseCommitReply(int)}, among the transactions that write to a table. */
    Fault loseCommitReply(String table, int among);

    /** Loses the reply to the next commit that writes to a table, such as {@code orders}. */
    default Fault loseCommitReply(String table) {
        return loseCommitReply(table, 1);
    }

    /**
     * Fails a commit that writes with 40001. Nothing is committed, and the connection stays usable.
     *
     * @param among the seed chooses one of this many coming commits, on any connection
     */
    Fault failCommit(int among);

    /** Fails the next commit that writes with 40001. */
    default Fault failCommit() {
        return failCommit(1);
    }

    /** Like {@link #failCommit(int)}, among the transactions that write to a table. */
    Fault failCommit(String table, int among);

    /** Fails the next commit that writes to a table with 40001. */
    default Fault failCommit(String table) {
        return failCommit(table, 1);
    }

    /**
     * Resets the connection of a transaction that writes, before the server gets its next statement
     * or its commit. pgjdbc throws 08006, and the server rolls back.
     *
     * @param among the seed chooses one of this many coming statements. A transaction's statements
     *     count from its first write on, but not the one that begins it, nor its {@code ROLLBACK}.
     *     An auto-committed write counts.
     */
    Fault dropConnection(int among);

    /** Resets the connection of the next statement of a transaction that writes. */
    default Fault dropConnection() {
        return dropConnection(1);
    }

    /** Like {@link #dropConnection(int)}, among the transactions that write to a table. */
    Fault dropConnection(String table, int among);

    /** Resets the connection of the next statement of a transaction that writes to a table. */
    default Fault dropConnection(String table) {
        return dropConnection(table, 1);
    }

    /**
     * Drains the node of a connection that is open, unused and outside a transaction, as one in a
     * pool is. The seed chooses the connection. {@link Fault#heal} restarts the node.
     *
     * @param among the seed lets fewer than this many commits pass first
     */
    Fault drainUnderIdleConnection(int among);

    /** Drains the node of an idle connection as soon as there is one. */
    default Fault drainUnderIdleConnection() {
        return drainUnderIdleConnection(1);
    }

    /**
     * Aims the next fault at the moment before its instance sends a commit that writes:
     * {@code chaos.beforeCommit("jobs", 5).pause(a, "40s")}. An auto-committed write counts even if
     * it will change no row.
     *
     * @param among the seed chooses one of this many coming commits of the instance
     */
    InstanceFaults beforeCommit(int among);

    /** Like {@link #beforeCommit(int)}, at the instance's next commit. */
    default InstanceFaults beforeCommit() {
        return beforeCommit(1);
    }

    /** Like {@link #beforeCommit(int)}, among the transactions that write to a table. */
    InstanceFaults beforeCommit(String table, int among);

    /** Like {@link #beforeCommit(int)}, at the instance's next commit that writes to a table. */
    default InstanceFaults beforeCommit(String table) {
        return beforeCommit(table, 1);
    }

    /**
     * Aims the next fault at the moment when a commit of its instance has written and succeeded,
     * and the application does not know yet: {@code chaos.afterCommit("outbox", 5).kill(a)}.
     *
     * @param among the seed chooses one of this many coming commits of the instance
     */
    InstanceFaults afterCommit(int among);

    /** Like {@link #afterCommit(int)}, at the instance's next commit. */
    default InstanceFaults afterCommit() {
        return afterCommit(1);
    }

    /** Like {@link #afterCommit(int)}, among the transactions that write to a table. */
    InstanceFaults afterCommit(String table, int among);

    /** Like {@link #afterCommit(int)}, at the instance's next commit that writes to a table. */
    default InstanceFaults afterCommit(String table) {
        return afterCommit(table, 1);
    }

    /**
     * Injects the one fault that the seed chooses: {@code oneOf(() -> chaos.failCommit(20), () ->
     * chaos.kill("any_node"))}.
     */
    Fault oneOf(Choice... faults);

    /** A fault for {@link #oneOf}. */
    @FunctionalInterface
    interface Choice {
        Fault inject();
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
