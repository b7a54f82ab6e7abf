package io.biplane.sqlserver.transaction;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.invariant.Invariant;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.api.Locking;
import io.biplane.kv.api.ObservedTimestamp;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.config.ClosedTimestampSettings;
import io.biplane.sql.catalog.DescriptorCodec;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.CommitResult;
import io.biplane.sql.exec.KvSavepoint;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.LeafState;
import io.biplane.sql.exec.RowLock;
import io.biplane.sql.exec.RowPart;
import io.biplane.sql.exec.ScanPage;
import io.biplane.sql.exec.TxnOptions;
import io.biplane.sql.exec.TxnPriority;
import io.biplane.sql.exec.TxnRules;
import io.biplane.sql.session.SystemTime;
import io.biplane.sqlserver.transaction.DescriptorLeases.Lease;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/**
 * One transaction: reads of one instant, buffered writes with locks on their keys, one batch to
 * commit. Owned by the session's actor; its fields are what {@link KvTransaction} promises to
 * remember.
 */
final class OptimisticTransaction implements KvTransaction {
    /** The keys that a statement locks at a time. Source: CockroachDB's batches of mutations. */
    private static final int WRITE_BATCH_KEYS = 10_000;

    private final KvPort port;
    private final TxnOptions options;
    private final HeldLocks locks;
    private final ObservedTimestamps observed = new ObservedTimestamps();
    private final WriteBuffer writes = new WriteBuffer();
    private final PartialRows partial = new PartialRows();
    private final List<Span> readSpans = new ArrayList<>();
    private final TreeMap<Key, Long> guards = new TreeMap<>();
    private final Set<Key> atomicGuards = new TreeSet<>();
    /** Versions of the descriptors that it has read by. */
    private final TreeMap<Key, Long> readBy = new TreeMap<>();

    /**
     * The written keys whose reads are no longer in {@link #readSpans}, with the times of those
     * reads. The commit verifies them, which keeps keys unique under READ COMMITTED.
     */
    private final TreeMap<Key, Timestamp> readBeforeWrite = new TreeMap<>();

    /** The reads that the commit verifies at any isolation level, oldest first. */
    private final List<KvRequest.Refresh> heldReads = new ArrayList<>();

    private Snapshot snapshot = Snapshot.NOT_CHOSEN;

    /**
     * Counts the times that outstanding reads were abandoned; a reply to an older one is dropped.
     */
    private int generation;

    /** The first read, or a refresh, while it settles the instant; other reads wait for it. */
    private Optional<Promise<?>> choosing = Optional.empty();

    /** The commit time that a client has seen, so that nothing may move the instant. */
    private Optional<Timestamp> fixed = Optional.empty();

    /** Whether a read has left no mark of this transaction, and so pushes its writes. */
    private boolean hasUnmarkedReads;

    /**
     * The latest time of its earlier snapshots. It lies in the future if it has locked a row of a
     * global table. Later snapshots do not go below it, and the commit waits for it.
     */
    private Timestamp readUpTo = Timestamp.ZERO;

    /** The latest time at which a key that it has locked for a write can be written at first. */
    private Timestamp lockedAt = Timestamp.ZERO;

    /** It commits no earlier: its writes have been pushed so far. */
    private Timestamp pushedTo = Timestamp.ZERO;

    private Stage stage = Unsent.OPEN;

    /** @param isCheck whether it checks a constraint, and so waits for writes of any level */
    private record Read(List<KvRequest> requests, Locking lock, boolean isCheck) {}

    /** How far it has come. */
    private sealed interface Stage {}

    private enum Unsent implements Stage {
        OPEN,
        /** Committed or rolled back; no call may follow but {@link #giveUp}. */
        ENDED,
        /** Nobody waits for its commit any more. */
        GIVEN_UP
    }

    /** Its writes have left as that batch. */
    private record Sent(TxnId batch) implements Stage {}

    /**
     * What the reads see.
     *
     * @param readAt instant of all reads; {@link Timestamp#ZERO} until the first read has it
     * @param uncertainTo end of doubt about the order of others' writes; a refresh keeps it
     */
    private record Snapshot(Timestamp readAt, Timestamp uncertainTo) {
        static final Snapshot NOT_CHOSEN = new Snapshot(Timestamp.ZERO, Timestamp.ZERO);

        boolean isChosen() {
            return !readAt.isZero();
        }
    }

    OptimisticTransaction(KvPort port, TxnOptions options) {
        this(port, options, new HeldLocks(port));
    }

    private OptimisticTransaction(KvPort port, TxnOptions options, HeldLocks locks) {
        this.port = port;
        this.locks = locks;
        this.options = options;
        options.asOf().ifPresent(at -> snapshot = new Snapshot(at, Timestamp.ZERO));
    }

    @Override
    public Promise<List<Optional<byte[]>>> get(List<Key> keys) {
        return get(keys, Optional.empty());
    }

    @Override
    public Promise<List<Optional<byte[]>>> get(List<Key> keys, RowLock lock) {
        return get(keys, Optional.of(lock));
    }

