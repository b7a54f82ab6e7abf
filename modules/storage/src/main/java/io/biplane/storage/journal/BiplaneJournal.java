package io.biplane.storage.journal;

import akka.actor.ActorSystem;
import akka.actor.NoSerializationVerificationNeeded;
import akka.dispatch.Futures;
import akka.event.Logging;
import akka.event.LoggingAdapter;
import akka.japi.pf.ReceiveBuilder;
import akka.persistence.AtomicWrite;
import akka.persistence.JournalProtocol;
import akka.persistence.PersistentEnvelope;
import akka.persistence.PersistentRepr;
import akka.persistence.journal.Tagged;
import akka.persistence.journal.japi.AsyncWriteJournal;

import com.typesafe.config.Config;

import io.biplane.kernel.host.Disk;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.trace.TraceName;
import io.biplane.storage.codec.PayloadSerializer;
import io.biplane.storage.commit.GroupCommit;
import io.biplane.storage.commit.SyncFailedException;
import io.biplane.storage.plugin.PluginFiles;
import io.biplane.storage.plugin.PluginStore;

import scala.PartialFunction;
import scala.collection.immutable.Seq;
import scala.concurrent.Future;
import scala.concurrent.Promise;
import scala.jdk.javaapi.CollectionConverters;
import scala.runtime.BoxedUnit;

import java.io.NotSerializableException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * The Akka Persistence journal of one node, over a {@link LogStore}. Configured by
 * {@link PersistencePlugins}; one instance a node, because a plugin answers in the order it was
 * asked and one slow disk must not hold up another's.
 *
 * <p>A write is answered when it is durable: when a sync asked for after it has completed, all
 * writes that wait sharing one. A write of which an event cannot be serialized is rejected whole,
 * the others of its group are stored, also those behind it: the rejected numbers stay empty. A
 * write that does not fit, or whose sync fails, fails; after a failed sync every write fails until
 * the process is restarted. When the plugin stops, what still waits fails, because an answer that
 * never comes would hold up all later ones.
 *
 * <p>A recovery waits for the writes of its persistence id that are under way, and fails if they
 * do.
 *
 * <p>Files are opened on a dispatcher for blocking work, because a JVM's first Chronicle Map takes
 * seconds and so does the recovery of a large one. Requests wait meanwhile, in their order; when
 * the files cannot be opened they fail with the reason, and the next one tries again.
 *
 * <p>Left out: metadata of replicated event sourcing, which is rejected.
 */
public final class BiplaneJournal extends AsyncWriteJournal {
    /** Akka reads an empty list as "all stored". */
    private static final Iterable<Optional<Exception>> ALL_STORED = List.of();

    /** It takes a read to know that there is nothing. */
    private static final long PAGE_BYTES = 4_096;

    private final PluginStore<LogStore> store;
    private final PayloadSerializer serializer;
    private final GroupCommit commits;
    /**
     * Answers writes; empty where the store may still be opening, or a circuit breaker is to see
     * them.
     */
    private final Optional<DirectWrites> direct;

    /** By persistence id: the number of its last write, while that is not durable. */
    private final Map<String, Long> unsynced = new LinkedHashMap<>();

    /** The disk that a recovery waits for; empty where reading takes no virtual time. */
    private final Optional<Disk> readFrom;

    /** Whether writes of the last process may still be lost. */
    private boolean inheritsUnsynced;

    @TraceName("journal.sync-ended")
    private record SyncEnded(Disk.SyncOutcome outcome)
            implements NoSerializationVerificationNeeded {}

