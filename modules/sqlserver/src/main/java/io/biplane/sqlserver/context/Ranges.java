package io.biplane.sqlserver.context;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.async.Workers;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.address.AddressBook;
import io.biplane.kv.address.ScatterOrders;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.codec.RangeCodec;
import io.biplane.kv.keys.KeyPrinter;
import io.biplane.kv.keys.MetaKeys;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sql.admin.RangePort;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sqlserver.transaction.KvPort;

import org.jspecify.annotations.NullMarked;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Lists ranges and sends admin requests, over one actor's connection to the KV layer. */
@NullMarked
public final class Ranges implements RangePort {
    /** Addressing records per scan. Our choice. */
    private static final int PAGE_RECORDS = 1_000;

    /** Ranges that get an admin request at the same time. Our choice. */
    public static final int CONCURRENCY = 64;

    private static final Duration SPREAD_ENFORCED = Duration.ofHours(1);

    private final TenantId tenant;
    private final Function<List<KvRequest>, Promise<BatchReply>> kv;
    private final AddressBook nodes;

    /** @param kv sends a batch on behalf of {@code tenant} */
    public Ranges(
            TenantId tenant, Function<List<KvRequest>, Promise<BatchReply>> kv, AddressBook nodes) {
        this.tenant = tenant;
        this.kv = kv;
        this.nodes = nodes;
    }

    /** Sends one request. A reply other than {@link BatchReply.Ok} fails with its SQL error. */
    public Promise<KvResponse> send(KvRequest request) {
        return kv.apply(List.of(request)).map(reply -> KvPort.responses(reply).get(0));
    }

    /** The descriptors of the ranges that overlap {@code span}, in key order and without gaps. */
    public Promise<List<RangeDescriptor>> descriptors(Span span) {
        List<RangeDescriptor> found = new ArrayList<>();
        return Async.pages(
                        span.start(),
                        start -> addDescriptors(start, span.end(), found)
                                .map(next -> Optional.of(next).filter(span::contains)))
                .map(_ -> found);
    }

    /** Adds at least one descriptor, and returns the end of the last. */
    private Promise<Key> addDescriptors(Key start, Key end, List<RangeDescriptor> found) {
        return send(new KvRequest.Scan(MetaKeys.lookup(tenant, start), PAGE_RECORDS, false))
                .flatMap(response -> {
                    Key next = start;
                    for (KvResponse.Row row : ((KvResponse.Rows) response).rows()) {
                        RangeDescriptor range =
                                RangeCodec.descriptor(row.value(), nodes.newestFormat());
                        boolean isNext = found.isEmpty()
                                ? range.span().contains(next)
                                : range.span().start().equals(next);
                        if (!isNext || next.compareTo(end) >= 0) {
                            break;
                        }
                        found.add(range);
                        next = range.span().end();
                    }
                    if (!next.equals(start)) {
                        return Promise.ready(next);
                    }
                    // The addressing records lag a split; the leaseholder has the descriptor.
                    return info(start).map(info -> {
                        found.add(info.descriptor());
                        return info.descriptor().span().end();
                    });
                });
    }

    /** The ranges that overlap {@code span} as their leaseholders have them, in key order. */
    public Promise<List<KvResponse.RangeInfo>> infos(Span span) {
        TreeMap<Key, KvResponse.RangeInfo> found = new TreeMap<>();
        return descriptors(span)
                .flatMap(ranges -> Workers.forEach(
                        ranges,
                        CONCURRENCY,
                        // A range may have split since.
                        range -> Async.pages(
                                span.intersection(range.span()).start(),
                                key -> info(key).map(info -> {
                                    found.put(key, info);
                                    return Optional.of(info.descriptor().span().end())
                                            .filter(span.intersection(range.span())::contains);
                                }))))
                .map(_ -> List.copyOf(found.values()));
    }