    private Promise<List<Optional<byte[]>>> get(List<Key> keys, Optional<RowLock> lock) {
        checkOpen();
        List<KvRequest> requests = new ArrayList<>();
        for (Key key : keys) {
            if (!writes.covers(key)) {
                requests.add(new KvRequest.Get(key));
            }
        }
        if (requests.isEmpty()) {
            return Promise.ready(merged(keys, List.of()));
        }
        Optional<RowPart> part = partial.toLock(keys)
                .filter(_ -> lock.equals(Optional.of(RowLock.FOR_UPDATE)))
                .filter(_ -> keys.stream().noneMatch(key -> writes.covers(key) || locks.owns(key)));
        Locking locking = locks.locking(lock).of(part.map(RowPart::bits).orElse(Locking.WHOLE));
        boolean checksConflicts = lock.equals(Optional.of(RowLock.FOR_INSERT));
        Promise<List<KvResponse>> read = read(new Read(requests, locking, checksConflicts));
        if (checksConflicts && locks.rules().isReadCommitted()) {
            read = read.flatMap(
                    responses -> verifyPresent(requests, responses).map(_ -> responses));
        } else if (locks.waitsForInserts(lock)) {
            read = read.flatMap(responses -> verifyAbsent(requests, responses).map(_ -> responses));
        }
        return read.map(responses -> {
            List<Key> found = new ArrayList<>();
            for (int i = 0; i < requests.size(); i++) {
                Span span = requests.get(i).span();
                Optional<byte[]> value = valueOf(responses.get(i));
                if (part.isPresent() && value.isPresent()) {
                    partial.onRead(span.start(), part.get(), value.get());
                    continue;
                }
                if (!skipsLocked(lock)) {
                    readSpans.add(span);
                }
                if (lock.isPresent() && value.isPresent()) {
                    found.add(span.start());
                }
            }
            lock.ifPresent(how -> noteLocked(found, how));
            return merged(keys, responses);
        });
    }

    private static Optional<byte[]> valueOf(KvResponse response) {
        return ((KvResponse.Value) response).value();
    }

    @Override
    public void narrowTo(Optional<RowPart> part) {
        partial.narrowTo(part);
    }

    /**
     * The deletion that a read has waited for commits above its snapshot. The statement then runs
     * again, and finds the key free.
     */
    private Promise<Unit> verifyPresent(List<KvRequest> gets, List<KvResponse> responses) {
        List<KvRequest> found = IntStream.range(0, gets.size())
                .filter(i -> valueOf(responses.get(i)).isPresent())
                .mapToObj(gets::get)
                .toList();
        return found.isEmpty()
                ? Promise.done()
                : unlessAbandoned(
                                locks.send(port.batch(found, Timestamp.ZERO, Timestamp.ZERO), true))
                        .then(reply -> {
                            if (responses(reply).stream()
                                    .anyMatch(now -> valueOf(now).isEmpty())) {
                                throw SqlError.restart(
                                                "WriteTooOldError: a conflicting row was deleted")
                                        .toException();
                            }
                        })
                        .unit();
    }

    /**
     * The insertion that a read has waited for commits above its snapshot. The statement then runs
     * again, and finds the row.
     */
    private Promise<Unit> verifyAbsent(List<KvRequest> gets, List<KvResponse> responses) {
        return verify(
                IntStream.range(0, gets.size())
                        .filter(i -> valueOf(responses.get(i)).isEmpty())
                        .mapToObj(i -> new KvRequest.Refresh(gets.get(i).span(), snapshot.readAt()))
                        .toList(),
                Timestamp.ZERO,
                Timestamp.ZERO);
    }

    private static boolean skipsLocked(Optional<RowLock> lock) {
        return lock.isPresent() && lock.get().policy() == RowLock.Wait.SKIP_LOCKED;
    }

    /** A read that skips locked rows depends only on those that it returns. */
    private void noteLocked(List<Key> keys, RowLock lock) {
        if (!locks.rules().takes(lock) && lock.policy() != RowLock.Wait.SKIP_LOCKED) {
            return;
        }
        for (Key key : keys) {
            locks.add(key, lock, snapshot.readAt());
            if (lock.policy() == RowLock.Wait.SKIP_LOCKED) {
                readSpans.add(Span.of(key));
            }
        }
        locks.checkBudget();
    }

    private List<Optional<byte[]>> merged(List<Key> keys, List<KvResponse> responses) {
        List<Optional<byte[]>> values = new ArrayList<>(keys.size());
        int next = 0;
        for (Key key : keys) {
            values.add(
                    writes.covers(key)
                            ? writes.value(key)
                            : writes.over(key, valueOf(responses.get(next++))));
        }
        return values;
    }

    @Override
    public Promise<ScanPage> scan(Span span, int maxRows, boolean reverse) {
        return scan(span, maxRows, reverse, Optional.empty());
    }

    @Override
    public Promise<ScanPage> scan(Span span, int maxRows, boolean reverse, RowLock lock) {
        return scan(span, maxRows, reverse, Optional.of(lock));
    }

