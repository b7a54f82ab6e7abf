package io.biplane.testbed.strike;

import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.kv.route.KvClient;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.catalog.CatalogKeys;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.DescriptorCodec;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.storage.engine.Version;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.cluster.StoredTables;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * The rows that a cluster's tables had at some time. They are put back as the entries of their
 * indexes, below SQL, so constraints and generated columns are not in the way. Sequences run on,
 * since an ORM caches blocks of their values.
 */
public final class RowSnapshot {
    private static final String KV_CLIENT = "/user/kv-client";

    /** Our choice: far below the size of a Raft command. */
    private static final int BATCH_KEYS = 500;

    private final SimCluster cluster;
    private final StoredTables stores;

    /** By tenant, and by the id of each table. */
    private final Map<TenantId, Map<Long, Rows>> tenants = new LinkedHashMap<>();

    /**
     * @param entries of each index, by their keys after the index's prefix, which TRUNCATE changes
     */
    private record Rows(StoredTable table, List<SortedMap<Key, byte[]>> entries) {}

    private RowSnapshot(SimCluster cluster, Function<TenantId, Timestamp> times) {
        this.cluster = cluster;
        this.stores = cluster.storedTables();
        for (TenantId tenant : stores.tenants().map(TenantRecord::id).toList()) {
            Timestamp time = times.apply(tenant);
            Map<Long, Rows> tables = new TreeMap<>();
            tablesAt(stores, tenant, time)
                    .forEach(table -> tables.put(
                            table.descriptor().id(),
                            new Rows(
                                    table,
                                    indexes(table).stream()
                                            .map(index -> entries(
                                                    index, stores.valuesAt(index.span(), time)))
                                            .toList())));
            tenants.put(tenant, tables);
        }
    }

    public static RowSnapshot now(SimCluster cluster) {
        return new RowSnapshot(cluster, _ -> Timestamp.MAX);
    }

    /**
     * The rows before some tests. What would not be written again with the tests is kept: the rows
     * of an application's start, and those up to the last schema change or migration.
     *
     * @param starts when their class began, and when an application had started, in this order
     * @param tests when each test began, before its fixtures
     */
    public static RowSnapshot before(
            SimCluster cluster, List<Timestamp> starts, List<Timestamp> tests) {
        StoredTables stores = cluster.storedTables();
        return new RowSnapshot(cluster, tenant -> {
            Timestamp first = tests.stream()
                    .filter(time -> tablesAt(stores, tenant, time).findAny().isPresent())
                    .findFirst()
                    .orElse(Timestamp.MAX);
            Stream<Timestamp> migrations = tablesAt(stores, tenant, Timestamp.MAX)
                    .filter(table ->
                            StrikeRules.isOfMigrationTool(table.descriptor().name()))
                    .flatMap(table -> stores.versions(table.primary().span()))
                    .map(Version::at);
            Stream<Timestamp> setUp = Stream.concat(
                            starts.stream(),
                            stores.versions(descriptors(tenant)).map(Version::at))
                    .filter(time -> !time.isAfter(first));
            return Stream.concat(setUp, migrations)
                    .max(Comparator.naturalOrder())
                    .orElse(first);
        });
    }

    private static Span descriptors(TenantId tenant) {
        return CatalogKeys.descriptors(TenantKeys.prefix(tenant));
    }

    private static Stream<StoredTable> tablesAt(
            StoredTables stores, TenantId tenant, Timestamp time) {
        CatalogSnapshot catalog = DescriptorCodec.catalog(
                List.copyOf(stores.valuesAt(descriptors(tenant), time).values()));
        return catalog.tables().stream()
                .filter(table -> table.info().type() == ObjectType.TABLE)
                .map(table -> new StoredTable(TenantKeys.prefix(tenant), table));
    }

    private static List<StoredIndex> indexes(StoredTable table) {
        return Stream.concat(Stream.of(table.primary()), table.secondary().stream())
                .toList();
    }