    /**
     * Splits at keys and scatters the new ranges, before a job fills them. A refusal only costs
     * throughput, and is ignored.
     */
    public Promise<Unit> spread(List<Key> keys, Timestamp now) {
        Timestamp until = now.plusNanos(SPREAD_ENFORCED.toNanos());
        return Async.each(
                        keys, key -> split(key, until).recover(SqlError.class, _ -> Promise.done()))
                .andThen(() -> scatterEvenly(keys));
    }

    /** Gives each node an even share of the ranges of these keys. A refusal is ignored. */
    public Promise<Unit> scatterEvenly(List<Key> keys) {
        ScatterOrders orders = new ScatterOrders(nodes.members(), nodes::locality);
        return Workers.forEach(
                keys,
                CONCURRENCY,
                key -> send(new KvRequest.Scatter(key, orders.next()))
                        .unit()
                        .recover(SqlError.class, _ -> Promise.done()));
    }

    private Promise<KvResponse.RangeInfo> info(Key key) {
        return send(new KvRequest.RangeStats(key)).map(KvResponse.RangeInfo.class::cast);
    }

    @Override
    public Promise<List<Range>> list(Span span) {
        return descriptors(span).map(ranges -> ranges.stream().map(this::range).toList());
    }

    private Range range(RangeDescriptor range) {
        List<Replica> replicas = range.replicas().stream()
                .map(replica -> new Replica(
                        replica.node().value(),
                        nodes.locality(replica.node()).toString(),
                        replica.isVoter(),
                        replica.isNonVoter()))
                .sorted(Comparator.comparingLong(Replica::node))
                .toList();
        return new Range(range.id().value(), range.span(), replicas, range.splitEnforcedUntil());
    }

    @Override
    public Promise<Details> details(Key key) {
        return info(key)
                .map(info -> new Details(
                        info.leaseholder().value(),
                        nodes.locality(info.leaseholder()).toString(),
                        info.keyCount(),
                        info.liveCount(),
                        info.versionCount(),
                        info.liveBytes(),
                        info.totalBytes()));
    }

    @Override
    public Promise<Unit> split(Key key, Timestamp enforcedUntil) {
        return send(new KvRequest.Split(key, enforcedUntil)).unit();
    }

    @Override
    public Promise<Unit> unsplit(Key key) {
        return send(new KvRequest.Unsplit(key)).unit();
    }

    @Override
    public Promise<Unit> scatter(Key key) {
        return send(new KvRequest.Scatter(key)).unit();
    }

    @Override
    public Promise<Key> relocate(long rangeId, Optional<Integer> from, int to) {
        Optional<NodeId> source = from.map(this::nodeOfStore);
        NodeId target = nodeOfStore(to);
        if (source.equals(Optional.of(target))) {
            throw new SqlException(
                    SqlState.UNCATEGORIZED, "cannot relocate from store " + to + " to itself");
        }
        return descriptors(TenantKeys.span(tenant)).flatMap(ranges -> {
            Key start = ranges.stream()
                    .filter(range -> range.id().value() == rangeId)
                    .findFirst()
                    .orElseThrow(() -> SqlError.of(
                                    SqlState.UNCATEGORIZED,
                                    "descriptor for range " + rangeId + " is not found")
                            .hint("SHOW RANGES lists the ids.")
                            .toException())
                    .span()
                    .start();
            KvRequest request = source.isPresent()
                    ? new KvRequest.RelocateReplica(start, source.get(), target)
                    : new KvRequest.RelocateLease(start, target);
            return send(request).map(done -> start);
        });
    }

    /** A node has one store, with the node's id. */
    private NodeId nodeOfStore(int store) {
        List<NodeId> members = nodes.members();
        return members.stream()
                .filter(node -> node.value() == store)
                .findFirst()
                .orElseThrow(() -> SqlError.of(
                                SqlState.UNCATEGORIZED,
                                "error looking up store " + store
                                        + ": the cluster has no such store")
                        .hint("The stores are "
                                + members.stream()
                                        .map(node -> String.valueOf(node.value()))
                                        .collect(Collectors.joining(", "))
                                + ".")
                        .toException());
    }

    @Override
    public String print(Key key) {
        return KeyPrinter.print(key);
    }
}