    private Promise<ScanPage> scan(
            Span span, int maxRows, boolean reverse, Optional<RowLock> lock) {
        checkOpen();
        KvRequest request = new KvRequest.Scan(span, maxRows, reverse);
        return read(new Read(List.of(request), locks.locking(lock), false))
                .map(responses ->
                        page(span, maxRows, reverse, lock, (KvResponse.Rows) responses.get(0)));
    }

    @Override
    public Promise<List<ScanPage>> scan(List<Span> spans, int maxRows) {
        return scan(spans, maxRows, false);
    }

    @Override
    public Promise<List<ScanPage>> search(List<Span> spans, int maxRows) {
        return scan(spans, maxRows, true);
    }

    private Promise<List<ScanPage>> scan(List<Span> spans, int maxRows, boolean isCheck) {
        checkOpen();
        List<KvRequest> requests = spans.stream()
                .<KvRequest>map(span -> new KvRequest.Scan(span, maxRows, false))
                .toList();
        return read(new Read(requests, locks.locking(Optional.empty()), isCheck))
                .map(responses -> {
                    List<ScanPage> pages = new ArrayList<>(spans.size());
                    for (int i = 0; i < spans.size(); i++) {
                        pages.add(page(
                                spans.get(i), maxRows, false, Optional.empty(), (KvResponse.Rows)
                                        responses.get(i)));
                    }
                    return pages;
                });
    }

    private ScanPage page(
            Span span, int maxRows, boolean reverse, Optional<RowLock> lock, KvResponse.Rows rows) {
        Span covered = WriteBuffer.covered(span, rows.resume(), reverse);
        if (!skipsLocked(lock)) {
            readSpans.add(covered);
        }
        lock.ifPresent(
                how -> noteLocked(rows.rows().stream().map(KvResponse.Row::key).toList(), how));
        WriteBuffer.Page page = new WriteBuffer.Page(span, covered, rows.rows(), maxRows, reverse);
        return writes.isEmpty() ? WriteBuffer.page(page) : writes.overlay(page);
    }

    @Override
    public Promise<Unit> lockWrites() {
        checkOpen();
        boolean hasWritten = writes.hasWritten();
        return Async.each(
                        writes.takeFresh().stream()
                                .gather(Gatherers.windowFixed(WRITE_BATCH_KEYS))
                                .toList(),
                        this::lockWrites)
                .then(_ -> {
                    // The leaseholder does the same, but does not see a key that is written again.
                    if (hasWritten) {
                        pushedTo = ClosedTimestampSettings.writeFloor(
                                        port.setup().clock().peek(),
                                        ClosedTimestampSettings.TARGET_DURATION.in(
                                                port.setup().settings().get()))
                                .max(pushedTo);
                    }
                });
    }

    @Override
    public Promise<Unit> lockLargeWrites() {
        return writes.keys() > WRITE_BATCH_KEYS ? lockWrites() : Promise.done();
    }

    private Promise<Unit> lockWrites(List<Key> batch) {
        Map<Long, List<Key>> byParts = locks.toLock(batch).stream()
                .sorted()
                .collect(Collectors.groupingBy(writes::parts, TreeMap::new, Collectors.toList()));
        return Async.each(List.copyOf(byParts.entrySet()), group -> {
            boolean isWhole = group.getKey() == 0;
            return read(new Read(
                            gets(group.getValue()),
                            locks.lockingWrites(isWhole ? Locking.WHOLE : group.getKey()),
                            false))
                    .then(_ -> locks.addWritten(isWhole ? group.getValue() : List.of()));
        });
    }

    private static List<KvRequest> gets(List<Key> keys) {
        return keys.stream().<KvRequest>map(KvRequest.Get::new).toList();
    }

    /**
     * A READ COMMITTED commit must not fail on these spans. So the removed rows are locked first,
     * and then the spans are searched for newer versions. That pushes nobody: a writer that takes
     * no lock on the removed row, and still sees it in its snapshot, leaves an orphan. Source:
     * cockroachdb/cockroach#151663.
     */
    @Override
    public Promise<Unit> holdReads(List<Span> spans) {
        checkOpen();
        List<KvRequest.Refresh> held = spans.stream()
                .map(span -> new KvRequest.Refresh(span, snapshot.readAt()))
                .toList();
        if (!locks.rules().isReadCommitted()) {
            heldReads.addAll(held);
            // A look at the present would push its own writes there.
            return verify(
                    held.stream()
                            .filter(read -> !locks.marksReads() || !writes.hasWriteIn(read.span()))
                            .toList(),
                    Timestamp.ZERO,
                    Timestamp.ZERO);
        }
        return lockWrites().flatMap(_ -> {
            if (!writes.allMatch(locks::coversWrite)) {
                heldReads.addAll(held);
            }
            Timestamp searchedAt = held.getFirst().since();
            return locks.precede(searchedAt) && !port.isAhead(lockedAt)
                    ? Promise.done()
                    : verify(held, searchedAt, port.setup().clock().now().max(lockedAt));
        });
    }

