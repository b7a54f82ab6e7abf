package io.biplane.checker.domain;

import io.biplane.checker.domain.LogOperation.Message;
import io.biplane.checker.domain.LogOperation.Told;
import io.biplane.checker.history.EventType;
import io.biplane.checker.history.Operation;
import io.biplane.checker.model.ModelMismatchException;
import io.biplane.checker.verdict.Verdict;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Logs of messages as Kafka has them, each key one: {@code send}, {@code poll} or {@code txn} with
 * a list of {@code ["send", k, v]}, answered by {@code ["send", k, [offset, v]]}, and
 * {@code ["poll"]}, answered by {@code ["poll", {k: [[offset, v], …]}]}; {@code assign} and
 * {@code subscribe} with the keys that the process polls from then on. Each message of a key is
 * sent once.
 *
 * <p>The order of a log is that of all offsets that acknowledged sends or polls tell, and sends of
 * unknown outcome of which a message was polled; gaps in it are no fault, since transactions leave
 * some. What other polls were given must fit into it, and counts as not polled. Source of the
 * faults and their names: Jepsen's workload {@code kafka}. As there, gaps between the sends of a
 * transaction are no fault, and what a process polls that has subscribed may jump, since its keys
 * change hands when nobody sees it; cycles of transactions are not looked for. Takes time that
 * grows with the length of the history, times the logarithm of a log's.
 */
public final class KafkaChecker {
    private final Report report = new Report("kafka");
    private final List<LogOperation> operations = new ArrayList<>();
    /** By key, in the order in which they are first met. */
    private final Map<Object, Log> logs = new LinkedHashMap<>();

    private long sends;
    private long polled;

    private KafkaChecker() {}

    /** What is known of a key; mutable while it is collected. */
    private static final class Log {
        private final Map<Object, LogOperation> senders = new LinkedHashMap<>();
        /** By offset the messages seen there, the first that told each. */
        private final TreeMap<Long, Map<Object, Told>> offsets = new TreeMap<>();
        /** By message the offsets at which it was seen. */
        private final Map<Object, Set<Long>> places = new LinkedHashMap<>();
        /** By message the first poll that gave it. */
        private final Map<Object, LogOperation> readers = new LinkedHashMap<>();

        /** Messages that were sent again: nobody can tell of which send a poll shows one. */
        private final Set<Object> sentTwice = new LinkedHashSet<>();

        /** What polls were given that did not end well; it may be of a transaction that aborted. */
        private final List<Told> unacknowledged = new ArrayList<>();

        private long highest = -1;
        private Optional<Told> highestBy = Optional.empty();

        void place(Message message, LogOperation by) {
            message.offset().ifPresent(offset -> {
                offsets.computeIfAbsent(offset, at -> new LinkedHashMap<>())
                        .putIfAbsent(message.value(), new Told(message, by));
                places.computeIfAbsent(message.value(), name -> new LinkedHashSet<>())
                        .add(offset);
            });
        }

        /** With its offset if it has none, and others agree on one. */
        Message located(Message message) {
            Set<Long> known = places.get(message.value());
            if (message.offset().isPresent()
                    || known == null
                    || known.size() > 1
                    || sentTwice.contains(message.value())) {
                return message;
            }
            long offset = known.iterator().next();
            return new Message(
                    Optional.of(offset),
                    message.value(),
                    message.step(),
                    offsets.get(offset).get(message.value()).witnesses());
        }

        /** Its offsets, and those that only unacknowledged polls tell. */
        Log withUnacknowledged() {
            if (unacknowledged.isEmpty()) {
                return this;
            }
            Log all = new Log();
            all.sentTwice.addAll(sentTwice);
            Stream.concat(
                            offsets.values().stream().flatMap(at -> at.values().stream()),
                            unacknowledged.stream())
                    .forEach(told -> all.place(told.message(), told.by()));
            return all;
        }
    }

    /** Checks the log operations of a history; others are left alone. */
    public static Verdict check(List<Operation> history) {
        return new KafkaChecker().run(history);
    }

    private Verdict run(List<Operation> history) {
        try {
            for (Operation operation : history) {
                LogOperation.parse(operation).ifPresent(operations::add);
            }
        } catch (ModelMismatchException e) {
            report.undecided(e.getMessage());
            return report.verdict("messages");
        }
        operations.forEach(this::collectSends);
        operations.forEach(this::collectPolls);
        operations.forEach(this::collectCommitted);
        List<LogOperation> acknowledged =
                operations.stream().filter(one -> one.operation().isOk()).toList();
        // All offsets are known by now; what follows goes by the located ones.
        acknowledged.forEach(this::locate);
        acknowledged.forEach(this::collectHighest);
        acknowledged.forEach(this::checkOrigins);
        logs.forEach((key, log) -> checkOffsets(key, log.withUnacknowledged()));
        logs.forEach(this::checkLost);
        new LogSessions(report, this::skipped).check(operations);
        long unseen = unseen();
        report.fact("messages_acknowledged", sends);
        report.fact("messages_polled", polled);
        report.fact("messages_acknowledged_unseen", unseen);
        if (sends > 0 && unseen == sends) {
            report.undecided("no acknowledged message was ever polled");
        }
        return report.verdict("messages");
    }

    private Log log(Object key) {
        return logs.computeIfAbsent(key, name -> new Log());
    }

