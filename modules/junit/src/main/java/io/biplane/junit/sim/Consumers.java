package io.biplane.junit.sim;

import io.biplane.base.random.SimRandom;
import io.biplane.checker.history.Visible;
import io.biplane.jdbc.thread.RunEnded;
import io.biplane.jdbc.thread.Turns;
import io.biplane.jdbc.thread.Waits;
import io.biplane.kernel.sim.Simulation;
import io.biplane.testbed.kafka.Kafka;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** The threads that pass the messages of topics to an application's consumer code. */
@NullMarked
final class Consumers {
    private static final String REPEATED = "a consumer got a duplicate after restartChangefeed()"
            + " (call it right after the writes, and then topics.catchUp())";

    /** How long a handler may take to return after the test method. Our choice. */
    private static final long GRACE_NANOS = 30_000_000_000L;

    private final RunningTest test;
    private final Simulation simulation;
    private final Turns turns;
    private final List<Worker> workers = new ArrayList<>();

    private boolean hasRestart;
    private boolean isStopped;

    /** The first that a handler has thrown. */
    private @Nullable Throwable failure;

    Consumers(RunningTest test, Simulation simulation, Turns turns) {
        this.test = test;
        this.simulation = simulation;
        this.turns = turns;
    }

    void start(String topic, Topics.Handler handler) {
        String name = "consumer-" + (workers.size() + 1);
        Worker worker = new Worker(topic, handler, simulation.random("application." + name));
        workers.add(worker);
        worker.claimRow(false);
        Kafka kafka = test.run().clusters().kafka();
        kafka.messages(topic).forEach(worker::add);
        kafka.onStored(stored -> {
            if (stored.message().topic().equals(topic) && !isStopped) {
                worker.add(stored);
                turns.signal();
            }
        });
        turns.spawnForTest(name, worker::run);
    }

    /** The test has restarted its feeds, which shows nothing unless a duplicate is handled. */
    void expectDuplicate() {
        hasRestart = true;
    }

    /** Says which consumer has messages left. Throws if one has failed. */
    Optional<String> lag() {
        if (failure != null) {
            // With the same words, so that it is not listed as a second failure.
            throw new AssertionError(failure.getMessage(), failure);
        }
        return workers.stream()
                .filter(worker -> !isStopped && (worker.isBusy || !worker.waiting.isEmpty()))
                .findFirst()
                .map(worker -> "the consumer of '" + worker.topic + "' has not finished");
    }

    /** Lets the running handlers return before the test closes their pool. It does not throw. */
    void stop() {
        isStopped = true;
        if (hasRestart && !workers.isEmpty()) {
            test.claims().add(REPEATED, false);
        }
        try {
            Waits.uninterruptibly(
                    "a consumer to return",
                    () -> workers.stream().noneMatch(worker -> worker.isBusy),
                    GRACE_NANOS);
        } catch (RunEnded _) {
            // Turns.end returns the cause.
        }
    }

    private final class Worker {
        private final String topic;
        private final Topics.Handler handler;
        private final SimRandom random;

        /** By partition; no queue is empty. */
        private final TreeMap<Integer, Deque<Kafka.Stored>> waiting = new TreeMap<>();

        /** The offset at which each version of a row was first handled, by its time and key. */
        private final TreeMap<String, Long> firstOffsets = new TreeMap<>();

        private boolean isBusy;

        Worker(String topic, Topics.Handler handler, SimRandom random) {
            this.topic = topic;
            this.handler = handler;
            this.random = random;
        }

        void add(Kafka.Stored stored) {
            waiting.computeIfAbsent(stored.partition(), _ -> new ArrayDeque<>()).add(stored);
        }

        void claimRow(boolean hasRow) {
            test.claims()
                    .add(
                            "the consumer of '" + topic + "' got a row (check the topic's name,"
                                    + " and call topics.catchUp() after the writes)",
                            hasRow);
        }

        void run() {
            while (true) {
                Waits.forNetwork(
                        "a message of '" + topic + "'",
                        () -> isStopped || !waiting.isEmpty(),
                        Waits.FOREVER);
                if (isStopped || failure != null) {
                    return;
                }
                Deque<Kafka.Stored> partition =
                        List.copyOf(waiting.values()).get(random.nextInt(waiting.size()));
                Kafka.Stored next = partition.removeFirst();
                waiting.values().removeIf(Deque::isEmpty);
                handle(next);
            }
        }

        private void handle(Kafka.Stored stored) {
            String key = stored.message().key();
            Long firstOffset = RunTopics.isRow(stored)
                    ? firstOffsets.putIfAbsent(stored.message().at() + key, stored.offset())
                    : null;
            isBusy = true;
            try {
                handler.handle(RunTopics.messageOf(stored));
                claimRow(RunTopics.isRow(stored));
                if (hasRestart && firstOffset != null) {
                    test.claims().add(REPEATED, true);
                }
            } catch (Throwable thrown) {
                if (!turns.isEnding() && failure == null) {
                    failure = thrown;
                    turns.report(thrown);
                    test.trace()
                            .remark("the consumer of '" + topic + "' failed at offset "
                                    + stored.offset() + " of partition " + stored.partition()
                                    + (key.isEmpty()
                                            ? ", a resolved message"
                                            : ", key " + Visible.line(key))
                                    + (firstOffset == null
                                            ? ""
                                            : ", a duplicate of offset " + firstOffset));
                }
            } finally {
                isBusy = false;
            }
        }
    }
}