    /**
     * A READ COMMITTED commit must not fail on these keys, so it writes tombstones there, whose
     * locks make other writers wait. Source: CockroachDB 24.3's uniqueness checks at that level.
     */
    @Override
    public void holdAbsent(List<Key> keys) {
        checkOpen();
        for (Key key : keys) {
            if (writes.covers(key)) {
                continue;
            }
            if (locks.rules().isReadCommitted()) {
                writes.delete(key);
            } else {
                heldReads.add(new KvRequest.Refresh(Span.of(key), snapshot.readAt()));
            }
        }
    }

    @Override
    public void guardAtomically(Key key) {
        atomicGuards.add(key);
    }

    /**
     * @param at zero for the leaseholder's present. Later writes are pushed above it
     * @param upTo versions up to here count too
     */
    private Promise<Unit> verify(List<KvRequest.Refresh> reads, Timestamp at, Timestamp upTo) {
        return reads.isEmpty()
                ? Promise.done()
                : unlessAbandoned(locks.send(port.batch(List.copyOf(reads), at, upTo)))
                        .map(this::responses)
                        .unit();
    }

    /**
     * Reads at this transaction's instant. The first read leaves the choice to the leaseholder, or
     * to the client when it spans ranges: what is newest there is right, and the client settles
     * what is in doubt. Reads that follow see the same instant, until one meets something newer
     * that may have been there before them.
     */
    private Promise<List<KvResponse>> read(Read wanted) {
        hasUnmarkedReads |= !locks.marksReads();
        if (choosing.isPresent()) {
            return choosing.get().flatMap(chosen -> read(wanted));
        }
        if (port.isAhead(readUpTo)) {
            snapshot = snapshotOrNow();
        }
        if (snapshot.isChosen()) {
            Snapshot sent = snapshot;
            List<ObservedTimestamp> carried = observed.toSend();
            return send(wanted, sent)
                    .flatMap(reply -> wanted.lock().strength() == Locking.Strength.NONE
                                    && reply instanceof BatchReply.Uncertain uncertain
                                    && observed.onUncertain(uncertain, carried)
                            ? read(wanted)
                            : onRead(wanted, sent, reply));
        }
        Timestamp doubtEnd = doubtEnd();
        Promise<List<KvResponse>> read =
                send(wanted, Snapshot.NOT_CHOSEN).map(reply -> onFirstRead(reply, doubtEnd));
        choosing = Optional.of(read);
        // A cancelled wait has no reply.
        read.onComplete(outcome -> choosing = choosing.filter(other -> other != read));
        return read;
    }

    private Promise<BatchReply> send(Read wanted, Snapshot at) {
        List<KvRequest> requests = wanted.requests();
        Locking lock = wanted.lock();
        Promise<BatchReply> reply = lock.strength() != Locking.Strength.NONE
                ? locks.read(requests, lock, at.readAt(), at.uncertainTo())
                : locks.send(
                        port.batch(requests, at.readAt(), at.uncertainTo())
                                .withLocking(lock)
                                .withObserved(at.isChosen() ? observed.toSend() : List.of()),
                        wanted.isCheck());
        List<ObservedTimestamp> readings = new ArrayList<>(1);
        if (!reply.isComplete()) {
            port.observeLast(readings::add);
        }
        return unlessAbandoned(reply).then(answer -> {
            readings.forEach(observed::add);
            if (lock.strength().isForWrite() && answer instanceof BatchReply.Ok ok) {
                lockedAt = lockedAt.max(ok.at());
            }
        });
    }

    private <T> Promise<T> unlessAbandoned(Promise<T> read) {
        int begun = generation;
        return read.then(value -> {
            if (generation != begun) {
                throw new SqlException(SqlState.QUERY_CANCELED, "the read's statement is over");
            }
        });
    }

    private void abandonReads() {
        generation++;
        partial.narrowTo(Optional.empty());
        choosing = Optional.empty();
        locks.cancelWaits();
    }

    private Promise<List<KvResponse>> onRead(Read wanted, Snapshot sent, BatchReply reply) {
        if (stage == Unsent.OPEN && (choosing.isPresent() || !sent.equals(snapshot))) {
            return read(wanted); // the refresh of another read has not covered this one
        }
        if (stage == Unsent.OPEN
                && fixed.isEmpty()
                && reply instanceof BatchReply.Uncertain uncertain) {
            return refresh(uncertain.at(), reply).flatMap(moved -> read(wanted));
        }
        if (stage == Unsent.OPEN
                && fixed.isEmpty()
                && reply instanceof BatchReply.WriteTooOld newer) {
            return refresh(newer.at(), reply).flatMap(moved -> read(wanted));
        }
        return Promise.ready(responses(reply));
    }

