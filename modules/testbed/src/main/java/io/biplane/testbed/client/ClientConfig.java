package io.biplane.testbed.client;

import io.biplane.sqlserver.connect.ConnectProtocol;

import java.util.List;

/**
 * What a client is told.
 *
 * @param load its load
 * @param address the virtual cluster to connect to; the system's when nothing is virtualized
 * @param number 0 and up within the load
 * @param greetings round trips of a connection before the last
 * @param balancer host of the load balancer
 * @param nearest see {@link LoadBalancer.Pick}
 * @param zeroNanos simulation time of the run's zero
 */
public record ClientConfig(
        LoadConfig load,
        String address,
        int number,
        List<ConnectProtocol.Greeting> greetings,
        String balancer,
        List<List<String>> nearest,
        long zeroNanos) {
    /** Name in traces and targets: {@code kv-3}; numbers count from 1 for people. */
    public String name() {
        return load.name() + "-" + (number + 1);
    }

    /** When the {@code n}-th operation of this client is due, since the run's zero. */
    long dueAtNanos(long n) {
        return load.schedule().dueAtNanos(number, load.clients(), n);
    }

    /** In a closed loop, when its {@code n}-th operation may be due, behind the last. */
    long earliestNanos(long n, Pending last) {
        return load.schedule().earliestNanos(number, load.clients(), n, last.dueAtNanos());
    }

    /** When an operation has waited long enough. */
    long runsOutAt(Pending pending) {
        return pending.dueAtNanos() + load.timeoutNanos();
    }

    /** Of what was sent: first the operation's time runs out, then the session's. */
    long patienceEndsAt(Pending sent) {
        return sent.isCounted() ? sent.lastSentAtNanos() + load.timeoutNanos() : runsOutAt(sent);
    }

    boolean isClosedLoop() {
        return load.schedule().isClosedLoop();
    }
}
