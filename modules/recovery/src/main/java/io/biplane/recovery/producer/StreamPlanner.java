package io.biplane.recovery.producer;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.address.AddressBook;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.feed.FeedSettings;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.recovery.source.Partition;
import io.biplane.recovery.source.ReplicatedSpans;
import io.biplane.recovery.source.SourceRequest;
import io.biplane.recovery.source.SourceStream;
import io.biplane.recovery.source.SourceTenant;
import io.biplane.recovery.source.StreamPlan;
import io.biplane.settings.version.Releases;
import io.biplane.sql.ast.TenantSpec;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sqlserver.bulk.BulkKv;
import io.biplane.sqlserver.bulk.SpanSet;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.CoordinatorPort;
import io.biplane.sqlserver.context.ServerView;
import io.biplane.sqlserver.control.TenantData;
import io.biplane.sqlserver.job.Jobs;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.sqlserver.system.Transactions;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** Creates streams and plans their partitions, in the name of a standby's user. */
final class StreamPlanner {

    private final ControlContext context;
    private final ServerView server;

    StreamPlanner(ControlContext context) {
        this.context = context;
        this.server = context.server();
    }

    Promise<SourceTenant> describe(String name) {
        return Transactions.run(
                        context.kv(),
                        transaction -> TenantData.find(transaction, new TenantSpec.ByName(name)))
                .map(this::describe);
    }

    private SourceTenant describe(TenantRecord tenant) {
        return new SourceTenant(
                server.clusterId(),
                server.storageVersion(),
                tenant,
                server.clock().now());
    }

    Promise<SourceStream> create(SourceRequest.Create request) {
        Jobs jobs = new Jobs(context);
        long id = jobs.newId();
        // The operator may have changed the setting a moment ago, on another node.
        return context.coordinator()
                .ask(CoordinatorPort.ReadSettings.INSTANCE)
                .then(read -> check(request.standbyVersion()))
                .andThen(() -> Transactions.run(
                        context.kv(), transaction -> addJob(transaction, id, request)))
                .then(_ -> jobs.notifyServers());
    }

    private Promise<SourceStream> addJob(
            KvTransaction transaction, long id, SourceRequest.Create request) {
        return TenantData.findReady(transaction, new TenantSpec.ByName(request.tenant()))
                .flatMap(tenant -> startTime(tenant.id(), request.start())
                        .then(start -> new ProducerJobs(context)
                                .createStream(transaction, id, tenant, start, request.window()))
                        .map(start -> new SourceStream(id, start, describe(tenant))));
    }

    private void check(ClusterVersion standbyVersion) {
        if (!FeedSettings.ENABLED.in(server.settings())) {
            throw SqlError.of(
                            SqlState.UNCATEGORIZED,
                            FeedSettings.ENABLED + " must be true to start a replication job")
                    .hint("On the source's system virtual cluster, run SET CLUSTER SETTING "
                            + FeedSettings.ENABLED + " = true.")
                    .toException();
        }
        if (!standbyVersion.isAtLeast(server.storageVersion())) {
            throw SqlError.of(
                            SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                            "cannot replicate from a cluster at version " + server.storageVersion()
                                    + " into a cluster at the older version " + standbyVersion)
                    .hint("Upgrade the standby and finalize its version first.")
                    .toException();
        }
        if (!server.storageVersion().isAtLeast(Releases.minSupported(standbyVersion))) {
            throw SqlError.of(
                            SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                            "cannot replicate from a cluster at version " + server.storageVersion()
                                    + " into a cluster at version " + standbyVersion
                                    + ", which is more than one release ahead")
                    .hint("Upgrade the primary to " + Releases.minSupported(standbyVersion)
                            + " first.")
                    .toException();
        }
    }

    /** The present, or a requested time if no range has collected the history after it. */
    private Promise<Timestamp> startTime(TenantId tenant, Timestamp requested) {
        if (requested.isZero()) {
            return Promise.ready(server.clock().now());
        }
        BulkKv.Window since =
                new BulkKv.Window(requested, server.clock().now().max(requested), false);
        return eachRange(
                        tenant,
                        range -> context.bulk().exportPage(Span.of(range.start()), since, 1))
                .map(pages -> requested);
    }

    Promise<StreamPlan> plan(TenantId tenant) {
        return eachRange(tenant, this::leaseholder).map(leaseholders -> plan(tenant, leaseholders));
    }

    private Promise<NodeId> leaseholder(Span range) {
        return context.ranges()
                .send(new KvRequest.RangeStats(range.start()))
                .map(info -> ((KvResponse.RangeInfo) info).leaseholder());
    }

    /** @param leaseholders by the first key of each range */
    private StreamPlan plan(TenantId tenant, TreeMap<Key, NodeId> leaseholders) {
        AddressBook nodes = server.nodes();
        TreeMap<NodeId, SpanSet> spans = new TreeMap<>();
        for (Span replicated : ReplicatedSpans.of(tenant)) {
            for (Span part : SpanSet.cut(replicated, leaseholders.navigableKeySet())) {
                NodeId holder = leaseholders.floorEntry(part.start()).getValue();
                NodeId node = nodes.address(holder).isPresent() ? holder : nodes.self();
                spans.computeIfAbsent(node, first -> new SpanSet()).add(part);
            }
        }
        List<Partition> partitions = new ArrayList<>();
        spans.forEach((node, held) -> partitions.add(new Partition(
                node, nodes.address(node).orElseThrow(), nodes.locality(node), held.spans())));
        return new StreamPlan(
                partitions,
                leaseholders.keySet().stream()
                        .skip(1)
                        .filter(TenantKeys::isSplittable)
                        .toList(),
                nodes.members().stream()
                        .flatMap(node -> nodes.address(node).stream())
                        .toList());
    }

    /**
     * Asks about the virtual cluster's part of all its ranges at once. The result is by first key.
     */
    private <T> Promise<TreeMap<Key, T>> eachRange(
            TenantId tenant, Function<Span, Promise<T>> ask) {
        Span tables = TenantKeys.tables(tenant);
        return context.ranges().descriptors(tables).flatMap(ranges -> {
            TreeSet<Key> borders = new TreeSet<>();
            ranges.forEach(range -> borders.add(range.span().start()));
            TreeMap<Key, T> answers = new TreeMap<>();
            List<Promise<T>> asked = SpanSet.cut(tables, borders).stream()
                    .map(part -> ask.apply(part).then(answer -> answers.put(part.start(), answer)))
                    .toList();
            return Async.each(asked, answer -> answer).map(_ -> answers);
        });
    }
}