    /**
     * Moves the instant up to a value in doubt or a newer locked row, if all that has been read is
     * still so. Source: CockroachDB {@code txnSpanRefresher}.
     */
    private Promise<Snapshot> refresh(Timestamp to, BatchReply cause) {
        port.setup().clock().update(to);
        Snapshot next = new Snapshot(to, snapshot.uncertainTo().max(to));
        if (readSpans.isEmpty()) {
            snapshot = next;
            return Promise.ready(next);
        }
        Promise<Optional<Key>> checked = locks.send(
                        port.batch(refreshes(), next.readAt(), next.readAt()))
                .map(reply -> responses(reply instanceof BatchReply.RefreshFailed ? cause : reply))
                // An index or a table that is gone never changes.
                .flatMap(unchanged -> check(readBy, leasedVersions()));
        int begun = generation;
        checked.onComplete(outcome -> choosing = choosing.filter(other -> generation != begun));
        Promise<Snapshot> moved = unlessAbandoned(checked).map(changed -> {
            if (changed.isPresent()) {
                throw new SqlException(KvPort.errorOf(cause));
            }
            snapshot = next;
            return next;
        });
        choosing = Optional.of(moved);
        return moved;
    }

    /** Requests that fail if anything that was read has changed since. */
    private List<KvRequest> refreshes() {
        List<KvRequest> requests = new ArrayList<>();
        for (Span span : readSpans) {
            requests.add(new KvRequest.Refresh(span, snapshot.readAt()));
        }
        return requests;
    }

    private List<KvResponse> onFirstRead(BatchReply reply, Timestamp doubtEnd) {
        choosing = Optional.empty();
        List<KvResponse> responses = responses(reply);
        Timestamp at = ((BatchReply.Ok) reply).at();
        snapshot = new Snapshot(at, doubtEnd.max(at));
        return responses;
    }

    private List<KvResponse> responses(BatchReply reply) {
        if (reply instanceof BatchReply.Ok ok) {
            port.setup().clock().update(ok.at());
            return ok.responses();
        }
        throw new SqlException(KvPort.errorOf(reply));
    }

    /** Gets and scans return no timestamps, so this exports the key's version. */
    @Override
    public Promise<BigDecimal> writeTime(Key key) {
        checkOpen();
        Timestamp at =
                snapshot.isChosen() ? snapshot.readAt() : port.setup().clock().now();
        if (writes.covers(key)) {
            return Promise.ready(SystemTime.decimal(at));
        }
        KvRequest export = new KvRequest.Export(Span.of(key), Timestamp.ZERO, false, 1);
        return unlessAbandoned(locks.send(port.batch(List.of(export), at, at)))
                .map(reply -> ((KvResponse.Versions) responses(reply).getFirst())
                        .versions().stream().map(KeyVersion::at).findFirst().orElse(at))
                .map(SystemTime::decimal);
    }

    @Override
    public Timestamp fixReadTime() {
        if (locks.rules().isReadCommitted()) {
            throw SqlError.of(
                            SqlState.FEATURE_NOT_SUPPORTED,
                            "cluster_logical_timestamp(): unsupported in READ COMMITTED isolation")
                    .hint("Call it in a SERIALIZABLE transaction, whose timestamp is fixed.")
                    .toException();
        }
        if (choosing.isPresent()) {
            throw SqlError.restart("its timestamp was asked for while a read was moving it")
                    .toException();
        }
        snapshot = snapshotOrNow();
        if (fixed.isEmpty()) {
            Timestamp at = snapshot.readAt();
            fixed = Optional.of(hasUnmarkedReads && !options.isReadOnly() ? at.next() : at);
        }
        if (!options.isReadOnly()) {
            locks.markReads();
        }
        return fixed.orElseThrow();
    }

    private Snapshot snapshotOrNow() {
        if (snapshot.isChosen()) {
            return snapshot;
        }
        Timestamp now = port.setup().clock().now().max(readUpTo);
        return new Snapshot(now, doubtEnd().max(now));
    }

    /** A statement that runs again keeps the limit of its first try. */
    private Timestamp doubtEnd() {
        return snapshot.uncertainTo().isZero()
                ? options.uncertainTo().orElseGet(port::uncertainTo)
                : snapshot.uncertainTo();
    }

    @Override
    public void newSnapshot() {
        checkOpen();
        abandonReads();
        forgetReadsFrom(0);
        observed.clear();
        readUpTo = readUpTo.max(snapshot.readAt());
        snapshot = Snapshot.NOT_CHOSEN;
    }

    private void forgetReadsFrom(int index) {
        List<Span> forgotten = readSpans.subList(index, readSpans.size());
        for (Span span : forgotten) {
            if (writes.covers(span.start()) && span.equals(Span.of(span.start()))) {
                readBeforeWrite.put(span.start(), snapshot.readAt());
            }
        }
        forgotten.clear();
    }

    @Override
    public KvSavepoint savepoint() {
        checkOpen();
        return new Savepoint();
    }

    private final class Savepoint implements KvSavepoint {
        private final WriteBuffer.Mark mark = writes.mark();
        private final TreeMap<Key, Long> guardsThen = new TreeMap<>(guards);
        private final TreeMap<Key, Long> readByThen = new TreeMap<>(readBy);
        private final int readCount = readSpans.size();
        private final int heldCount = heldReads.size();
        private final boolean wasFixed = fixed.isPresent();

