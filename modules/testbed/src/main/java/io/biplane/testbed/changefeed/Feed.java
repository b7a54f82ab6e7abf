package io.biplane.testbed.changefeed;

import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;
import io.biplane.recovery.change.ChangefeedChange;
import io.biplane.recovery.changefeed.FeedMessage;
import io.biplane.recovery.changefeed.FeedOracle;
import io.biplane.sql.error.SqlError;
import io.biplane.sqlserver.change.SqlServerChange;
import io.biplane.sqlserver.record.JobStatus;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.kafka.Kafka;
import io.biplane.testbed.result.FeedCourse;
import io.biplane.testbed.result.StreamCourse.Lag;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** What was seen of one job. */
final class Feed {
    /** Equal for the copies of one message. Not for resolved messages. */
    static final Comparator<FeedMessage> SAME_VERSION = Comparator.comparing(
                    (FeedMessage message) -> message.row().orElseThrow())
            .thenComparing(FeedMessage::at)
            .thenComparing(message -> message.kind() == FeedMessage.Kind.SCAN);

    private final SimCluster cluster;
    private final FeedOracle oracle;

    /** Empty if there are no messages to compare it with. */
    private final Optional<FeedHistory> history;

    private final List<Kafka.Stored> stored = new ArrayList<>();
    private final TreeSet<FeedMessage> seen = new TreeSet<>(SAME_VERSION);
    private final TreeMap<Timestamp, Mark> marks = new TreeMap<>();

    /** Counts by table and instant. */
    private final TreeMap<String, TreeMap<Long, Long>> messages = new TreeMap<>();

    private final TreeMap<String, TreeMap<Long, Long>> duplicates = new TreeMap<>();
    private final TreeMap<Long, Long> restarts = new TreeMap<>();

    /** The job's statuses, by the instant at which it entered them. */
    private final TreeMap<Long, String> statuses = new TreeMap<>();

    /** Empty until the first coordinator has begun. */
    private String virtualCluster = "";

    /**
     * When a time was claimed to be complete.
     *
     * @param storedCount how many messages of the job Kafka had then
     */
    record Mark(long atNanos, int storedCount) {}

    /**
     * A change and its first delivery, in the times of the run.
     *
     * @param deliveredAtNanos {@link Long#MAX_VALUE} if there was none
     */
    record Change(Key row, long committedAtNanos, long deliveredAtNanos) {}

    Feed(SimCluster cluster, FeedOracle oracle) {
        this.cluster = cluster;
        this.oracle = oracle;
        this.history = oracle.isIntoKafka()
                ? Optional.of(new FeedHistory(cluster, oracle))
                : Optional.empty();
    }

    SimCluster cluster() {
        return cluster;
    }

    FeedOracle oracle() {
        return oracle;
    }

    List<Kafka.Stored> stored() {
        return stored;
    }

    /** The high-water marks. */
    NavigableMap<Timestamp, Mark> marks() {
        return marks;
    }

    /** Empty for {@code null://}, and if rows were preloaded after its start. */
    Optional<List<FeedMessage>> owed() {
        return history.flatMap(FeedHistory::owed);
    }

    void onChange(ChangefeedChange change, long nowNanos) {
        switch (change) {
            case ChangefeedChange.Started started -> {
                virtualCluster = started.virtualCluster();
                if (!statuses.isEmpty()) {
                    restarts.merge(nowNanos, 1L, Long::sum);
                }
                statuses.put(nowNanos, JobStatus.RUNNING.word());
                // A coordinator may die between a checkpoint and its event.
                if (started.from().isAfter(started.start())) {
                    onMark(started.from(), nowNanos);
                }
            }
            case ChangefeedChange.Checkpointed mark -> onMark(mark.highWater(), nowNanos);
            case ChangefeedChange.Restarted _ -> restarts.merge(nowNanos, 1L, Long::sum);
        }
    }

    private void onMark(Timestamp highWater, long nowNanos) {
        if (marks.isEmpty()) {
            // Each range has served the feed, and its protection has not moved yet.
            history.ifPresent(FeedHistory::sample);
        }
        if (marks.ceilingKey(highWater) == null) {
            marks.put(highWater, new Mark(nowNanos, stored.size()));
        }
    }

    /** A restored copy of the job has its id, in another virtual cluster. */
    void onStatus(SqlServerChange.JobStatusChanged change, long nowNanos) {
        if (change.virtualCluster().equals(virtualCluster)) {
            statuses.put(nowNanos, change.status());
        }
    }

    void onStored(Kafka.Stored one, long nowNanos) {
        stored.add(one);
        if (one.message().kind() != FeedMessage.Kind.RESOLVED) {
            String table = oracle.tableOf(one.message().row().orElseThrow());
            count(messages, table, nowNanos);
            if (!seen.add(one.message())) {
                count(duplicates, table, nowNanos);
            }
        }
    }

    private static void count(
            TreeMap<String, TreeMap<Long, Long>> counts, String table, long nowNanos) {
        counts.computeIfAbsent(table, _ -> new TreeMap<>()).merge(nowNanos, 1L, Long::sum);
    }