    /** Called by Akka with the configuration of the plugin id. */
    public BiplaneJournal(Config config) {
        this.serializer = new PayloadSerializer(context().system());
        String form = config.getString("form");
        this.store = open(form, config);
        this.commits = new GroupCommit(this::startSync);
        boolean isOfApplication = config.hasPath(PersistencePlugins.OF_APPLICATION);
        this.readFrom = isOfApplication
                ? Optional.of(
                        HostServices.of(context().system().settings().setup()).disk())
                : Optional.empty();
        boolean isSimulated = form.equals(PersistencePlugins.SIMULATED_DISK);
        this.direct = isSimulated && !isOfApplication
                ? Optional.of(new DirectWrites(
                        commits,
                        self(),
                        this::storeAll,
                        !config.hasPath(PersistencePlugins.TYPED_WRITERS_ONLY)))
                : Optional.empty();
        this.inheritsUnsynced =
                isSimulated && store.opened() instanceof DiskLogStore disk && disk.hasUnsynced();
    }

    private PluginStore<LogStore> open(String form, Config config) {
        ActorSystem system = context().system();
        LoggingAdapter log = Logging.getLogger(system, this);
        return switch (form) {
            case PersistencePlugins.SIMULATED_DISK ->
                PluginStore.open(
                        new DiskLogStore(
                                HostServices.of(system.settings().setup()).disk(),
                                config.getString("volume")),
                        log);
            case PersistencePlugins.FILES ->
                openFiles(
                        config,
                        log,
                        system.dispatchers().lookup(config.getString("opening-dispatcher")));
            default -> throw new IllegalArgumentException("no journal form " + form);
        };
    }

    private PluginStore<LogStore> openFiles(Config config, LoggingAdapter log, Executor blocking) {
        ActorSystem system = context().system();
        PluginFiles.refuseRealOnes(system, config);
        return PluginStore.opening(
                "journal",
                () -> PluginFiles.open(system, config, "journal")
                        .load(entries -> new ChronicleLogStore(entries, blocking)),
                blocking,
                self(),
                log);
    }

    /**
     * The end of a sync comes back as a message, so that only this actor's thread touches the
     * group.
     */
    private void startSync() {
        var self = self();
        store.opened().syncer().sync(outcome -> self.tell(new SyncEnded(outcome), self));
    }

    @Override
    public void aroundReceive(PartialFunction<Object, BoxedUnit> receive, Object message) {
        if (direct.isPresent() && message instanceof JournalProtocol.WriteMessages request) {
            direct.get().write(request);
        } else {
            super.aroundReceive(receive, message);
        }
    }

    @Override
    public PartialFunction<Object, BoxedUnit> receivePluginInternal() {
        return ReceiveBuilder.create()
                .match(SyncEnded.class, this::onSyncEnded)
                .match(PluginStore.Ended.class, store::onEnded)
                .build()
                .onMessage();
    }

    private void onSyncEnded(SyncEnded ended) {
        commits.onSyncEnded(ended.outcome());
        unsynced.values().removeIf(commits::isDurable);
    }

    @Override
    public void postStop() throws Exception {
        commits.fail(new SyncFailedException("the journal stops before the write is durable"));
        store.stop();
        super.postStop();
    }

    @Override
    public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(
            Iterable<AtomicWrite> messages) {
        return store.ask(open -> write(open, messages));
    }

    private Future<Iterable<Optional<Exception>>> write(
            LogStore open, Iterable<AtomicWrite> messages) {
        if (commits.broken().isPresent()) {
            return Futures.failed(commits.broken().get());
        }
        List<Optional<Exception>> results;
        try {
            results = storeAll(open, messages);
        } catch (LogWriteException failure) {
            return Futures.failed(failure);
        }
        return whenDurable(results.stream().anyMatch(Optional::isPresent) ? results : ALL_STORED);
    }

    private List<Optional<Exception>> storeAll(Seq<PersistentEnvelope> request) {
        Seq<AtomicWrite> prepared;
        try {
            prepared = preparePersistentBatch(request);
        } catch (RuntimeException refused) { // an event adapter's
            return DirectWrites.allRejected(request, refused);
        }
        return storeAll(store.opened(), CollectionConverters.asJava(prepared));
    }

    private List<Optional<Exception>> storeAll(LogStore open, Iterable<AtomicWrite> messages) {
        List<Optional<Exception>> rejections = new ArrayList<>();
        for (AtomicWrite write : messages) {
            rejections.add(store(open, write));
        }
        return rejections;
    }

