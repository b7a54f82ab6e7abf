package io.biplane.testbed.strike;

import io.biplane.base.key.Timestamp;
import io.biplane.kernel.sim.Simulation;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.strike.Observation.Chance;
import io.biplane.testbed.strike.Observation.Hit;
import io.biplane.testbed.tap.ConnectionFault;
import io.biplane.testbed.tap.ConnectionLog;
import io.biplane.testbed.tap.LoggedStatement;
import io.biplane.testbed.tap.Taps;
import io.biplane.testbed.tap.Write;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Follows the transactions of one run, from the start of the test until the application is quiet,
 * and injects the run's one fault. Times are those of the {@link Taps}.
 */
public final class Recording implements Taps.Observer {
    private final Taps taps;
    private final SimClusters clusters;
    private final Supplier<Optional<StackTraceElement>> frames;
    private final Timestamp began;
    private final List<Transaction> transactions = new ArrayList<>();
    private final Map<ConnectionLog, Transaction> latest = new LinkedHashMap<>();
    private final List<Chance> chances = new ArrayList<>();
    private final Map<Strike, Map<String, Integer>> chanceCounts = new EnumMap<>(Strike.class);
    private final List<Commit> commits = new ArrayList<>();
    private @Nullable ConnectionFault fault;
    private Optional<Hit> hit = Optional.empty();
    private int statementCount;
    private long writtenNanos;

    private record Commit(long atNanos, List<String> tables) {}

    private Recording(
            Taps taps, SimClusters clusters, Supplier<Optional<StackTraceElement>> frames) {
        this.taps = taps;
        this.clusters = clusters;
        this.frames = frames;
        this.began = wallTime();
    }

    /** @param frames the application's own frame on the thread that sends a statement */
    public static Recording start(
            Taps taps, SimClusters clusters, Supplier<Optional<StackTraceElement>> frames) {
        Recording recording = new Recording(taps, clusters, frames);
        taps.setObserver(recording);
        return recording;
    }

    private Timestamp wallTime() {
        Simulation simulation = clusters.all().getFirst().simulation();
        return Timestamp.of(simulation.wallEpochNanos() + simulation.nowNanos());
    }

    /**
     * Lets the fault of a point wait for its transaction. The listener is notified when it hits.
     */
    public void arm(Point point, Consumer<ConnectionLog> listener) {
        Chance aim = point.chance();
        fault = new ConnectionFault(
                aim.strike().kind(),
                write -> aim.strike().aimsAt(write)
                        && transactionOf(write)
                                .filter(one -> one.key().equals(aim.key()))
                                .isPresent(),
                aim.earlier(),
                connection -> {
                    writtenNanos = taps.nowNanos();
                    hit = Optional.of(new Hit(
                            Objects.requireNonNull(latest.get(connection)),
                            statementCount,
                            writtenNanos));
                    listener.accept(connection);
                });
        taps.arm(fault);
    }

    private Optional<Transaction> transactionOf(Write write) {
        return Optional.ofNullable(latest.get(write.connection()));
    }

    /** When the last write was committed or struck; 0 if none was. */
    public long writtenNanos() {
        return writtenNanos;
    }

    /** The same without the commits that write only to some tables. */
    public long writtenNanos(Set<String> ignored) {
        return commitsBeyond(ignored)
                .mapToLong(Commit::atNanos)
                .reduce(hit.map(Hit::atNanos).orElse(0L), Math::max);
    }

    /** How many transactions have committed writes to other tables than these. */
    public int commitCount(Set<String> ignored) {
        return (int) commitsBeyond(ignored).count();
    }

    private Stream<Commit> commitsBeyond(Set<String> ignored) {
        return commits.stream().filter(commit -> !ignored.containsAll(commit.tables()));
    }

    /** The tables to which writes were committed since then. */
    public List<String> writtenSince(long nanos) {
        return commits.stream()
                .filter(commit -> commit.atNanos() >= nanos)
                .flatMap(commit -> commit.tables().stream())
                .toList();
    }

    /** The names of the sites so far. */
    public List<String> sites() {
        return transactions.stream()
                .filter(Transaction::isOfSite)
                .map(Site::nameOf)
                .distinct()
                .toList();
    }

    /** Whether writes were sent, and none was committed. */
    public boolean hasOnlyRolledBack() {
        return commits.isEmpty()
                && transactions.stream().anyMatch(one -> !one.writes().isEmpty());
    }

    /** How many queries and writes have been sent. */
    public int statementCount() {
        return statementCount;
    }

    @Override
    public void sent(ConnectionLog connection, LoggedStatement statement) {
        Transaction transaction = latest.get(connection);
        if (transaction == null || transaction.last().endsTransaction()) {
            transaction = new Transaction(connection.number(), statement);
            latest.put(connection, transaction);
            transactions.add(transaction);
        }
        transaction.follow(statement);
        if (statement.isRead() || statement.isWrite()) {
            String shape = Sent.shapeOf(statement.fingerprint());
            String frame = statement.isWrite() && !transaction.has(shape) && fault == null
                    ? frames.get().map(Recording::text).orElse("")
                    : "";
            Sent sent = new Sent(statementCount++, statement, shape, frame);
            if (!sent.isLookup()) {
                transaction.add(sent);
            }
        }
    }

    /** Such as {@code Payments.pay (Bank.java:22)}. */
    private static String text(StackTraceElement frame) {
        return frame.getClassName().replaceAll("(\\$\\d+)+$", "").replaceAll(".*[.$]", "") + "."
                + frame.getMethodName().replaceAll("^lambda\\$|\\$\\d+$", "") + " ("
                + frame.getFileName() + ":" + frame.getLineNumber() + ")";
    }

    @Override
    public void offered(Write write, Predicate<ConnectionFault.Kind> suits) {
        for (Strike strike : Strike.values()) {
            if (suits.test(strike.kind()) && strike.aimsAt(write)) {
                transactionOf(write).ifPresent(transaction -> {
                    String key = transaction.key();
                    int count = chanceCounts
                            .computeIfAbsent(strike, _ -> new TreeMap<>())
                            .merge(key, 1, Integer::sum);
                    chances.add(new Chance(strike, key, count - 1, transaction));
                });
            }
        }
    }

    @Override
    public void committed(Write write) {
        writtenNanos = taps.nowNanos();
        commits.add(new Commit(writtenNanos, write.tables()));
        transactionOf(write).ifPresent(transaction -> transaction.committed(write.tables()));
    }

    /**
     * Stops, and reads the tables from the stores, which takes no time and changes nothing.
     *
     * @param quietNanos for how long the caller has tried to let nothing be written
     */
    public Observation finish(long quietNanos) {
        stop();
        return observe(quietNanos);
    }

    public void stop() {
        taps.setObserver(null);
        if (fault != null) {
            fault.withdraw();
        }
    }

    /** What {@link #finish} would return now. It is valid until the next statement. */
    public Observation observe(long quietNanos) {
        long now = taps.nowNanos();
        // Half of it, so that the test's last statements and the offsets of clocks do not count.
        long recentNanos = now - writtenNanos < quietNanos ? quietNanos : quietNanos / 2;
        List<Transaction> leftOpen = latest.entrySet().stream()
                .filter(entry -> entry.getKey().closedNanos().isEmpty())
                .map(Map.Entry::getValue)
                .filter(one -> !one.last().endsTransaction())
                .filter(one -> now - one.last().sentNanos() >= quietNanos / 2)
                .toList();
        return new Observation(
                transactions,
                chances,
                hit,
                leftOpen,
                TableRows.read(clusters, began, wallTime().plusNanos(-recentNanos)));
    }
}