        @Override
        public void rollBack() {
            checkOpen();
            abandonReads();
            heldReads.subList(heldCount, heldReads.size()).clear();
            for (Key key : writes.rollBackTo(mark)) {
                // If it is a descriptor, the version that later statements have used is gone.
                guards.compute(key, (same, version) -> guardsThen.get(key));
                readBy.compute(key, (same, version) -> readByThen.get(key));
                if (!writes.covers(key)) {
                    readBeforeWrite.remove(key);
                }
            }
        }

        @Override
        public Promise<Boolean> retry() {
            // Without reads of its own, the statement has failed because earlier ones have changed.
            boolean isHopeless = readCount > 0 && readSpans.size() == readCount;
            if (stage != Unsent.OPEN
                    || wasFixed
                    || isHopeless
                    || options.asOf().isPresent()
                    || locks.isAborted()) {
                return Promise.ready(false);
            }
            rollBack();
            readSpans.subList(readCount, readSpans.size()).clear();
            fixed = Optional.empty();
            readUpTo = readUpTo.max(snapshot.readAt());
            if (readCount == 0) {
                snapshot = new Snapshot(Timestamp.ZERO, snapshot.uncertainTo());
                return Promise.ready(true);
            }
            Timestamp now = port.setup().clock().now().max(readUpTo);
            return refresh(now, new BatchReply.Uncertain(now))
                    .map(moved -> true)
                    .recover(
                            SqlError.class,
                            error -> error.isRetryable()
                                    ? Promise.ready(false)
                                    : Promise.failed(error));
        }

        @Override
        public void forgetReads() {
            forgetReadsFrom(readCount);
        }

        @Override
        public void release() {
            writes.release();
        }
    }

    @Override
    public boolean buffers(Key key) {
        return writes.covers(key);
    }

    @Override
    public boolean buffersValueIn(Span span) {
        return writes.hasValueIn(span);
    }

    @Override
    public void put(Key key, byte[] value) {
        checkOpen();
        partial.toWrite(key)
                .ifPresentOrElse(
                        part -> writes.put(key, value, part), () -> writes.put(key, value));
    }

    @Override
    public void insert(Key key, byte[] value) {
        checkOpen();
        writes.insert(key, value);
    }

    @Override
    public void delete(Key key) {
        checkOpen();
        writes.delete(key);
    }

    @Override
    public void guard(Key key, long version) {
        checkOpen();
        // Its own version needs no guard. Earlier statements have written by the oldest.
        if (!isWritten(key, version)) {
            guards.merge(key, version, Math::min);
        }
    }

    @Override
    public void readsBy(Key key, long version) {
        if (!writes.covers(key)) {
            readBy.putIfAbsent(key, version);
        }
    }

    @Override
    public Promise<Boolean> isCurrent(Key key, long version) {
        TreeMap<Key, Long> wanted = new TreeMap<>();
        wanted.put(key, version);
        return check(wanted, leasedVersions()).map(Optional::isEmpty);
    }

    @Override
    public Promise<Unit> awaitReads() {
        return port.commitWait(readUpTo.max(snapshot.readAt()));
    }

    private DescriptorVersions leasedVersions() {
        return port.setup().leases().held().map(Lease::versions).orElse(DescriptorVersions.NONE);
    }

    @Override
    public void setRules(TxnRules rules) {
        locks.setRules(rules);
    }

    @Override
    public void setPriority(TxnPriority priority) {
        locks.setPriority(priority);
    }

    @Override
    public void setLockTimeout(long nanos) {
        locks.setTimeout(nanos);
    }

    @Override
    public void cancelWaits() {
        locks.cancelWaits();
    }

    @Override
    public boolean isAborted() {
        return locks.isAborted();
    }

    @Override
    public Optional<KvTransaction> restart(TxnOptions next) {
        if (stage != Unsent.OPEN) {
            return Optional.empty();
        }
        return locks.handOver().map(kept -> {
            stage = Unsent.ENDED;
            return new OptimisticTransaction(port, next, kept);
        });
    }

    @Override
    public Promise<CommitResult> commit() {
        checkOpen();
        stage = Unsent.ENDED;
        Promise<CommitResult> result = commitUnderLease();
        result.onComplete(outcome -> locks.release());
        Timestamp seen = readUpTo.max(snapshot.readAt());
        return port.isAhead(seen)
                ? result.flatMap(outcome -> port.commitWait(seen).map(_ -> outcome))
                : result;
    }

    private Promise<CommitResult> commitUnderLease() {
        if (writes.insertClash().isPresent()) {
            return Promise.ready(new CommitResult.KeyExists(writes.insertClash().get()));
        }
        if (guards.isEmpty() || writes.isEmpty()) {
            return commitBy(new Lease(Timestamp.MAX, leasedVersions()), () -> {});
        }
        DescriptorLeases leases = port.setup().leases();
        Optional<Lease> held = leases.held();
        return (held.isPresent() ? Promise.ready(held) : leases.acquire(port))
                .flatMap(lease -> lease.isPresent()
                        ? commitBy(lease.get(), leases.use(lease.get(), guards))
                        : Promise.ready(new CommitResult.Conflict("liveness session expired")));
    }

