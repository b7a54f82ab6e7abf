package io.biplane.recovery.changefeed;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Padding;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.trace.Measurement;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sql.catalog.CatalogKeys;
import io.biplane.sql.catalog.DescriptorCodec;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.types.KeyEncoding;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The messages that a changefeed owes, derived from the committed versions alone. It shares the
 * JSON encoding with the feed, but none of its reading. Each coordinator passes one to observers.
 */
public final class FeedOracle implements Measurement {
    private final long job;
    private final TenantId tenant;
    private final FeedPlan plan;

    FeedOracle(long job, TenantId tenant, FeedPlan plan) {
        this.job = job;
        this.tenant = tenant;
        this.plan = plan;
    }

    public long job() {
        return job;
    }

    public TenantId tenant() {
        return tenant;
    }

    /** The time of the initial scan. The versions above it are changes. */
    public Timestamp start() {
        return plan.start();
    }

    /** The names that its tables had at the start, without database and schema. */
    public List<String> tables() {
        return plan.targets().stream().map(FeedOracle::name).toList();
    }

    private static String name(FeedPlan.Target target) {
        return target.fullName().split("\\.", 3)[2];
    }

    /** Which of {@link #tables} a row is of. */
    public String tableOf(Key row) {
        Key prefix = TenantKeys.prefix(tenant);
        return plan.targets().stream()
                .filter(target -> KeyEncoding.tableSpan(prefix, target.id()).contains(row))
                .map(FeedOracle::name)
                .findFirst()
                .orElseThrow();
    }

    /** Whether both feeds send the changes of some table to the same topic and kind of sink. */
    public boolean overlaps(FeedOracle other) {
        return isIntoKafka() == other.isIntoKafka()
                && plan.targets().stream()
                        .anyMatch(mine -> other.plan.targets().stream()
                                .anyMatch(its -> name(mine).equals(name(its))
                                        && mine.topic().equals(its.topic())));
    }

    public boolean isIntoKafka() {
        return plan.sink().kind() == Sink.Kind.KAFKA;
    }

    /** The spans of which {@link #messages} needs the versions. */
    public List<Span> spans() {
        return plan.protectedSpans(tenant);
    }

    /**
     * One message for each row of a scan and each change that passes the filter, in no order.
     *
     * @param committed by key and time, from the last version at the start on; empty for a delete
     */
    public List<FeedMessage> messages(
            NavigableMap<Key, NavigableMap<Timestamp, Optional<byte[]>>> committed) {
        List<FeedMessage> messages = new ArrayList<>();
        plan.targets().forEach(target -> new Table(target, committed, messages).addAll());
        return messages;
    }

    private final class Table {
        private final FeedOptions options = plan.options();
        private final Key prefix = TenantKeys.prefix(tenant);
        private final String topic;
        private final NavigableMap<Key, NavigableMap<Timestamp, Optional<byte[]>>> committed;
        private final List<FeedMessage> messages;

        /** Empty from its drop on. */
        private final TreeMap<Timestamp, Optional<TableDescriptor>> shapes = new TreeMap<>();

        /** By the descriptor's version. */
        private final TreeMap<Long, RowEncoding> encodings = new TreeMap<>();

        Table(
                FeedPlan.Target target,
                NavigableMap<Key, NavigableMap<Timestamp, Optional<byte[]>>> committed,
                List<FeedMessage> messages) {
            this.topic = target.topic();
            this.committed = committed;
            this.messages = messages;
            committed
                    .getOrDefault(CatalogKeys.descriptor(prefix, target.id()), new TreeMap<>())
                    .forEach((at, value) -> shapes.put(at, value.map(DescriptorCodec::decode)));
        }

        void addAll() {
            if (options.scan() != FeedOptions.Scan.NO) {
                addScan(plan.start());
            }
            shapes.subMap(plan.start(), false, plan.last(), true).keySet().stream()
                    .filter(this::isBackfill)
                    .forEach(this::addScan);
            shapes.forEach((from, shape) -> shape.ifPresent(table -> addChanges(from, table)));
        }

        private boolean isBackfill(Timestamp at) {
            return options.schemaPolicy() == FeedOptions.SchemaPolicy.BACKFILL
                    && shapeAt(at.previous())
                            .flatMap(before -> shapeAt(at)
                                    .filter(after -> SchemaHistory.changesRows(before, after)))
                            .isPresent();
        }

        private void addScan(Timestamp at) {
            shapeAt(at)
                    .ifPresent(table -> rows(table)
                            .forEach((key, versions) -> Optional.ofNullable(versions.floorEntry(at))
                                    .map(Map.Entry::getValue)
                                    .filter(Optional::isPresent)
                                    .ifPresent(value -> add(
                                            FeedMessage.Kind.SCAN,
                                            table,
                                            new KeyVersion(key, at, value),
                                            value.filter(_ -> at.isAfter(plan.start()))))));
        }

        /** The changes while one version of the descriptor was in force. */
        private void addChanges(Timestamp from, TableDescriptor table) {
            Timestamp first = from.max(plan.start().next());
            Timestamp last = Optional.ofNullable(shapes.higherKey(from))
                    .map(Timestamp::previous)
                    .orElse(Timestamp.MAX)
                    .min(plan.last());
            if (first.isAfter(last)) {
                return;
            }
            rows(table)
                    .forEach((key, versions) -> versions.subMap(first, true, last, true)
                            .forEach((at, value) -> add(
                                    value.isPresent()
                                            ? FeedMessage.Kind.WRITE
                                            : FeedMessage.Kind.DELETE,
                                    table,
                                    new KeyVersion(key, at, value),
                                    Optional.ofNullable(versions.lowerEntry(at))
                                            .flatMap(Map.Entry::getValue))));
        }

        private Map<Key, NavigableMap<Timestamp, Optional<byte[]>>> rows(TableDescriptor table) {
            Span span = new StoredTable(prefix, table).primary().span();
            return committed.subMap(span.start(), span.end());
        }

        private void add(
                FeedMessage.Kind kind,
                TableDescriptor table,
                KeyVersion version,
                Optional<byte[]> before) {
            if (Padding.isKey(version.key())) {
                return;
            }
            TableDescriptor earlier = shapeAt(version.at().previous())
                    .filter(shape -> shape.primaryIndexId() == table.primaryIndexId())
                    .orElse(table);
            try {
                Optional<String> old = before.filter(_ -> options.hasDiff())
                        .map(value -> encoding(earlier).json(version.key(), value));
                encoding(table).message(kind, topic, version, old).ifPresent(messages::add);
            } catch (SqlException _) {
                // The query fails for this row, which ends the feed before it.
            }
        }

        private Optional<TableDescriptor> shapeAt(Timestamp at) {
            return Optional.ofNullable(shapes.floorEntry(at)).flatMap(Map.Entry::getValue);
        }

        private RowEncoding encoding(TableDescriptor table) {
            return encodings.computeIfAbsent(
                    table.version(), _ -> new RowEncoding(new StoredTable(prefix, table), plan));
        }
    }
}
