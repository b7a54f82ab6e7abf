package io.biplane.jdbc.tap;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** The logs of one run's connections, and the faults that wait for their statements. */
public final class Taps {
    /** How many closed connections keep their logs. Our choice: more than a failure prints. */
    private static final int CLOSED_MAX = 32;

    private final LongSupplier clock;
    private final Set<ConnectionLog> open = new LinkedHashSet<>();
    private final Deque<ConnectionLog> closed = new ArrayDeque<>();
    private final List<ConnectionFault> armed = new ArrayList<>();
    private long connectionCount;
    private long commitCount;

    /** @param clock nanoseconds since the run's zero */
    public Taps(LongSupplier clock) {
        this.clock = clock;
    }

    /** Starts to follow a new connection to a node or a load balancer. */
    public Tap open(long number, String port, Wire wire) {
        ConnectionLog log = new ConnectionLog(number, port, clock);
        open.add(log);
        connectionCount++;
        return new Tap(this, log, wire);
    }

    /** Lets a fault wait for its statement. Of two that are due at once, the later waits on. */
    public void arm(ConnectionFault fault) {
        armed.add(fault);
    }

    /** How many connections the application has opened. */
    public long connectionCount() {
        return connectionCount;
    }

    /** How many transactions the application has tried to commit. */
    public long commitCount() {
        return commitCount;
    }

    /** The open connections that have been outside a transaction and unused for some time. */
    public List<ConnectionLog> idle() {
        return open.stream().filter(ConnectionLog::isIdle).toList();
    }

    /** The open and the recently closed connections, the one with the latest statement first. */
    public List<ConnectionLog> recent() {
        return Stream.concat(open.stream(), closed.stream())
                .filter(log -> !log.statements().isEmpty())
                .sorted(Comparator.comparingLong(ConnectionLog::usedNanos).reversed())
                .toList();
    }

    /** Counts a statement inside a transaction, and takes the fault that is due at it. */
    @Nullable
    ConnectionFault takeDue(boolean isCommit) {
        commitCount += isCommit ? 1 : 0;
        armed.removeIf(ConnectionFault::isWithdrawn);
        ConnectionFault due = null;
        for (ConnectionFault fault : armed) {
            if (fault.meets(isCommit) && due == null) {
                due = fault;
            }
        }
        armed.remove(due);
        return due;
    }

    void closed(ConnectionLog log) {
        if (open.remove(log)) {
            closed.add(log);
            if (closed.size() > CLOSED_MAX) {
                closed.remove();
            }
        }
    }
}
