package io.biplane.junit.sim;

import io.biplane.junit.instance.TestMistake;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The topics to which changefeeds with a {@code kafka://} sink write. Reading them needs no
 * network, so it also works while the machine {@code kafka} is down. A test fails as vacuous if a
 * topic that it reads or consumes gives it no row in any seed.
 */
@NullMarked
public interface Topics {
    /**
     * A message, as Kafka's consumers get it.
     *
     * @param offset in its partition, from 0. A duplicate has an offset of its own.
     * @param key the primary key as a JSON array; null for a resolved message
     * @param value JSON; null with {@code envelope = 'key_only'}
     */
    record Message(
            String topic,
            int partition,
            long offset,
            @Nullable String key,
            @Nullable String value) {}

    /** The application's consumer code. Whatever it throws fails the test. */
    @FunctionalInterface
    interface Handler {
        void handle(Message message) throws Exception;
    }

    /** The messages that a topic has now, in the order in which they were stored. */
    List<Message> read(String topic);

    /**
     * Starts an application thread that passes each message of a topic to a handler, from the first
     * one until the test method ends. Each partition keeps its order, and the seed interleaves
     * them. The call returns at once, and the topic need not exist yet.
     *
     * @throws TestMistake if the test has no application threads
     */
    void consume(String topic, Handler handler);

    /**
     * Lets time pass until the feeds have checkpointed all that was committed before the call, and
     * the consumers have handled all messages. No duplicate of those changes can follow.
     *
     * @throws AssertionError if a feed or a consumer has failed, or after five virtual minutes
     */
    void catchUp();
}