    private void collectSends(LogOperation sender) {
        sender.sends().forEach((key, messages) -> {
            for (Message message : messages) {
                LogOperation other = log(key).senders.putIfAbsent(message.value(), sender);
                if (other != null) {
                    log(key).sentTwice.add(message.value());
                    report.undecided("key " + key + " was sent " + message.value() + " twice, by "
                            + other.operation().describe() + " and by "
                            + sender.operation().describe() + ": each message must be sent once");
                }
                if (sender.operation().isOk()) {
                    report.judged();
                    sends++;
                    log(key).place(message, sender);
                }
            }
        });
    }

    private void collectPolls(LogOperation poll) {
        poll.polls().forEach((key, messages) -> {
            Log log = log(key);
            for (Message message : messages) {
                if (!poll.operation().isOk()) {
                    log.unacknowledged.add(new Told(message, poll));
                    continue;
                }
                polled++;
                log.place(message, poll);
                log.readers.putIfAbsent(message.value(), poll);
            }
        });
    }

    /** A transaction of unknown outcome has committed if one of its messages was polled. */
    private void collectCommitted(LogOperation sender) {
        if (sender.operation().outcome() != EventType.INFO) {
            return;
        }
        Optional<LogOperation> proof = sender.sends().entrySet().stream()
                .flatMap(sent -> sent.getValue().stream()
                        .map(Message::value)
                        .filter(value -> !log(sent.getKey()).sentTwice.contains(value))
                        .map(log(sent.getKey()).readers::get))
                .filter(Objects::nonNull)
                .findFirst();
        proof.ifPresent(poll -> sender.sends()
                .forEach((key, messages) -> messages.forEach(message -> log(key).place(
                                new Message(
                                        message.offset(),
                                        message.value(),
                                        message.step(),
                                        List.of(poll.operation())),
                                sender))));
    }

    /** Gives its messages the offsets that only others tell, in place. */
    private void locate(LogOperation operation) {
        operation.sends().forEach((key, messages) -> messages.replaceAll(log(key)::located));
        operation.polls().forEach((key, messages) -> messages.replaceAll(log(key)::located));
    }

    private void collectHighest(LogOperation operation) {
        operation.polls().forEach((key, messages) -> {
            Log log = log(key);
            for (Message message : messages) {
                long offset = message.offset().orElse(-1L);
                if (offset > log.highest) {
                    log.highest = offset;
                    log.highestBy = Optional.of(new Told(message, operation));
                }
            }
        });
    }

    /** Polls of what nobody sent, or not yet, or not for good. */
    private void checkOrigins(LogOperation poll) {
        poll.polls().forEach((key, messages) -> {
            for (Message message : messages) {
                report.judged();
                if (log(key).sentTwice.contains(message.value())) {
                    continue;
                }
                Optional<LogOperation> sender =
                        Optional.ofNullable(log(key).senders.get(message.value()));
                Told given = new Told(message, poll);
                if (sender.isEmpty() || poll.operation().isBefore(sender.get().operation())) {
                    broken("unwritten-poll", key, message + " had not been sent by then", given);
                } else if (sender.get() == poll) {
                    broken(
                            "precommitted-read",
                            key,
                            message + " is its own, not committed yet",
                            given);
                } else if (sender.get().operation().outcome() == EventType.FAIL) {
                    broken(
                            "G1a",
                            key,
                            message + " was sent by what failed",
                            new Told(message, sender.get()),
                            given);
                }
            }
        });
    }

    /** Offsets with several messages, messages at several offsets. */
    private void checkOffsets(Object key, Log log) {
        log.offsets.forEach((offset, messages) -> {
            if (messages.size() > 1) {
                broken(
                        "inconsistent-offsets",
                        key,
                        "offset " + offset + " has the messages " + List.copyOf(messages.keySet()),
                        messages.values().toArray(Told[]::new));
            }
        });
        log.places.forEach((message, offsets) -> {
            if (log.sentTwice.contains(message)) {
                return;
            }
            if (offsets.size() > 1) {
                Told[] tellers = offsets.stream()
                        .map(offset -> log.offsets.get(offset).get(message))
                        .toArray(Told[]::new);
                broken(
                        "duplicate",
                        key,
                        message + " is at the offsets " + List.copyOf(offsets),
                        tellers);
            }
        });
    }

    /**
     * Messages that nobody polled, though a later one was: only of committed ones is it known, but
     * for polls, where they are.
     */
    private void checkLost(Object key, Log log) {
        log.senders.keySet().forEach(message -> {
            Set<Long> offsets = log.places.getOrDefault(message, new LinkedHashSet<>());
            boolean wasPassed = offsets.stream().anyMatch(offset -> offset < log.highest);
            if (wasPassed && !log.readers.containsKey(message)) {
                broken(
                        "lost-write",
                        key,
                        message + " at offset " + offsets.iterator().next()
                                + " was in no acknowledged poll, though offset " + log.highest
                                + " was",
                        log.offsets.get(offsets.iterator().next()).get(message),
                        log.highestBy.orElseThrow());
            }
        });
    }

    private long unseen() {
        long unseen = 0;
        for (Log log : logs.values()) {
            for (Map.Entry<Object, LogOperation> sent : log.senders.entrySet()) {
                boolean isOk = sent.getValue().operation().isOk();
                unseen += isOk && !log.readers.containsKey(sent.getKey()) ? 1 : 0;
            }
        }
        return unseen;
    }

    /** A message known to be between two offsets of a key. */
    private Optional<Told> skipped(Object key, long after, long before) {
        Map.Entry<Long, Map<Object, Told>> next = log(key).offsets.higherEntry(after);
        return next == null || next.getKey() >= before
                ? Optional.empty()
                : next.getValue().values().stream().findFirst();
    }

    private void broken(String kind, Object key, String what, Told... by) {
        LogSessions.broken(report, kind, key, what, by);
    }
}
