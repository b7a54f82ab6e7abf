package io.biplane.sqlserver.transaction;

import akka.actor.typed.ActorRef;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.id.TenantId;
import io.biplane.base.invariant.Invariant;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.host.Cores;
import io.biplane.kernel.host.HostServices;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.api.Locking;
import io.biplane.kv.api.ObservedTimestamp;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.api.TxnView;
import io.biplane.kv.clock.HybridClock;
import io.biplane.kv.identity.ProcessIds;
import io.biplane.kv.keys.KeyPrinter;
import io.biplane.kv.route.FollowerReads;
import io.biplane.kv.route.KvClient;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.settings.registry.SettingsSnapshot;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvConnection;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.LeafState;
import io.biplane.sql.exec.LeafTransaction;
import io.biplane.sql.exec.LockInfo;
import io.biplane.sql.exec.StalenessBound;
import io.biplane.sql.exec.TxnOptions;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * One actor's hand on the key-value layer: sends batches to its tenant's {@link KvClient} and
 * completes promises as the answers come. The actor passes every {@link BatchAnswer} it gets to
 * {@link #onAnswer}.
 */
public final class KvPort implements KvConnection {
    /** How the message begins when a range has refused a batch because it is unavailable. */
    public static final String UNAVAILABLE = "replica unavailable: ";

    private static final Setting<Duration> EXPORT_PATIENCE =
            Setting.duration("bulkio.backup.read_with_priority_after", SettingScope.APPLICATION);

    private static final String GC_THRESHOLD = " must be after replica GC threshold ";

    private final Setup setup;
    private final ActorRef<BatchAnswer> answers;
    private final TreeMap<Long, Promise<BatchReply>> pending = new TreeMap<>();
    /** By request, like {@link #pending}. */
    private final TreeMap<Long, Consumer<ObservedTimestamp>> observers = new TreeMap<>();

    private long lastRequestId;
    private int openCommits;
    private boolean isBackground;
    /** Told the id of each batch as it is sent. */
    private Consumer<TxnId> onSend = batch -> {};

    private Optional<BiConsumer<Timestamp, SortedMap<Key, Boolean>>> onCommitted = Optional.empty();
    private Consumer<ObservedTimestamp> leafObserver = _ -> {};

    /**
     * What all ports of a tenant server share.
     *
     * @param tenant on whose behalf
     * @param epoch the fencing token of its writes
     * @param client the tenant server's way to the ranges
     * @param clock the node's
     * @param maxOffsetNanos greatest difference of two nodes' clocks
     * @param ids names transactions
     * @param leases by which transactions write to tables
     * @param settings those that count now
     * @param catalog shortens the scans of the descriptors
     */
    public record Setup(
            TenantId tenant,
            long epoch,
            ActorRef<KvClient.Command> client,
            HybridClock clock,
            long maxOffsetNanos,
            ProcessIds ids,
            DescriptorLeases leases,
            Supplier<SettingsSnapshot> settings,
            CatalogRows catalog) {
        public Setup with(DescriptorLeases own) {
            return new Setup(
                    tenant, epoch, client, clock, maxOffsetNanos, ids, own, settings, catalog);
        }

        /** Counts the running actor's CPU time as the tenant's. */
        public void runActorAs(HostServices services, Cores.Lane lane) {
            services.cores().runActorAs(services.cores().account(tenant.value()), lane);
        }
    }

    /** @param answers reference to the owning actor that brings answers to {@link #onAnswer} */
    public KvPort(Setup setup, ActorRef<BatchAnswer> answers) {
        this.setup = setup;
        this.answers = answers;
    }

    /** Has the id of each batch told from now on, as it is sent. */
    public void onSend(Consumer<TxnId> listener) {
        onSend = listener;
    }

    /**
     * Sets the listener that gets each commit's time, and its keys with whether it deleted them.
     */
    public void onCommitted(BiConsumer<Timestamp, SortedMap<Key, Boolean>> listener) {
        onCommitted = Optional.of(listener);
    }

    /** Sets whether the batches sent from now on have low priority in admission control. */
    public void setBackground(boolean mayWait) {
        isBackground = mayWait;
    }

    void committed(Timestamp at, WriteBuffer writes) {
        onCommitted.ifPresent(listener -> listener.accept(at, writes.deletesByKey()));
    }

    @Override
    public KvTransaction begin(TxnOptions options) {
        return new OptimisticTransaction(this, options);
    }

    @Override
    public KvTransaction beginWithin(StalenessBound bound) {
        Locking wait = new Locking(
                Locking.Strength.NONE,
                bound.isNearestOnly() ? Locking.Wait.NOWAIT : Locking.Wait.BLOCK,
                0);
        return new LeafReads(
                this,
                new LeafState(bound.oldest(), Timestamp.ZERO),
                batch -> batch.withDeadline(bound.newest()).withLocking(wait));
    }

    @Override
    public Timestamp uncertainTo() {
        return setup.clock().peek().plusNanos(setup.maxOffsetNanos());
    }

    /** The greatest difference of two nodes' clocks. */
    public long maxOffsetNanos() {
        return setup.maxOffsetNanos();
    }

    /** Reads by the state of a transaction that lives elsewhere, or will adopt them. */
    public LeafTransaction leaf(LeafState state) {
        return new LeafReads(this, state, UnaryOperator.identity());
    }

    /** Asks who serves spans; the answer goes to {@code replyTo}. */
    public void locate(List<Span> spans, long requestId, ActorRef<KvClient.Located> replyTo) {
        setup.client().tell(new KvClient.Locate(spans, requestId, replyTo));
    }

    /** On whose behalf. */
    public TenantId tenant() {
        return setup.tenant();
    }

    /** The physical part of the node's hybrid clock, in nanoseconds; it never falls. */
    public long nowNanos() {
        return setup.clock().peek().wallNanos();
    }

    Setup setup() {
        return setup;
    }

    /** Reads or writes at a time the leaseholder chooses; right for one range only. */
    public Promise<BatchReply> send(List<KvRequest> requests) {
        return send(requests, Timestamp.ZERO, Timestamp.ZERO);
    }

    /** Reads at {@code readAt}, with values up to {@code uncertainTo} in doubt. */
    public Promise<BatchReply> send(
            List<KvRequest> requests, Timestamp readAt, Timestamp uncertainTo) {
        return send(batch(requests, readAt, uncertainTo));
    }

    /**
     * Exports at a time. The request waits for uncommitted writes below it, and after
     * {@link #EXPORT_PATIENCE} pushes them instead. Source: CockroachDB "BACKUP", performance.
     */
    public Promise<BatchReply> export(KvRequest.Export export, Timestamp at) {
        long patienceNanos =
                Math.max(1, EXPORT_PATIENCE.in(setup.settings().get()).toNanos());
        return send(batch(List.of(export), at, at)
                        .withLocking(new Locking(
                                Locking.Strength.NONE, Locking.Wait.BLOCK, patienceNanos)))
                .flatMap(reply -> reply instanceof BatchReply.LockNotAvailable
                        ? send(batch(List.of(export), at, at)
                                .withView(TxnView.reading(Optional.empty(), TxnView.NEVER_WAITS)))
                        : Promise.ready(reply));
    }

    BatchRequest batch(List<KvRequest> requests, Timestamp readAt, Timestamp uncertainTo) {
        return new BatchRequest(
                setup.tenant(), setup.ids().nextTxn(), readAt, uncertainTo, requests);
    }

    @Override
    public String print(Key key) {
        return KeyPrinter.print(key);
    }

    @Override
    public Promise<List<LockInfo>> locks() {
        return LockListing.of(this);
    }

    /** Sends a request of the system cluster with the fencing token of another virtual cluster. */
    public Promise<BatchReply> sendWithEpoch(KvRequest request, long epoch) {
        return send(new BatchRequest(
                        setup.tenant(),
                        setup.ids().nextTxn(),
                        Timestamp.ZERO,
                        Timestamp.ZERO,
                        List.of(request))
                .withEpoch(epoch));
    }

    /** Ends a transaction that has locks and sends no commit. */
    void rollback(TxnId txn) {
        setup.client().tell(new KvClient.Rollback(txn));
    }

    /** Whether a time lies ahead of the node's clock, which does not follow it. */
    boolean isAhead(Timestamp at) {
        return at.isSynthetic() && at.isAfter(setup.clock().peek());
    }

    /** Completes once the node's clock has passed a time. */
    Promise<Unit> commitWait(Timestamp at) {
        if (!isAhead(at)) {
            return Promise.done();
        }
        long id = ++lastRequestId;
        Promise<BatchReply> promise = Promise.pending();
        pending.put(id, promise);
        TxnId wait = setup.ids().nextTxn();
        onSend.accept(wait);
        setup.client().tell(new KvClient.CommitWait(at, wait, id, answers));
        return promise.unit();
    }

    /** A batch is not sent again. It is answered all the same. */
    void stopRepeating(TxnId batch) {
        setup.client().tell(new KvClient.StopRepeating(batch));
    }

    /** A commit has begun for which schema changes wait, be it only to check its tables yet. */
    void onCommit(Promise<?> outcome) {
        openCommits++;
        outcome.onComplete(known -> openCommits--);
    }

    Promise<BatchReply> send(BatchRequest batch) {
        return setup.catalog().send(batch, this::tell);
    }

    private Promise<BatchReply> tell(BatchRequest batch) {
        long id = ++lastRequestId;
        Promise<BatchReply> promise = Promise.pending();
        pending.put(id, promise);
        onSend.accept(batch.txn());
        BatchRequest sent = setup.epoch() == 0 ? batch : batch.withEpoch(setup.epoch());
        setup.client().tell(new KvClient.Send(sent.withBackground(isBackground), id, answers));
        return promise;
    }

    /** Reports the clocks of the leaseholders that serve the read that was sent last. */
    void observeLast(Consumer<ObservedTimestamp> observer) {
        observers.put(lastRequestId, observer);
    }

    /** Sets who gets the clock readings of the leaves and flows that begin from now on. */
    public void observeLeaves(Consumer<ObservedTimestamp> observer) {
        leafObserver = observer;
    }

    public Consumer<ObservedTimestamp> leafObserver() {
        return leafObserver;
    }

    /** Completes what waits for the answer. */
    public void onAnswer(BatchAnswer answer) {
        Promise<BatchReply> promise = pending.remove(answer.requestId());
        Invariant.check(
                promise != null, () -> "answer to request " + answer.requestId() + " twice");
        Consumer<ObservedTimestamp> observer = observers.remove(answer.requestId());
        if (observer != null) {
            answer.observed().forEach(observer);
        }
        promise.complete(answer.reply());
    }

    /** Whether the commit of a transaction has no outcome yet. */
    public boolean isCommitting() {
        return openCommits > 0;
    }

    /** Requests without an answer yet. */
    public int outstanding() {
        return pending.size();
    }

    /** What a reply other than {@link BatchReply.Ok} means to a SQL client. */
    public static SqlError errorOf(BatchReply reply) {
        return switch (reply) {
            case BatchReply.RefreshFailed _ -> SqlError.restart(retryError("RETRY_SERIALIZABLE"));
            case BatchReply.Uncertain(Timestamp at, var _) ->
                SqlError.restart(
                        "ReadWithinUncertaintyIntervalError: read encountered previous write with"
                                + " future timestamp " + at + " within uncertainty interval");
            case BatchReply.Unauthorized(String message) ->
                SqlError.of(
                        message.startsWith("operation not allowed")
                                ? SqlState.CONNECTION_EXCEPTION
                                : SqlState.INSUFFICIENT_PRIVILEGE,
                        message);
            case BatchReply.Unavailable(String reason) ->
                SqlError.of(SqlState.UNCATEGORIZED, UNAVAILABLE + reason);
            case BatchReply.BeforeGcThreshold(Timestamp readAt, Timestamp threshold) ->
                SqlError.of(
                        SqlState.UNCATEGORIZED,
                        "batch timestamp " + readAt + GC_THRESHOLD + threshold);
            case BatchReply.ClockUntrusted(String message) ->
                SqlError.of(SqlState.UNCATEGORIZED, message);
            case BatchReply.Ambiguous(String reason) ->
                SqlError.of(
                        SqlState.STATEMENT_COMPLETION_UNKNOWN, "result is ambiguous: " + reason);
            case BatchReply.WriteTooOld(Key key, Timestamp at) ->
                SqlError.restart("WriteTooOldError: write for key " + KeyPrinter.print(key)
                        + " too old; must write at or above " + at);
            case BatchReply.LockNotAvailable(Key key, boolean isTimeout) ->
                SqlError.of(
                        SqlState.LOCK_NOT_AVAILABLE,
                        (isTimeout
                                        ? "canceling statement due to lock timeout"
                                        : "could not obtain lock")
                                + " on row " + KeyPrinter.print(key));
            case BatchReply.TxnAborted aborted -> SqlError.restart(abortedError(aborted));
            case BatchReply.Rejected(String message) ->
                SqlError.of(
                        message.startsWith(FollowerReads.UNSATISFIED_BOUND)
                                ? SqlState.UNSATISFIABLE_BOUNDED_STALENESS
                                : SqlState.UNCATEGORIZED,
                        message);
            case BatchReply.ConditionFailed(Key key, var _, var _) ->
                SqlError.restart("condition failed at " + key);
            case BatchReply.Ok _,
                    BatchReply.NotLeaseHolder _,
                    BatchReply.RangeKeyMismatch _,
                    BatchReply.Waiting _,
                    BatchReply.DeadlineExceeded _ ->
                throw new InvariantViolation("unexpected reply " + reply);
        };
    }

    /** The responses of a batch that succeeded. Throws the {@link #errorOf} any other reply. */
    public static List<KvResponse> responses(BatchReply reply) {
        if (reply instanceof BatchReply.Ok ok) {
            return ok.responses();
        }
        throw errorOf(reply).toException();
    }

    /**
     * Whether an error says that a range did not serve. It has no code of its own. Source:
     * CockroachDB {@code pgerror.ComputeDefaultCode}.
     */
    public static boolean isUnavailable(SqlError error) {
        return error.state() == SqlState.UNCATEGORIZED && error.message().startsWith(UNAVAILABLE);
    }

    /** Whether an error says that a transaction has taken longer than old versions are kept. */
    public static boolean isBeforeGcThreshold(SqlError error) {
        return error.state() == SqlState.UNCATEGORIZED && error.message().contains(GC_THRESHOLD);
    }

    /** Source of these texts: CockroachDB "Transaction Retry Error Reference". */
    static String retryError(String reason) {
        return "TransactionRetryError: retry txn (" + reason + ")";
    }

    static String abortedError(BatchReply.TxnAborted aborted) {
        return "TransactionAbortedError(" + aborted.reason() + ")";
    }
}