    /** Why the write is rejected; empty when it was stored. */
    private Optional<Exception> store(LogStore open, AtomicWrite write) {
        EventBatch batch;
        try {
            List<StoredEvent> events = new ArrayList<>(write.size());
            for (PersistentRepr event : CollectionConverters.asJava(write.payload())) {
                events.add(toStored(event));
            }
            batch = new EventBatch(events);
        } catch (NotSerializableException | IllegalArgumentException unfit) {
            return Optional.of(unfit);
        }
        open.append(write.persistenceId(), batch);
        unsynced.put(write.persistenceId(), commits.nextWrite());
        return Optional.empty();
    }

    private StoredEvent toStored(PersistentRepr event) throws NotSerializableException {
        if (event.metadata().isDefined()) {
            throw new NotSerializableException("event metadata is not supported");
        }
        // Tags are for queries, of which there are none; a replay gives what they were put on.
        Object payload =
                event.payload() instanceof Tagged tagged ? tagged.payload() : event.payload();
        return new StoredEvent(
                event.sequenceNr(),
                event.writerUuid(),
                event.manifest(),
                serializer.write(payload));
    }

    private <T> Future<T> whenDurable(T result) {
        Promise<T> promise = Futures.promise();
        commits.await(new GroupCommit.Waiter() {
            @Override
            public void onDurable() {
                promise.success(result);
            }

            @Override
            public void onFailure(SyncFailedException failure) {
                promise.failure(failure);
            }
        });
        return promise.future();
    }

    @Override
    public Future<Void> doAsyncDeleteMessagesTo(String persistenceId, long toSequenceNr) {
        return store.ask(open -> delete(open, persistenceId, toSequenceNr));
    }

    private Future<Void> delete(LogStore open, String persistenceId, long toSequenceNr) {
        if (commits.broken().isPresent()) {
            return Futures.failed(commits.broken().get());
        }
        try {
            open.deleteTo(persistenceId, toSequenceNr);
        } catch (LogWriteException failure) {
            return Futures.failed(failure);
        }
        return whenDurable(null);
    }

    /** Asked only after the highest sequence number was told, by a thread of the replay's own. */
    @Override
    public Future<Void> doAsyncReplayMessages(
            String persistenceId,
            long fromSequenceNr,
            long toSequenceNr,
            long max,
            Consumer<PersistentRepr> replayCallback) {
        store.opened()
                .replay(
                        persistenceId,
                        fromSequenceNr,
                        toSequenceNr,
                        max,
                        event -> replayCallback.accept(fromStored(persistenceId, event)));
        return Futures.successful(null);
    }

    private PersistentRepr fromStored(String persistenceId, StoredEvent event) {
        return PersistentRepr.apply(
                serializer.read(event.payload()),
                event.sequenceNumber(),
                persistenceId,
                event.manifest(),
                false,
                akka.actor.ActorRef.noSender(),
                event.writer());
    }

    @Override
    public Future<Long> doAsyncReadHighestSequenceNr(String persistenceId, long fromSequenceNr) {
        return store.ask(open -> {
            long highest = open.highestSequenceNumber(persistenceId);
            // What is recovered is taken for durable. Files are forced when they are opened.
            inheritsUnsynced &= open instanceof DiskLogStore disk && disk.hasUnsynced();
            Future<Long> durable = inheritsUnsynced || unsynced.containsKey(persistenceId)
                    ? whenDurable(highest)
                    : Futures.successful(highest);
            return readFrom.isPresent() && open instanceof DiskLogStore log
                    ? afterReading(log.bytes(persistenceId, fromSequenceNr), durable)
                    : durable;
        });
    }

    private Future<Long> afterReading(long bytes, Future<Long> result) {
        Promise<Long> read = Futures.promise();
        readFrom.orElseThrow()
                .transfer(Math.max(PAGE_BYTES, bytes), () -> read.completeWith(result));
        return read.future();
    }
}