    private static SortedMap<Key, byte[]> entries(
            StoredIndex index, SortedMap<Key, byte[]> values) {
        SortedMap<Key, byte[]> entries = new TreeMap<>();
        values.forEach((key, value) -> entries.put(
                Key.wrap(Arrays.copyOfRange(key.bytes(), index.prefix().length(), key.length())),
                value));
        return entries;
    }

    /**
     * Writes what differs. A table that was created since is emptied, and one whose columns or
     * indexes have changed is left as it is. No transaction may hold locks on the rows.
     *
     * @return fails with an {@link IllegalStateException} if a write was refused
     */
    public CompletableFuture<Void> restore() {
        List<CompletableFuture<Void>> batches = new ArrayList<>();
        stores.tenants().map(TenantRecord::id).filter(tenants::containsKey).forEach(tenant -> {
            List<KvRequest> writes = tablesAt(stores, tenant, Timestamp.MAX)
                    .flatMap(table -> writes(tenant, table).stream())
                    .toList();
            cluster.ranges(TenantKeys.tables(tenant))
                    .forEach(range -> writes.stream()
                            .filter(write -> range.span().contains(write.span().start()))
                            .gather(Gatherers.windowFixed(BATCH_KEYS))
                            .forEach(batch -> batches.add(send(batch, batches.size()))));
        });
        return CompletableFuture.allOf(batches.toArray(CompletableFuture<?>[]::new));
    }

    private List<KvRequest> writes(TenantId tenant, StoredTable table) {
        Rows rows = tenants.getOrDefault(tenant, Collections.emptyMap())
                .get(table.descriptor().id());
        List<KvRequest> writes = new ArrayList<>();
        if (rows != null && !layout(rows.table()).equals(layout(table))) {
            return writes;
        }
        List<StoredIndex> indexes = indexes(table);
        for (int i = 0; i < indexes.size(); i++) {
            Key prefix = indexes.get(i).prefix();
            SortedMap<Key, byte[]> surplus = stores.values(indexes.get(i).span());
            if (rows != null) {
                rows.entries().get(i).forEach((suffix, value) -> {
                    Key key = prefix.append(suffix.bytes());
                    if (!Arrays.equals(surplus.remove(key), value)) {
                        writes.add(new KvRequest.Put(key, value));
                    }
                });
            }
            surplus.keySet().forEach(key -> writes.add(new KvRequest.Delete(key)));
        }
        return writes;
    }

    private static List<?> layout(StoredTable table) {
        return List.of(
                table.descriptor().columns(),
                table.descriptor().keyColumns(),
                table.descriptor().indexes().stream()
                        .map(index -> index.withId(2))
                        .toList());
    }

    private CompletableFuture<Void> send(List<KvRequest> writes, int number) {
        SimNode node = cluster.operatorsNode().orElseThrow();
        // No process of the node has that incarnation, which counts its starts.
        TxnId id =
                new TxnId(node.id().orElseThrow().value(), cluster.simulation().nowNanos(), number);
        CompletableFuture<Void> done = new CompletableFuture<>();
        node.intrude(
                sender(
                        new BatchRequest(
                                TenantId.SYSTEM, id, Timestamp.ZERO, Timestamp.ZERO, writes),
                        reply -> {
                            if (reply instanceof BatchReply.Ok) {
                                done.complete(null);
                            } else {
                                done.completeExceptionally(
                                        new IllegalStateException(reply.toString()));
                            }
                        }),
                "rows-" + number);
        return done;
    }

    private static Behavior<BatchAnswer> sender(BatchRequest batch, Consumer<BatchReply> answered) {
        return Behaviors.setup(context -> {
            ActorRefResolver.get(context.getSystem())
                    .<KvClient.Command>resolveActorRef(context.getSystem().address() + KV_CLIENT)
                    .tell(new KvClient.Send(batch, 0, context.getSelf()));
            return Behaviors.receiveMessage(answer -> {
                answered.accept(answer.reply());
                return Behaviors.stopped();
            });
        });
    }
}
