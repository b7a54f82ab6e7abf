package io.biplane.testbed.client;

import io.biplane.testbed.workload.Workload;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Clients outside the cluster that send SQL through the load balancer.
 *
 * @param name of the load, unlike any other's of the run
 * @param virtualCluster whose table they use; {@code east.main} where there are several clusters
 * @param regions where they are, taken in turn; empty if they are equally near to all nodes
 * @param workload what they do
 * @param clients how many; each has one connection
 * @param schedule when operations are due
 * @param timeoutNanos after which a client gives an operation up, from when it was due
 * @param lifetime of a connection; empty if a client keeps it
 */
public record LoadConfig(
        String name,
        String virtualCluster,
        List<String> regions,
        Workload workload,
        int clients,
        Schedule schedule,
        long timeoutNanos,
        Optional<Lifetime> lifetime) {
    /**
     * When a pool replaces a connection: at a random age from {@code maxNanos} less
     * {@code jitterNanos} to {@code maxNanos}, or after the operation that is running then.
     */
    public record Lifetime(long maxNanos, long jitterNanos) {}

    public LoadConfig {
        if (clients < 1 || timeoutNanos < 1) {
            throw new IllegalArgumentException(
                    "load " + name + " needs a client and a time-out, has " + clients + " and "
                            + timeoutNanos + " ns");
        }
    }

    /** Eight clients that are due 100 operations a second, and wait 10 s for each. */
    public static LoadConfig of(String name, String virtualCluster, Workload workload) {
        return new LoadConfig(
                name,
                virtualCluster,
                List.of(),
                workload,
                8,
                Schedule.openLoop(100),
                10_000_000_000L,
                Optional.empty());
    }

    /** The region of a client, 0 and up. */
    public Optional<String> regionOf(int client) {
        return regions.isEmpty()
                ? Optional.empty()
                : Optional.of(regions.get(client % regions.size()));
    }

    /** Whether a client, 0 and up, has anything to send. */
    boolean hasWork(int client) {
        return schedule.selection().nextFrom(client, 0).isPresent();
    }

    /** Whether a client, 0 and up, sends its operation of that number, 0 and up. */
    public boolean sends(int client, long number) {
        return schedule.selection().nextFrom(client, number).orElse(-1) == number;
    }

    /** How many clients have anything to send. */
    int busyClients() {
        return (int) IntStream.range(0, clients).filter(this::hasWork).count();
    }

    /**
     * How many operations of an open load's client, 0 and up, are due before an instant, sent or
     * not.
     */
    public long dueCount(int client, long nanos) {
        long count = 0;
        while (schedule.dueAtNanos(client, clients, count)
                < Math.min(nanos, schedule.untilNanos())) {
            count++;
        }
        return count;
    }

    /** The same with another number of clients. */
    public LoadConfig withClients(int count) {
        return new LoadConfig(
                name, virtualCluster, regions, workload, count, schedule, timeoutNanos, lifetime);
    }

    /** The same with its clients in other regions. */
    public LoadConfig withRegions(List<String> others) {
        return new LoadConfig(
                name, virtualCluster, others, workload, clients, schedule, timeoutNanos, lifetime);
    }

    /** The same, due at other times. */
    public LoadConfig withSchedule(Schedule other) {
        return new LoadConfig(
                name, virtualCluster, regions, workload, clients, other, timeoutNanos, lifetime);
    }

    /** The same with another time-out. */
    public LoadConfig withTimeout(long nanos) {
        return new LoadConfig(
                name, virtualCluster, regions, workload, clients, schedule, nanos, lifetime);
    }
}
