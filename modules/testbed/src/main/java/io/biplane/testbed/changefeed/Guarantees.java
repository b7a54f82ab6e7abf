package io.biplane.testbed.changefeed;

import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;
import io.biplane.recovery.changefeed.FeedMessage;
import io.biplane.testbed.kafka.Kafka;
import io.biplane.testbed.verdict.Finding;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** Compares what Kafka has stored of one job with what the job owes. */
final class Guarantees {
    private final List<Kafka.Stored> stored;
    private final NavigableMap<Timestamp, Feed.Mark> marks;
    private final RunClock clock;

    /** Each message that is owed, by itself. */
    private final TreeMap<FeedMessage, FeedMessage> owed = new TreeMap<>(Feed.SAME_VERSION);

    /** The index in {@link #stored} of each message's first delivery. */
    private final TreeMap<FeedMessage, Integer> firsts = new TreeMap<>(Feed.SAME_VERSION);

    /** The resolved times, by topic and partition. */
    private final TreeMap<String, TreeMap<Timestamp, Feed.Mark>> resolved = new TreeMap<>();

    private final List<Finding> violations = new ArrayList<>();

    /** @param marks the high-water marks, of which a later one is higher */
    Guarantees(
            List<FeedMessage> owed,
            List<Kafka.Stored> stored,
            NavigableMap<Timestamp, Feed.Mark> marks,
            RunClock clock) {
        this.stored = stored;
        this.marks = marks;
        this.clock = clock;
        owed.forEach(message -> this.owed.put(message, message));
        TreeMap<Key, Timestamp> newest = new TreeMap<>();
        for (int i = 0; i < stored.size(); i++) {
            if (stored.get(i).message().kind() == FeedMessage.Kind.RESOLVED) {
                onResolved(i);
            } else {
                onRow(i, newest);
            }
        }
        owed.forEach(this::checkDelivery);
    }

    private void onResolved(int index) {
        Kafka.Stored one = stored.get(index);
        TreeMap<Timestamp, Feed.Mark> times = resolved(one.message(), one.partition());
        if (times.ceilingKey(one.message().at()) == null) {
            times.put(one.message().at(), new Feed.Mark(one.storedAtNanos(), index));
        }
    }

    private TreeMap<Timestamp, Feed.Mark> resolved(FeedMessage message, int partition) {
        return resolved.computeIfAbsent(message.topic() + " " + partition, _ -> new TreeMap<>());
    }

    /** @param newest the time of each row's newest message so far */
    private void onRow(int index, TreeMap<Key, Timestamp> newest) {
        FeedMessage message = stored.get(index).message();
        long atNanos = stored.get(index).storedAtNanos();
        FeedMessage right = owed.get(message);
        if (!message.equals(right)) {
            report(
                    "a message is invented",
                    text(message) + " arrived as '" + message.value() + "', but "
                            + (right == null
                                    ? "the feed has no such committed version"
                                    : "was committed as '" + right.value() + "'"),
                    atNanos);
        }
        Timestamp latest = newest.merge(message.row().orElseThrow(), message.at(), Timestamp::max);
        if (firsts.putIfAbsent(message, index) == null && latest.isAfter(message.at())) {
            report(
                    "versions of a key are out of order",
                    text(message) + " first arrived after the version of " + text(latest),
                    atNanos);
        }
    }

    private void checkDelivery(FeedMessage message) {
        checkClaim("the high-water mark", marks, message);
        checkClaim(
                "a resolved message", resolved(message, Kafka.partitionOf(message.key())), message);
    }

    /** The first claim that covers a message must follow its first delivery. */
    private void checkClaim(
            String claim, NavigableMap<Timestamp, Feed.Mark> times, FeedMessage message) {
        var covering = times.ceilingEntry(message.at());
        Integer first = firsts.get(message);
        if (covering != null && (first == null || first >= covering.getValue().storedCount())) {
            report(
                    claim + " is ahead of a row",
                    claim + " had the time " + text(covering.getKey()) + ", but " + text(message)
                            + (first == null
                                    ? " never arrived"
                                    : " first arrived later, at "
                                            + RunClock.text(
                                                    clock.of(stored.get(first).storedAtNanos()))),
                    covering.getValue().atNanos());
        }
    }

    private void report(String kind, String witness, long atNanos) {
        violations.add(Finding.broken(witness, Math.max(0, clock.of(atNanos))).signed(kind));
    }

    private String text(FeedMessage message) {
        return message.topic() + " " + message.key() + " of " + text(message.at());
    }

    private String text(Timestamp time) {
        return RunClock.text(clock.of(time));
    }

    /** The earliest violation. Undecided unless a message lies at or below the high-water mark. */
    Finding finding() {
        return violations.stream()
                .min(Comparator.comparingLong(found -> found.atNanos().orElseThrow()))
                .orElseGet(this::evidence);
    }

    private Finding evidence() {
        long covered = owed.keySet().stream()
                .filter(message -> marks.ceilingKey(message.at()) != null)
                .count();
        if (owed.isEmpty()) {
            return Finding.unknown("it had no row or change to deliver");
        }
        if (covered == 0) {
            return Finding.unknown("its high-water mark has reached none of its " + owed.size()
                    + " versions; extend the horizon, or lower min_checkpoint_frequency");
        }
        return Finding.held(covered + " versions delivered up to the high-water mark "
                + text(marks.lastKey())
                + (covered == owed.size()
                        ? ""
                        : " (delivery of " + (owed.size() - covered)
                                + " later ones is not checked)"));
    }

    /** The changes, oldest first, without the rows of scans. */
    List<Feed.Change> changes() {
        return owed.keySet().stream()
                .filter(message -> message.kind() != FeedMessage.Kind.SCAN)
                .sorted(Comparator.comparing(FeedMessage::at))
                .map(message -> new Feed.Change(
                        message.row().orElseThrow(),
                        clock.of(message.at()),
                        Optional.ofNullable(firsts.get(message))
                                .map(first -> clock.of(stored.get(first).storedAtNanos()))
                                .orElse(Long.MAX_VALUE)))
                .toList();
    }
}