    /** @param all the feeds of the simulation, of which a later one may have replaced this one */
    FeedCourse course(RunClock clock, List<Feed> all, List<Change> changes) {
        List<FeedCourse> parts = oracle.tables().stream()
                .filter(_ -> oracle.tables().size() > 1)
                .distinct()
                .map(table -> course(
                        clock,
                        all,
                        changes.stream()
                                .filter(change -> oracle.tableOf(change.row()).equals(table))
                                .toList(),
                        List.of(table),
                        List.of()))
                .toList();
        return course(clock, all, changes, oracle.tables(), parts);
    }

    private FeedCourse course(
            RunClock clock,
            List<Feed> all,
            List<Change> changes,
            List<String> tables,
            List<FeedCourse> parts) {
        long fromNanos = Math.max(0, clock.of(statuses.firstKey()));
        long untilNanos = Math.min(
                clock.endNanos(), lagEndsAtNanos(all).map(clock::of).orElse(Long.MAX_VALUE));
        var last = statuses.floorEntry(clock.zeroNanos() + clock.endNanos());
        return new FeedCourse(
                cluster.fullName(virtualCluster),
                tables,
                oracle.isIntoKafka(),
                lag(clock, fromNanos, Math.max(untilNanos, Math.min(fromNanos, clock.endNanos()))),
                delay(changes, fromNanos, untilNanos),
                counts(sum(messages, tables), clock),
                counts(sum(duplicates, tables), clock),
                counts(restarts, clock),
                Optional.ofNullable(last)
                        .filter(status -> !status.getValue().equals(JobStatus.RUNNING.word()))
                        .map(status -> new FeedCourse.Stop(
                                Math.max(0, clock.of(status.getKey())),
                                status.getValue(),
                                status.getValue().equals(JobStatus.FAILED.word())
                                        ? error()
                                        : Optional.empty())),
                parts);
    }

    private static TreeMap<Long, Long> sum(
            TreeMap<String, TreeMap<Long, Long>> byTable, List<String> tables) {
        TreeMap<Long, Long> sum = new TreeMap<>();
        byTable.forEach((table, counts) -> {
            if (tables.contains(table)) {
                counts.forEach((atNanos, count) -> sum.merge(atNanos, count, Long::sum));
            }
        });
        return sum;
    }

    private Optional<String> error() {
        return cluster.storedTables()
                .jobsOf(oracle.tenant())
                .filter(job -> job.id() == oracle.job())
                .flatMap(job -> job.error().stream())
                .map(SqlError::message)
                .findFirst();
    }

    /**
     * A job that has failed, or whose cluster is lost, lags until another takes over one of its
     * tables, with the same topic.
     */
    private Optional<Long> lagEndsAtNanos(List<Feed> all) {
        String status = statuses.lastEntry().getValue();
        if (status.equals(JobStatus.SUCCEEDED.word()) || status.equals(JobStatus.CANCELED.word())) {
            return Optional.of(statuses.lastKey());
        }
        long movedAtNanos = marks.isEmpty()
                ? statuses.firstKey()
                : marks.lastEntry().getValue().atNanos();
        return all.stream()
                .filter(other -> status.equals(JobStatus.FAILED.word()) || other.cluster != cluster)
                .filter(other -> oracle.overlaps(other.oracle))
                .map(other -> other.statuses.firstKey())
                .filter(startedAtNanos -> startedAtNanos > movedAtNanos)
                .findFirst();
    }

    /** The start stands for the mark until there is one. */
    private List<Lag> lag(RunClock clock, long fromNanos, long untilNanos) {
        List<Lag> corners = new ArrayList<>();
        long sinceNanos = fromNanos;
        long markNanos = clock.of(oracle.start());
        for (var next : marks.entrySet()) {
            long atNanos = clock.of(next.getValue().atNanos());
            if (atNanos > untilNanos) {
                break;
            }
            addAges(corners, markNanos, sinceNanos, atNanos);
            sinceNanos = Math.max(sinceNanos, atNanos);
            markNanos = clock.of(next.getKey());
        }
        addAges(corners, markNanos, sinceNanos, untilNanos);
        return corners;
    }

    /** The age of the oldest change that has not been delivered. */
    private static List<Lag> delay(List<Change> changes, long fromNanos, long untilNanos) {
        List<Lag> corners = new ArrayList<>();
        long sinceNanos = fromNanos;
        for (Change change : changes) {
            long beginNanos = Math.max(sinceNanos, change.committedAtNanos());
            long endNanos = Math.min(untilNanos, change.deliveredAtNanos());
            if (beginNanos < endNanos) {
                addAges(corners, change.committedAtNanos(), beginNanos, endNanos);
                corners.add(new Lag(endNanos, 0));
                sinceNanos = endNanos;
            }
        }
        return corners;
    }

    private static void addAges(List<Lag> corners, long ofNanos, long fromNanos, long untilNanos) {
        if (fromNanos <= untilNanos) {
            corners.add(new Lag(fromNanos, Math.max(0, fromNanos - ofNanos)));
            corners.add(new Lag(untilNanos, Math.max(0, untilNanos - ofNanos)));
        }
    }

    /** What happened in the set-up counts at the zero. */
    private static List<FeedCourse.Count> counts(TreeMap<Long, Long> byInstant, RunClock clock) {
        return byInstant.headMap(clock.zeroNanos() + clock.endNanos(), true).entrySet().stream()
                .map(count -> new FeedCourse.Count(
                        Math.max(0, clock.of(count.getKey())), count.getValue()))
                .toList();
    }
}
