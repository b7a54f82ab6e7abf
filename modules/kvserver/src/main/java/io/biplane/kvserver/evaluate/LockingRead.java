package io.biplane.kvserver.evaluate;

import io.biplane.base.invariant.Invariant;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.api.Locking;
import io.biplane.kvserver.lock.HeldLock;
import io.biplane.storage.engine.Engine;
import io.biplane.storage.engine.WriteBatch;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One evaluation of a batch that locks the rows it returns. It takes the locks in order before it
 * looks for newer versions, so that a repeated read finds those rows unchanged. A batch that locks
 * keys for its writes reads nothing, and locks absent keys too. One that only skips locked rows
 * takes none.
 */
@NullMarked
public final class LockingRead {
    /** The lock table as one batch sees it. */
    public interface Locks {
        /** Whether the batch may lock the key now. */
        boolean isFree(Key key);

        void take(HeldLock lock);
    }

    private final Engine engine;
    private final Intents intents;
    private final BatchRequest batch;
    private final Locks locks;
    private final Timestamp now;
    private final Timestamp at;
    private final boolean skips;
    private final Pass pass;
    private final TimestampCache cache;
    private final boolean isForWrite;
    private final List<Key> found = new ArrayList<>();
    private final List<HeldLock> taken = new ArrayList<>();

    LockingRead(
            Engine engine,
            Intents intents,
            TimestampCache cache,
            BatchRequest batch,
            Locks locks,
            Timestamp now) {
        this.cache = cache;
        this.isForWrite = batch.locking().strength().isForWrite();
        this.engine = engine;
        this.intents = intents;
        this.batch = batch;
        this.locks = locks;
        this.now = now;
        this.at = batch.readAt().isZero() ? now : batch.readAt();
        this.skips = batch.locking().policy() == Locking.Wait.SKIP_LOCKED;
        this.pass = new Pass(engine, at, at, at);
    }

    /** A lock that is not free gives {@link BatchReply.LockNotAvailable}, whatever the policy. */
    Evaluation evaluate(UncommittedWrites uncommitted, ReplicatedLocks replicated) {
        List<KvResponse> responses = new ArrayList<>();
        for (KvRequest request : batch.requests()) {
            responses.add(
                    request instanceof KvRequest.Scan scan
                            ? scan(scan)
                            : get((KvRequest.Get) request));
        }
        Optional<Evaluation> stopped = batch.isLockingRead()
                ? lockRows().or(this::newerRow).or(() -> doubt(uncommitted))
                : doubt(uncommitted);
        if (stopped.isPresent()) {
            return stopped.get();
        }
        pass.seen().forEach(span -> cache.add(span, at, batch.view().reader()));
        WriteBatch.Builder effect = WriteBatch.builder();
        if (batch.locking().isReplicated()) {
            taken.forEach(lock -> replicated.put(lock, effect));
        }
        return Evaluation.of(
                new BatchReply.Ok(responses, isForWrite ? aboveReads() : at), effect.build());
    }

    /**
     * The present moves the writer's clock above every read that its locks have not stopped. A READ
     * COMMITTED writer does not refresh, so it also has to know of reads in the future.
     */
    private Timestamp aboveReads() {
        return taken.stream()
                .map(HeldLock::at)
                .filter(write -> write.isSynthetic() && batch.locking().isReplicated())
                .reduce(now, Timestamp::max);
    }

    private KvResponse read(KvRequest request) {
        Invariant.check(pass.run(request).isEmpty(), "a read without uncertainty has failed");
        return pass.responses().get(pass.responses().size() - 1);
    }

    private KvResponse get(KvRequest.Get get) {
        if (isForWrite) {
            found.add(get.key());
            return new KvResponse.Value(Optional.empty());
        }
        KvResponse.Value value = (KvResponse.Value) read(get);
        if (value.value().isEmpty() || isSkipped(get.key())) {
            return new KvResponse.Value(Optional.empty());
        }
        found.add(get.key());
        return value;
    }

    /** Skipped rows do not count towards the limit. */
    private KvResponse scan(KvRequest.Scan scan) {
        List<KvResponse.Row> rows = new ArrayList<>();
        Span left = scan.span();
        while (true) {
            KvResponse.Rows page = (KvResponse.Rows)
                    read(new KvRequest.Scan(left, scan.maxRows() - rows.size(), scan.reverse()));
            for (KvResponse.Row row : page.rows()) {
                if (!isSkipped(row.key())) {
                    rows.add(row);
                    found.add(row.key());
                }
            }
            if (!skips || page.resume().isEmpty() || rows.size() >= scan.maxRows()) {
                return new KvResponse.Rows(rows, page.resume());
            }
            Key resume = page.resume().get();
            left = scan.reverse() ? new Span(left.start(), resume) : new Span(resume, left.end());
        }
    }

    private boolean isSkipped(Key key) {
        return skips
                && (!locks.isFree(key)
                        || !intentsIn(Span.of(key), Timestamp.MAX).isEmpty());
    }

    private List<Intent> intentsIn(Span span, Timestamp upTo) {
        List<Intent> met = new ArrayList<>();
        intents.addConflicts(batch, span, upTo, met);
        return met;
    }

    private Optional<Evaluation> lockRows() {
        for (Key key : found) {
            if (!locks.isFree(key)) {
                return Optional.of(Evaluation.locked(key));
            }
            List<Intent> met = intentsIn(Span.of(key), Timestamp.MAX);
            if (!met.isEmpty()) {
                return Optional.of(Evaluation.blocked(met));
            }
            Timestamp writeAt =
                    at.max(cache.lowestWrite(Span.of(key), batch.view().reader()));
            // A global range closes the future, which a pinned lock would hold back at once.
            Locking.Strength strength =
                    batch.locking().strength() == Locking.Strength.PINNED && writeAt.isSynthetic()
                            ? Locking.Strength.WRITE
                            : batch.locking().strength();
            taken.add(new HeldLock(
                    key,
                    batch.meta().orElseThrow(),
                    strength,
                    writeAt,
                    batch.locking().parts()));
            locks.take(taken.getLast());
        }
        return Optional.empty();
    }

    /** Asks for the present rather than the version's time, so that one refresh is enough. */
    private Optional<Evaluation> newerRow() {
        for (Key key : found) {
            Timestamp newest = engine.newestTimestamp(key).orElse(Timestamp.ZERO);
            if (newest.isAfter(at)) {
                return Optional.of(
                        Evaluation.failed(new BatchReply.WriteTooOld(key, newest.max(now))));
            }
        }
        return Optional.empty();
    }

    /** What a plain read checks too: rows may have been inserted before the transaction began. */
    private Optional<Evaluation> doubt(UncommittedWrites uncommitted) {
        boolean isChosenHere = batch.readAt().isZero();
        Timestamp upTo = at.max(batch.uncertainTo());
        for (Span span : pass.seen()) {
            List<Intent> met =
                    skips ? List.of() : intentsIn(span, isChosenHere ? Timestamp.MAX : upTo);
            if (!met.isEmpty()) {
                return Optional.of(Evaluation.blocked(met));
            }
            Optional<Key> written = skips ? Optional.empty() : uncommitted.first(span, at);
            if (written.isPresent()) {
                return written.map(Evaluation::locked);
            }
            Optional<Key> changed =
                    upTo.isAfter(at) ? engine.firstChanged(span, at, upTo) : Optional.empty();
            if (changed.isPresent()) {
                Timestamp version =
                        engine.versionAt(changed.get(), upTo).orElseThrow().at();
                return Optional.of(Evaluation.failed(new BatchReply.Uncertain(version)));
            }
        }
        return Optional.empty();
    }
}