    /** @param known is run unless writes may still take effect */
    private Promise<CommitResult> commitBy(Lease lease, Runnable known) {
        Promise<CommitResult> result = check(guards, lease.versions()).flatMap(failed -> {
            if (failed.isPresent()) {
                return Promise.ready(new CommitResult.GuardFailed(failed.get()));
            }
            return writes.isEmpty()
                    ? commitReads()
                    : mergeParts()
                            .flatMap(isMerged -> isMerged
                                    ? commitWrites(lease.expiration(), false)
                                    : Promise.ready(new CommitResult.Conflict(
                                            KvPort.retryError("RETRY_SERIALIZABLE"))));
        });
        port.onCommit(result);
        result.onComplete(outcome -> {
            if (!(outcome instanceof Promise.Failure<CommitResult> failure)
                    || !mayStillCommit(SqlError.from(failure.error()))) {
                known.run();
            }
        });
        return result;
    }

    private static boolean mayStillCommit(SqlError error) {
        return error.state() == SqlState.STATEMENT_COMPLETION_UNKNOWN
                && !error.equals(KvPort.errorOf(BatchReply.Ambiguous.SETTLED));
    }

    /** A table that this transaction has made is as its later statements know it. */
    private boolean isWritten(Key key, long version) {
        return writes.covers(key)
                && writes.value(key)
                        .filter(own -> DescriptorCodec.version(own) == version)
                        .isPresent();
    }

    /** The first guard that does not hold. Leased versions are compared here, others are read. */
    private Promise<Optional<Key>> check(SortedMap<Key, Long> wanted, DescriptorVersions leased) {
        List<Key> unleased = new ArrayList<>();
        for (Map.Entry<Key, Long> guard : wanted.entrySet()) {
            boolean holds = leased.of(guard.getKey()).equals(OptionalLong.of(guard.getValue()));
            if (!holds && !isWritten(guard.getKey(), guard.getValue())) {
                unleased.add(guard.getKey());
            }
        }
        return unleased.isEmpty() ? Promise.ready(Optional.empty()) : firstBroken(wanted, unleased);
    }

    private Promise<Optional<Key>> firstBroken(SortedMap<Key, Long> wanted, List<Key> keys) {
        return Async.<Key, Optional<Key>>fold(
                keys,
                Optional.empty(),
                (broken, key) -> broken.isPresent()
                        ? Promise.ready(broken)
                        : storedVersion(key)
                                .map(stored -> stored.equals(Optional.of(wanted.get(key)))
                                        ? broken
                                        : Optional.of(key)));
    }

    private Promise<Optional<Long>> storedVersion(Key key) {
        return port.send(List.of(new KvRequest.Get(key)))
                .then(reply -> {
                    if (reply instanceof BatchReply.Ok ok && atomicGuards.contains(key)) {
                        heldReads.add(new KvRequest.Refresh(Span.of(key), ok.at()));
                    }
                })
                .map(reply -> ((KvResponse.Value) KvPort.responses(reply).get(0))
                        .value()
                        .map(DescriptorCodec::version));
    }

    /**
     * Reads of one instant are serializable as of that instant. A client that has held locks across
     * statements also learns whether it was aborted.
     */
    private Promise<CommitResult> commitReads() {
        return (options.isImplicit() ? Promise.ready(false) : locks.wasPushed())
                .map(isAborted -> isAborted
                        ? onCommitted(BatchReply.TxnAborted.RECORD_FOUND)
                        : new CommitResult.Committed(Timestamp.ZERO));
    }

    /**
     * Reads the rows of which it has locked parts, in the present if another part has changed.
     *
     * @return false if one of its own parts has changed
     */
    private Promise<Boolean> mergeParts() {
        List<Key> keys = partial.keys();
        if (keys.isEmpty()) {
            return Promise.ready(true);
        }
        Function<Timestamp, Promise<BatchReply>> read =
                at -> locks.read(gets(keys), locks.lockingMerges(), at, at);
        return read.apply(snapshot.readAt())
                .flatMap(reply -> reply instanceof BatchReply.WriteTooOld
                        ? read.apply(Timestamp.ZERO)
                        : Promise.ready(reply))
                .map(reply -> {
                    List<KvResponse> rows = responses(reply);
                    Timestamp at = ((BatchReply.Ok) reply).at();
                    Map<Key, Optional<byte[]>> stored = new TreeMap<>();
                    for (int i = 0; i < keys.size(); i++) {
                        stored.put(keys.get(i), valueOf(rows.get(i)));
                        heldReads.add(new KvRequest.Refresh(Span.of(keys.get(i)), at));
                    }
                    pushedTo = pushedTo.max(at);
                    locks.addWritten(keys);
                    return partial.merge(stored, writes);
                });
    }

