package io.biplane.storage.journal;

import akka.actor.ActorRef;
import akka.persistence.AtomicWrite;
import akka.persistence.JournalProtocol;
import akka.persistence.NonPersistentRepr;
import akka.persistence.PersistentEnvelope;
import akka.persistence.PersistentRepr;

import io.biplane.storage.commit.GroupCommit;
import io.biplane.storage.commit.SyncFailedException;

import scala.collection.immutable.Seq;
import scala.jdk.javaapi.CollectionConverters;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * Answers write requests itself, as {@code AsyncWriteJournal} does, but without its futures and its
 * actor that puts answers back in order: the group commit keeps the order, and all runs on the
 * journal's thread.
 *
 * <p>The answers are those of Akka 2.8.5's {@code AsyncWriteJournal.receiveWriteJournal}.
 */
final class DirectWrites {
    private final GroupCommit commits;
    private final ActorRef journal;
    private final Store store;
    private final boolean hasClassicWriters;

    /** Takes the events of one request. */
    interface Store {
        /**
         * Stores what can be stored.
         *
         * @return for each write why it is rejected; empty where it was stored
         * @throws RuntimeException when the whole request fails
         */
        List<Optional<Exception>> store(Seq<PersistentEnvelope> request);
    }

    /**
     * Over a group commit.
     *
     * @param journal the sender of answers that concern a whole request
     * @param hasClassicWriters if not, the success of a whole request is not reported: typed
     *     writers read only that of each event
     */
    DirectWrites(GroupCommit commits, ActorRef journal, Store store, boolean hasClassicWriters) {
        this.hasClassicWriters = hasClassicWriters;
        this.commits = commits;
        this.journal = journal;
        this.store = store;
    }

    /** Carries a request out; it is answered when it is durable. */
    void write(JournalProtocol.WriteMessages request) {
        if (commits.broken().isPresent()) {
            fail(request, commits.broken().get());
            return;
        }
        try {
            List<Optional<Exception>> rejections = store.store(request.messages());
            await(request, () -> succeed(request, rejections));
        } catch (RuntimeException failure) {
            await(request, () -> fail(request, failure)); // not before earlier answers
        }
    }

    private void await(JournalProtocol.WriteMessages request, Runnable answer) {
        commits.await(new GroupCommit.Waiter() {
            @Override
            public void onDurable() {
                answer.run();
            }

            @Override
            public void onFailure(SyncFailedException failure) {
                fail(request, failure);
            }
        });
    }

    private void succeed(
            JournalProtocol.WriteMessages request, List<Optional<Exception>> rejections) {
        ActorRef writer = request.persistentActor();
        int instance = request.actorInstanceId();
        if (hasClassicWriters) {
            writer.tell(JournalProtocol.WriteMessagesSuccessful$.MODULE$, journal);
        }
        Iterator<Optional<Exception>> outcomes = rejections.iterator();
        for (PersistentEnvelope envelope : CollectionConverters.asJava(request.messages())) {
            if (envelope instanceof AtomicWrite write) {
                Optional<Exception> rejection = outcomes.next();
                for (PersistentRepr event : CollectionConverters.asJava(write.payload())) {
                    Object answer = rejection.isEmpty()
                            ? new JournalProtocol.WriteMessageSuccess(event, instance)
                            : new JournalProtocol.WriteMessageRejected(
                                    event, rejection.get(), instance);
                    writer.tell(answer, event.sender());
                }
            } else {
                loop(writer, (NonPersistentRepr) envelope, instance);
            }
        }
    }

    private void fail(JournalProtocol.WriteMessages request, RuntimeException failure) {
        ActorRef writer = request.persistentActor();
        int instance = request.actorInstanceId();
        int writes = writes(request.messages()).size();
        writer.tell(new JournalProtocol.WriteMessagesFailed(failure, writes), journal);
        for (PersistentEnvelope envelope : CollectionConverters.asJava(request.messages())) {
            if (envelope instanceof AtomicWrite write) {
                for (PersistentRepr event : CollectionConverters.asJava(write.payload())) {
                    writer.tell(
                            new JournalProtocol.WriteMessageFailure(event, failure, instance),
                            event.sender());
                }
            } else {
                loop(writer, (NonPersistentRepr) envelope, instance);
            }
        }
    }

    /** What is not persisted, but has to keep its place among what is. */
    private static void loop(ActorRef writer, NonPersistentRepr message, int instance) {
        writer.tell(
                new JournalProtocol.LoopMessageSuccess(message.payload(), instance),
                message.sender());
    }

    /** The writes of a request. */
    static List<AtomicWrite> writes(Seq<PersistentEnvelope> request) {
        List<AtomicWrite> writes = new ArrayList<>(request.size());
        for (PersistentEnvelope envelope : CollectionConverters.asJava(request)) {
            if (envelope instanceof AtomicWrite write) {
                writes.add(write);
            }
        }
        return writes;
    }

    /** The outcome of a request of which every write is rejected for the same reason. */
    static List<Optional<Exception>> allRejected(
            Seq<PersistentEnvelope> request, RuntimeException reason) {
        return Collections.nCopies(writes(request).size(), Optional.of(reason));
    }
}
