package io.biplane.testbed.tap;

import io.biplane.testbed.tap.ConnectionFault.Kind;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The logs of one run's connections, and the faults that wait for their statements. */
public final class Taps {
    /** How many closed connections keep their logs. Our choice: more than a failure prints. */
    private static final int CLOSED_MAX = 32;

    private final LongSupplier clock;
    private final Set<ConnectionLog> open = new LinkedHashSet<>();
    private final Deque<ConnectionLog> closed = new ArrayDeque<>();
    private final List<ConnectionFault> armed = new ArrayList<>();
    private final List<Runnable> commitListeners = new ArrayList<>();
    private final SortedSet<String> writtenTables = new TreeSet<>();
    private final List<ConnectionLog> all = new ArrayList<>();
    private final Refusals refusals = new Refusals();
    private Links links = _ -> {};
    private @Nullable Observer observer;
    private boolean keepsAll;
    private long connectionCount;
    private long commitCount;

    /** The way from the server to the client. */
    public interface Links {
        /** Blocks like a read while the link of a connection is cut. */
        void await(ConnectionLog connection) throws IOException;
    }

    /** Sees what the connections do, on the thread that uses each. */
    public interface Observer {
        /** A statement is about to be sent. Its result is filled in later. */
        void sent(ConnectionLog connection, LoggedStatement statement);

        /** A fault of the kinds that suit could strike now. */
        void offered(Write write, Predicate<Kind> suits);

        /** A transaction has committed writes, even if the client will not learn of it. */
        void committed(Write write);
    }

    /** @param clock nanoseconds since the run's zero */
    public Taps(LongSupplier clock) {
        this.clock = clock;
    }

    /** Keeps every connection and statement from now on, and not only the last ones. */
    public void keepAll() {
        keepsAll = true;
    }

    /** In the order in which they were opened; none without {@link #keepAll}. */
    public List<ConnectionLog> all() {
        return List.copyOf(all);
    }

    public Refusals refusals() {
        return refusals;
    }

    /** Lets a fault that cuts a link after a commit hold back that commit's reply. */
    public void setLinks(Links links) {
        this.links = links;
    }

    /** Replaces the observer; null removes it. */
    public void setObserver(@Nullable Observer observer) {
        this.observer = observer;
    }

    void sent(ConnectionLog connection, LoggedStatement statement) {
        if (observer != null) {
            observer.sent(connection, statement);
        }
    }

    /** Whether a fault or an observer needs to see each request whole. */
    boolean isWatched() {
        armed.removeIf(ConnectionFault::isWithdrawn);
        return observer != null || !armed.isEmpty();
    }

    Links links() {
        return links;
    }

    boolean keepsAll() {
        return keepsAll;
    }

    public long nowNanos() {
        return clock.getAsLong();
    }

    /**
     * Starts to follow a new connection to a node or a load balancer.
     *
     * @param instance the name of the application's instance that connects, if it has instances
     * @param reset breaks the connection at both ends, and discards what the client has not read
     */
    public Tap open(long number, String port, @Nullable String instance, Runnable reset) {
        ConnectionLog log = new ConnectionLog(number, port, instance, this);
        if (keepsAll) {
            all.add(log);
        }
        open.add(log);
        connectionCount++;
        return new Tap(this, log, reset);
    }

    /** Lets a fault wait for its statement. Of two that are due at once, the later waits on. */
    public void arm(ConnectionFault fault) {
        armed.add(fault);
    }

    /** How many connections the application has opened. */
    public long connectionCount() {
        return connectionCount;
    }

    /** Notifies a listener after each commit that has written, also if its reply is lost. */
    public void onCommitted(Runnable listener) {
        commitListeners.add(listener);
    }

    /** The tables to which the application has committed changes, in the order of their names. */
    public List<String> writtenTables() {
        return writtenTables.stream()
                .filter(table -> !table.equals(Write.SCHEMA))
                .toList();
    }

    /** How many of the application's commits have written and succeeded. */
    public long commitCount() {
        return commitCount;
    }

    /** The open connections that have been outside a transaction and unused for some time. */
    public List<ConnectionLog> idle() {
        return open.stream().filter(ConnectionLog::isIdle).toList();
    }

    /** The open connections that have been in a statement or transaction, unused for so long. */
    public List<ConnectionLog> stalled(long nanos) {
        return open.stream()
                .filter(log -> log.isBusy() && nowNanos() - log.usedNanos() >= nanos)
                .toList();
    }

    /**
     * The open and the recently closed connections, the one with the latest statement first;
     * without those that have only set variables.
     */
    public List<ConnectionLog> recent() {
        return Stream.concat(open.stream(), closed.stream())
                .filter(log -> !log.statements().stream().allMatch(LoggedStatement::isOfSession))
                .sorted(Comparator.comparingLong(ConnectionLog::usedNanos).reversed())
                .toList();
    }

    /** Counts a request that is about to be sent, and takes the fault that is due at it. */
    @Nullable
    ConnectionFault takeBefore(Write write, boolean canFail) {
        return take(write, kind -> switch (kind) {
            case DROP_CONNECTION -> true;
            case FAIL_COMMIT, AMBIGUOUS_COMMIT, AMBIGUOUS_ROLLBACK -> canFail;
            case BEFORE_COMMIT -> write.isCommit();
            case LOSE_COMMIT_REPLY, AFTER_COMMIT, FAIL_FIRST_WRITE -> false;
        });
    }

    /** Counts the first write of an explicit transaction, and takes the fault that is due at it. */
    @Nullable
    ConnectionFault takeAtFirstWrite(Write write) {
        return take(write, Kind.FAIL_FIRST_WRITE::equals);
    }

    /** Counts the reply to a commit that has succeeded, and takes the fault that is due at it. */
    @Nullable
    ConnectionFault takeAfter(Write write) {
        return take(write, Kind::isAfterCommit);
    }

    private @Nullable ConnectionFault take(Write write, Predicate<Kind> suits) {
        if (observer != null) {
            observer.offered(write, suits);
        }
        armed.removeIf(ConnectionFault::isWithdrawn);
        // One that waits for this commit's reply keeps later ones from the commit.
        ConnectionFault due = armed.stream()
                .filter(fault -> suits.test(fault.kind())
                        || write.isCommit() && fault.kind().isAfterCommit())
                .filter(fault -> fault.isDue(write))
                .findFirst()
                .filter(fault -> suits.test(fault.kind()))
                .orElse(null);
        if (due != null && !due.isRepeated()) {
            armed.remove(due);
        }
        armed.stream()
                .filter(fault -> suits.test(fault.kind()))
                .forEach(fault -> fault.count(write));
        return due == null ? null : due.take();
    }

    /** A fault that was taken has not struck, and keeps its precedence. */
    void putBack(ConnectionFault fault) {
        fault.release();
        armed.addFirst(fault);
    }

    void committed(Write write) {
        commitCount++;
        writtenTables.addAll(write.tables());
        if (observer != null) {
            observer.committed(write);
        }
        commitListeners.forEach(Runnable::run);
    }

    void closed(ConnectionLog log) {
        if (open.remove(log)) {
            log.closed();
            closed.add(log);
            if (closed.size() > CLOSED_MAX) {
                closed.remove();
            }
        }
    }
}