    private Promise<CommitResult> commitWrites(Timestamp deadline, boolean mustLock) {
        Optional<SqlError> refusal = LockBudget.refusal(
                writes.keys(), writes.keyBytes(), port.setup().settings().get());
        if (refusal.isPresent()) {
            return Promise.ready(new CommitResult.Refused(refusal.get()));
        }
        if (stage == Unsent.GIVEN_UP) {
            return Promise.ready(new CommitResult.Conflict("the commit was given up"));
        }
        if (fixed.filter(pushedTo::isAfter).isPresent()) {
            return Promise.ready(
                    new CommitResult.Conflict(KvPort.retryError("RETRY_SERIALIZABLE")));
        }
        List<KvRequest> requests = refreshes();
        readBeforeWrite.forEach((key, at) -> requests.add(new KvRequest.Refresh(Span.of(key), at)));
        if (!heldReads.isEmpty()) {
            Set<KvRequest> missing = new LinkedHashSet<>(heldReads);
            requests.forEach(missing::remove);
            requests.addAll(missing);
        }
        requests.addAll(locks.refreshes(requests));
        requests.addAll(writes.requests());
        TxnId batch = port.setup().ids().nextTxn();
        stage = new Sent(batch);
        BatchRequest commit = new BatchRequest(
                        port.tenant(), batch, Timestamp.ZERO, Timestamp.ZERO, requests)
                .withDeadline(deadline);
        BatchRequest sent = locks.handTo(commit, mustLock, commitTime(), fixed.isPresent());
        // Without an identity it cannot hold one contended row while it waits for the next.
        return port.send(sent)
                .flatMap(reply -> sent.meta().isEmpty()
                                && reply instanceof BatchReply.LockNotAvailable locked
                                && !locked.isTimeout()
                        ? commitWrites(deadline, true)
                        : Promise.ready(onCommitted(reply)));
    }

    /**
     * The time of its reads or of its last push, or zero for the present. What was written without
     * a lock, such as a descriptor, takes effect in the present; a statement of its own never locks
     * its writes.
     */
    private Timestamp commitTime() {
        return fixed.orElseGet(() -> locks.rules().keepsTimestamp()
                        && (options.isImplicit() || writes.allMatch(locks::coversWrite))
                        && snapshot.isChosen()
                ? snapshot.readAt().max(pushedTo)
                : Timestamp.ZERO);
    }

    private CommitResult onCommitted(BatchReply reply) {
        if (reply instanceof BatchReply.Ok ok) {
            port.setup().clock().update(ok.at());
            port.committed(ok.at(), writes);
            return new CommitResult.Committed(ok.at());
        }
        return switch (reply) {
            case BatchReply.RefreshFailed stale
            when locks.rules().isReadCommitted() && locks.isReplicated(stale.key()) ->
                new CommitResult.Conflict(KvPort.abortedError(BatchReply.TxnAborted.RECORD_FOUND));
            case BatchReply.RefreshFailed _ ->
                new CommitResult.Conflict(KvPort.retryError("RETRY_SERIALIZABLE"));
            case BatchReply.DeadlineExceeded _ ->
                new CommitResult.Conflict(KvPort.retryError("RETRY_COMMIT_DEADLINE_EXCEEDED"));
            case BatchReply.ConditionFailed(Key key, var _, var _) ->
                new CommitResult.KeyExists(key);
            case BatchReply.TxnAborted aborted ->
                new CommitResult.Conflict(KvPort.abortedError(aborted));
            // The compiler makes errorOf handle a new kind.
            default -> throw new SqlException(KvPort.errorOf(reply));
        };
    }

    @Override
    public void giveUp() {
        if (stage instanceof Sent sent) {
            port.stopRepeating(sent.batch());
        }
        stage = Unsent.GIVEN_UP;
    }

    @Override
    public void rollback() {
        stage = Unsent.ENDED;
        locks.release();
    }

    /**
     * Nobody else sees buffered writes; and an instant that a leaseholder is about to choose cannot
     * be told.
     */
    @Override
    public Optional<LeafState> leaf() {
        checkOpen();
        if (!writes.isEmpty() || choosing.isPresent() || !mayReadElsewhere()) {
            return Optional.empty();
        }
        Snapshot reads = snapshotOrNow();
        port.observeLeaves(observed::add);
        boolean observesClocks = !options.isImplicit() && options.asOf().isEmpty();
        return Optional.of(new LeafState(reads.readAt(), reads.uncertainTo(), observesClocks));
    }

    /** The reads of other nodes leave no mark, and would push a fixed commit time. */
    private boolean mayReadElsewhere() {
        return options.asOf().isPresent()
                || (locks.readsLikeAnybody() && (fixed.isEmpty() || options.isReadOnly()));
    }

    @Override
    public void adopt(LeafState leaf, List<Span> spans) {
        checkOpen();
        Invariant.check(
                choosing.isEmpty()
                        && (!snapshot.isChosen() || snapshot.readAt().equals(leaf.readAt())),
                () -> "reads at " + leaf.readAt() + " for a transaction at " + snapshot.readAt());
        snapshot = new Snapshot(leaf.readAt(), leaf.uncertainTo());
        readSpans.addAll(spans);
        hasUnmarkedReads = true;
    }

    private void checkOpen() {
        Invariant.check(
                stage == Unsent.OPEN,
                () -> "a call on an ended transaction, attempt " + options.attempt());
    }
}
