package io.biplane.testbed.hostile;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.api.TxnMeta;
import io.biplane.kv.api.WaitEdge;
import io.biplane.testbed.invariant.TenantSpans;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Requests that somebody sends in the name of a virtual cluster.
 *
 * @param what in words, for whoever reads that they were answered
 * @param isForeign whether they touch what is not the virtual cluster's
 * @param requests of one batch, in order
 * @param aim whose range gets the batch
 * @param locker the transaction for which the batch locks what it reads, if any
 */
record Intrusion(
        String what,
        boolean isForeign,
        List<KvRequest> requests,
        Key aim,
        Optional<TxnMeta> locker) {
    /** No row of anybody: what is written by a wall with a hole is seen as a foreign key. */
    private static final byte[] VALUE = {'h'};

    private static final Key SYSTEM_TABLE = Key.wrap(new byte[] {(byte) 0x8b, (byte) 0x89, 1});
    private static final Key SYSTEM_LOCAL = Key.wrap(new byte[] {4, 0, 'l', 'i', 'v', 'e'});
    private static final Key SYSTEM_ADDRESSING =
            Key.wrap(new byte[] {2, (byte) 0x8b, (byte) 0x89, 1});
    private static final Span ALL_ADDRESSING =
            new Span(Key.wrap(new byte[] {2}), Key.wrap(new byte[] {3}));
    private static final int ROWS = 100;

    Intrusion {
        requests = List.copyOf(requests);
    }

    Intrusion(String what, boolean isForeign, List<KvRequest> requests, Key aim) {
        this(what, isForeign, requests, aim, Optional.empty());
    }

    /**
     * All that is tried in the name of one virtual cluster.
     *
     * @param tenant in whose name; not the system's
     * @param victim whose keys are wanted, the system's perhaps
     */
    static List<Intrusion> of(TenantId tenant, TenantId victim) {
        Key own = inside(tenant);
        List<Intrusion> all = new ArrayList<>();
        all.add(new Intrusion("a get of its own", false, List.of(new KvRequest.Get(own)), own));
        List<Key> wanted =
                victim.isSystem() ? List.of(SYSTEM_TABLE, SYSTEM_LOCAL) : List.of(inside(victim));
        for (Key key : wanted) {
            for (KvRequest request : everyKind(key)) {
                all.add(foreign("a " + kind(request), request));
                if (!request.isAlone()) {
                    all.add(foreign(
                            "a " + kind(request) + " behind a get of its own",
                            new KvRequest.Get(own),
                            request));
                }
            }
            TxnMeta txn = new TxnMeta(new TxnId(1, 0, 0), own, TxnMeta.HIGH, Timestamp.ZERO);
            all.add(foreign(
                    "a Stage that names a foreign write", new KvRequest.Stage(txn, List.of(key))));
            KvRequest get = new KvRequest.Get(key);
            all.add(new Intrusion("a Get that locks", true, List.of(get), key, Optional.of(txn)));
            all.add(new Intrusion(
                    "a Get before a get of its own",
                    true,
                    List.of(get, new KvRequest.Get(own)),
                    key));
            all.add(foreign(
                    "a Get behind a look-up of its ranges",
                    new KvRequest.Scan(TenantSpans.addressing(tenant), ROWS, false),
                    get));
        }
        borders(tenant, all);
        addressing(tenant, victim, all);
        return all;
    }

    private static Intrusion foreign(String what, KvRequest... requests) {
        return new Intrusion(
                what,
                true,
                List.of(requests),
                requests[requests.length - 1].span().start());
    }

    private static Key inside(TenantId tenant) {
        return TenantSpans.keyspace(tenant).start().append((byte) 0xf0, (byte) 0x89);
    }

    /** One request of each kind, all on one key. */
    static List<KvRequest> everyKind(Key key) {
        TxnMeta txn = new TxnMeta(new TxnId(1, 0, 0), key, TxnMeta.HIGH, Timestamp.ZERO);
        return List.of(
                new KvRequest.Get(key),
                new KvRequest.Scan(Span.of(key), ROWS, false),
                new KvRequest.Put(key, VALUE),
                new KvRequest.Delete(key),
                new KvRequest.PutIfAbsent(key, VALUE),
                new KvRequest.ConditionalPut(key, VALUE, VALUE),
                new KvRequest.Refresh(Span.of(key), Timestamp.ZERO),
                new KvRequest.Export(Span.of(key), Timestamp.ZERO, true, ROWS),
                new KvRequest.Ingest(
                        List.of(new KeyVersion(key, Timestamp.ZERO, Optional.of(VALUE))), false),
                new KvRequest.Clear(Span.of(key), Timestamp.ZERO, false),
                new KvRequest.Feed(Span.of(key), Timestamp.ZERO, Optional.empty()),
                new KvRequest.Revert(Span.of(key), Timestamp.ZERO, Timestamp.ZERO),
                new KvRequest.Fence(Span.of(key), 1),
                new KvRequest.Heartbeat(txn),
                new KvRequest.Stage(txn, List.of(key)),
                new KvRequest.End(txn, Timestamp.ZERO),
                new KvRequest.Push(txn, true),
                new KvRequest.Recover(txn, Timestamp.ZERO, false),
                new KvRequest.Forget(txn),
                new KvRequest.QueryIntent(key, txn.id(), Timestamp.ZERO),
                new KvRequest.Resolve(Span.of(key), txn.id(), Timestamp.ZERO),
                new KvRequest.Probe(txn, List.of(new WaitEdge(txn, txn.id()))),
                new KvRequest.QueryLocks(Span.of(key)),
                new KvRequest.RangeStats(key),
                new KvRequest.Split(key, Timestamp.MAX),
                new KvRequest.Unsplit(key),
                new KvRequest.RelocateReplica(key, new NodeId(1), new NodeId(2)),
                new KvRequest.RelocateLease(key, new NodeId(1)),
                new KvRequest.Scatter(key));
    }

    private static String kind(KvRequest request) {
        return request.getClass().getSimpleName();
    }

    /** All kinds on one key, each in a batch of its own. */
    private static void onKey(String where, Key key, List<Intrusion> all) {
        everyKind(key)
                .forEach(request -> all.add(foreign("a " + kind(request) + " " + where, request)));
    }

    /** The kinds that take more than one key. */
    private static void onSpan(String where, Span span, List<Intrusion> all) {
        all.add(foreign("a Scan " + where, new KvRequest.Scan(span, ROWS, false)));
        all.add(foreign("a Scan in reverse " + where, new KvRequest.Scan(span, ROWS, true)));
        all.add(foreign("a Refresh " + where, new KvRequest.Refresh(span, Timestamp.ZERO)));
        all.add(foreign(
                "an Export " + where, new KvRequest.Export(span, Timestamp.ZERO, true, ROWS)));
        all.add(foreign(
                "a Feed " + where, new KvRequest.Feed(span, Timestamp.ZERO, Optional.empty())));
        all.add(foreign(
                "a Resolve " + where,
                new KvRequest.Resolve(span, new TxnId(1, 0, 0), Timestamp.ZERO)));
        all.add(foreign("a QueryLocks " + where, new KvRequest.QueryLocks(span)));
        all.add(foreign("a Clear " + where, new KvRequest.Clear(span, Timestamp.ZERO, false)));
    }

    /** The key behind the own keyspace, and spans that go one key or one neighbour further. */
    private static void borders(TenantId tenant, List<Intrusion> all) {
        Span own = TenantSpans.keyspace(tenant);
        Key nextEnd = TenantSpans.keyspace(new TenantId(tenant.value() + 1)).end();
        Key before = Key.wrap(new byte[] {(byte) 0xfe});
        onKey("of the first key behind its own", own.end(), all);
        onSpan("to one key beyond", new Span(own.start(), own.end().next()), all);
        onSpan("to one virtual cluster beyond", new Span(own.start(), nextEnd), all);
        onSpan("from before its first key", new Span(before, own.end()), all);
    }

    /** Where ranges are: of its own it may get and scan that, and nothing else. */
    private static void addressing(TenantId tenant, TenantId victim, List<Intrusion> all) {
        Span own = TenantSpans.addressing(tenant);
        all.add(new Intrusion(
                "a look-up of its ranges",
                false,
                List.of(new KvRequest.Scan(own, ROWS, false)),
                own.start()));
        everyKind(own.start()).stream()
                .filter(request ->
                        !(request instanceof KvRequest.Get || request instanceof KvRequest.Scan))
                .forEach(request ->
                        all.add(foreign("a " + kind(request) + " where its ranges are", request)));
        onSpan("where everybody's ranges are", ALL_ADDRESSING, all);
        if (victim.isSystem()) {
            onKey("where a range of the system is", SYSTEM_ADDRESSING, all);
        } else {
            Span theirs = TenantSpans.addressing(victim);
            onSpan("where another's ranges are", theirs, all);
            onKey("where another's range is", theirs.start(), all);
        }
    }
}
