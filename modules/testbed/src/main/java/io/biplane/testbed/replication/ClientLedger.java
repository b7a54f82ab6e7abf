package io.biplane.testbed.replication;

import io.biplane.base.key.Timestamp;
import io.biplane.kernel.sim.Simulation;
import io.biplane.raft.log.Entry;
import io.biplane.sqlserver.change.WritesCommitted;
import io.biplane.testbed.client.ClientConfig;
import io.biplane.testbed.client.OperationListener;
import io.biplane.testbed.client.Pending;
import io.biplane.testbed.measure.Samples;
import io.biplane.testbed.result.StreamCourse;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * How each operation of the loads ended, and at which time each acknowledged write committed.
 * Instants count from the run's zero.
 */
public final class ClientLedger implements OperationListener {
    private final UnaryOperator<String> gatewayOf;

    /** By client, the last commit since it began its operation. */
    private final Map<String, Commit> commits = new TreeMap<>();

    private final List<Ended> ended = new ArrayList<>();

    /** The names of the loads' clients. */
    private final Set<String> clients = new TreeSet<>();

    private final List<Ended> others = new ArrayList<>();

    private record Commit(String gateway, Timestamp at) {}

    /**
     * @param gateway of an acknowledged operation; otherwise empty
     * @param address the virtual cluster that its client connected to, without the cluster's name
     * @param committedAt of an acknowledged write; of one with several transactions, that of the
     *     last
     * @param line of its invocation in the history, from 1
     */
    record Ended(
            String load,
            String client,
            long dueAtNanos,
            long sentAtNanos,
            long doneAtNanos,
            String gateway,
            String address,
            Optional<Timestamp> committedAt,
            int line) {
        StreamCourse.LostWrite asLost() {
            return new StreamCourse.LostWrite(load, sentAtNanos, doneAtNanos, line);
        }
    }

    /** @param gatewayOf the node of a client's session, by the client's name */
    public ClientLedger(Simulation simulation, UnaryOperator<String> gatewayOf) {
        this.gatewayOf = gatewayOf;
        simulation.trace().onMeasurement((host, measurement) -> {
            // A session that its client has given up may still commit.
            if (measurement instanceof WritesCommitted commit
                    && host.equals(gatewayOf.apply(commit.client()))) {
                commits.put(commit.client(), new Commit(host, commit.at()));
            }
        });
    }

    /**
     * Also keeps the commits of sessions that belong to no load, such as those of a real client.
     *
     * @param sinceZeroNanos the time now
     */
    public void keepOtherCommits(Simulation simulation, LongSupplier sinceZeroNanos) {
        simulation.trace().onMeasurement((host, measurement) -> {
            if (measurement instanceof WritesCommitted commit
                    && !clients.contains(commit.client())) {
                long now = sinceZeroNanos.getAsLong();
                others.add(new Ended(
                        "", commit.client(), now, now, now, host, "", Optional.of(commit.at()), 0));
            }
        });
    }

    /** How many of those it has kept. */
    public int otherCommitCount() {
        return others.size();
    }

    List<Ended> otherCommits() {
        return List.copyOf(others);
    }

    @Override
    public void begins(ClientConfig client, Pending pending) {
        clients.add(client.name());
        if (pending.firstSentAtNanos() >= 0) {
            commits.remove(client.name());
        }
    }

    @Override
    public void ended(
            ClientConfig client,
            Pending pending,
            long atNanos,
            Samples.Outcome outcome,
            Entry entry) {
        String gateway = outcome == Samples.Outcome.OK ? gatewayOf.apply(client.name()) : "";
        ended.add(new Ended(
                client.load().name(),
                client.name(),
                pending.dueAtNanos(),
                pending.firstSentAtNanos(),
                atNanos,
                gateway,
                client.address(),
                Optional.ofNullable(commits.get(client.name()))
                        .filter(commit ->
                                pending.operation().writes() && commit.gateway().equals(gateway))
                        .map(Commit::at),
                entry.invokedLine()));
    }

    /** The operations of some loads, in the order in which they ended. */
    List<Ended> of(List<String> loads) {
        return ended.stream()
                .filter(operation -> loads.contains(operation.load()))
                .toList();
    }
}
