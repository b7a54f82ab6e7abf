package io.biplane.recovery.changefeed;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sql.catalog.CatalogKeys;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.DescriptorCodec;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sqlserver.bulk.BulkKv;
import io.biplane.sqlserver.context.ControlContext;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The versions of the descriptors of a feed's tables, from one time up to a later one. */
final class SchemaHistory {
    private final ControlContext context;
    private final FeedPlan plan;
    private final Key prefix;

    /** By the descriptor's key and the version's time; empty once the table is dropped. */
    private final TreeMap<Key, TreeMap<Timestamp, Optional<TableDescriptor>>> versions =
            new TreeMap<>();

    private final TreeMap<Timestamp, List<Event>> events = new TreeMap<>();
    private Timestamp known = Timestamp.ZERO;

    /** A change that ends a segment. */
    record Event(Kind kind, TableDescriptor before) {}

    enum Kind {
        DROPPED,
        TRUNCATED,
        REKEYED,
        COLUMNS
    }

    SchemaHistory(ControlContext context, FeedPlan plan) {
        this.context = context;
        this.plan = plan;
        this.prefix = TenantKeys.prefix(context.server().tenant());
        plan.tableIds()
                .forEach(id -> versions.put(CatalogKeys.descriptor(prefix, id), new TreeMap<>()));
    }

    /** The time up to which it is complete. */
    Timestamp known() {
        return known;
    }

    /** Reads on. The first call sets the beginning. */
    Promise<Unit> readUpTo(Timestamp time) {
        if (!time.isAfter(known)) {
            return Promise.done();
        }
        List<KeyVersion> read = new ArrayList<>();
        return context.bulk()
                .export(
                        new Span(
                                versions.firstKey(), Span.of(versions.lastKey()).end()),
                        new BulkKv.Window(known, time, !known.isZero()),
                        page -> Promise.ready(read.addAll(page.versions())))
                .then(_ -> {
                    read.stream().sorted(Comparator.comparing(KeyVersion::at)).forEach(this::add);
                    known = time;
                });
    }

    private void add(KeyVersion version) {
        TreeMap<Timestamp, Optional<TableDescriptor>> own = versions.get(version.key());
        if (own == null) {
            return;
        }
        Optional<TableDescriptor> after = version.value().map(DescriptorCodec::decode);
        Optional.ofNullable(own.lastEntry())
                .flatMap(Map.Entry::getValue)
                .flatMap(before -> kind(before, after).map(kind -> new Event(kind, before)))
                .ifPresent(event -> events.computeIfAbsent(version.at(), _ -> new ArrayList<>())
                        .add(event));
        own.put(version.at(), after);
    }

    private Optional<Kind> kind(TableDescriptor before, Optional<TableDescriptor> next) {
        if (next.isEmpty()) {
            return Optional.of(Kind.DROPPED);
        }
        TableDescriptor after = next.get();
        if (after.primaryIndexId() != before.primaryIndexId()) {
            boolean wasBuilt = before.indexes().stream()
                    .anyMatch(index -> index.id() == after.primaryIndexId());
            return Optional.of(wasBuilt ? Kind.REKEYED : Kind.TRUNCATED);
        }
        return Optional.of(Kind.COLUMNS)
                .filter(_ -> changesRows(before, after)
                        && plan.options().schemaPolicy() != FeedOptions.SchemaPolicy.NOBACKFILL);
    }

    /** Whether a column is gone, has been converted, or is new and has values. */
    static boolean changesRows(TableDescriptor before, TableDescriptor after) {
        List<Integer> old =
                RowEncoding.shown(before).map(ColumnDescriptor::valueId).toList();
        return !RowEncoding.shown(after).map(ColumnDescriptor::valueId).toList().containsAll(old)
                || RowEncoding.shown(after)
                        .anyMatch(column -> !old.contains(column.valueId())
                                && (column.defaultSql().isPresent() || column.isComputed()));
    }

    List<Event> eventsAt(Timestamp time) {
        return events.getOrDefault(time, List.of());
    }

    /** The time of the first known event above a time. */
    Optional<Timestamp> eventAfter(Timestamp time) {
        return Optional.ofNullable(events.higherKey(time));
    }

    /** A table at a known time; a terminal error if it is gone. */
    StoredTable table(FeedPlan.Target target, Timestamp time) {
        return new StoredTable(prefix, descriptor(target, time));
    }

    TableDescriptor descriptor(FeedPlan.Target target, Timestamp time) {
        return Optional.ofNullable(versions.get(CatalogKeys.descriptor(prefix, target.id())))
                .map(own -> own.floorEntry(time))
                .flatMap(Map.Entry::getValue)
                .orElseThrow(
                        () -> FeedErrors.terminal("\"" + target.fullName() + "\" was dropped"));
    }
}
