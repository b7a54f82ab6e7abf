package io.biplane.junit.sim;

import io.biplane.base.key.Timestamp;
import io.biplane.junit.instance.TestMistake;
import io.biplane.recovery.changefeed.FeedMessage;
import io.biplane.recovery.changefeed.StoredFeed;
import io.biplane.sql.error.SqlError;
import io.biplane.sqlserver.record.JobRecord;
import io.biplane.sqlserver.record.JobStatus;
import io.biplane.testbed.kafka.Kafka;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/** The topics of the thread's run. */
@NullMarked
final class RunTopics implements Topics {
    /** As the interface says. */
    private static final long PATIENCE_NANOS = 300_000_000_000L;

    /** Our choice: each look reads the tables of jobs. */
    private static final long LOOK_NANOS = 250_000_000L;

    static Message messageOf(Kafka.Stored stored) {
        FeedMessage message = stored.message();
        return new Message(
                message.topic(),
                stored.partition(),
                stored.offset(),
                message.key().isEmpty() ? null : message.key(),
                message.value().isEmpty() ? null : message.value());
    }

    static boolean isRow(Kafka.Stored stored) {
        return stored.message().kind() != FeedMessage.Kind.RESOLVED;
    }

    @Override
    public List<Message> read(String topic) {
        RunningTest test = RunningTest.here();
        // The feed may be of a load's table.
        test.trace().looksAtClients();
        List<Kafka.Stored> stored = test.run().clusters().kafka().messages(topic);
        test.claims()
                .add(
                        "the topic '" + topic + "' had a row when the test read it (check its"
                                + " name, and call topics.catchUp() first)",
                        stored.stream().anyMatch(RunTopics::isRow));
        return stored.stream().map(RunTopics::messageOf).toList();
    }

    @Override
    public void consume(String topic, Handler handler) {
        Application application = Application.current();
        if (application == null) {
            throw RunningTest.mistake(new TestMistake("consume(…) needs an application thread, and"
                    + " this test has none: give it a parameter of type DataSource or"
                    + " ExecutorService, or use read(…)"));
        }
        application.test().trace().looksAtClients();
        application.consumers().start(topic, handler);
    }

    @Override
    public void catchUp() {
        RunningTest test = RunningTest.here();
        if (!test.run().clusters().kafka().exists()) {
            throw RunningTest.mistake(new TestMistake("catchUp() has no changefeed to wait for:"
                    + " run CREATE CHANGEFEED FOR orders INTO 'kafka://broker:9092' first"));
        }
        // No commit has a time above the fastest clock.
        Timestamp now = test.run().clusters().nodes().stream()
                .map(node -> Timestamp.of(node.host().clock().wallNanos()))
                .reduce(Timestamp.ZERO, Timestamp::max);
        Optional<Consumers> consumers =
                Optional.ofNullable(Application.current()).map(Application::consumers);
        test.claims().noteAwait();
        if (!test.runUntil(() -> lag(test, now, consumers).isEmpty(), PATIENCE_NANOS, LOOK_NANOS)) {
            throw new AssertionError("catchUp() has waited for five minutes, and "
                    + lag(test, now, consumers).orElseThrow());
        }
    }

    /** Says what is behind. Throws if it has failed. */
    private static Optional<String> lag(
            RunningTest test, Timestamp target, Optional<Consumers> consumers) {
        Optional<String> ofConsumers = consumers.flatMap(Consumers::lag);
        List<StoredFeed> feeds =
                Changefeeds.all(test).stream().filter(StoredFeed::isToKafka).toList();
        if (feeds.isEmpty()) {
            return Optional.of("no running node knows of a changefeed into Kafka");
        }
        for (StoredFeed feed : feeds) {
            if (feed.job().status() == JobStatus.FAILED && !isReplaced(feed, feeds)) {
                throw new AssertionError(describe(feed));
            }
        }
        return feeds.stream()
                .filter(feed -> !feed.job().status().isFinished())
                .filter(feed -> !feed.highWater().isAfter(target))
                .findFirst()
                .map(RunTopics::describe)
                .or(() -> ofConsumers);
    }

    private static boolean isReplaced(StoredFeed failed, List<StoredFeed> feeds) {
        return feeds.stream()
                .filter(feed -> feed.job().createdAtNanos() > failed.job().createdAtNanos())
                .flatMap(feed -> feed.topics().stream())
                .toList()
                .containsAll(failed.topics());
    }

    private static String describe(StoredFeed feed) {
        JobRecord job = feed.job();
        String detail = job.error().map(SqlError::message).orElse(job.progress().runningStatus());
        return "the changefeed into '" + String.join("', '", feed.topics()) + "' has the status "
                + job.status().word() + (detail.isEmpty() ? "" : ": " + detail);
    }
}
