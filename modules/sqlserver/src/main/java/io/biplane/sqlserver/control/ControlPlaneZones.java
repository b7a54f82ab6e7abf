package io.biplane.sqlserver.control;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.keys.Keyspace;
import io.biplane.kv.keys.SpanConfigKeys;
import io.biplane.settings.zone.SpanConfig;
import io.biplane.settings.zone.ZoneConfig;
import io.biplane.settings.zone.ZoneField;
import io.biplane.sql.admin.ZonePort.ZoneId;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.CoordinatorPort;
import io.biplane.sqlserver.system.Transactions;
import io.biplane.sqlserver.zone.ZoneTree;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The zones of the control plane's own ranges. They inherit nothing and their spans are fixed, so
 * each is stored only as its span config record and needs no reconciliation.
 */
@NullMarked
final class ControlPlaneZones {
    /** @param target as it is written after ALTER */
    record Named(ZoneId id, String target, Key start) {}

    static final List<Named> ALL = List.of(
            new Named(ZoneId.SYSTEM_DATABASE, "DATABASE system", Keyspace.SYSTEM_TABLES.start()),
            new Named(ZoneId.META, "RANGE meta", Keyspace.META.start()),
            new Named(ZoneId.SYSTEM_RANGE, "RANGE system", Keyspace.SYSTEM_LOCAL.start()),
            new Named(ZoneId.LIVENESS, "RANGE liveness", Keyspace.LIVENESS.start()));

    /** What a new cluster has. Source: CockroachDB's docs, "Replication Controls". */
    static final ZoneConfig INITIAL = ZoneConfig.EMPTY.with(ZoneField.NUM_REPLICAS, "5");

    private static final Key USER_TABLES = ZoneTree.span(TenantId.SYSTEM).start();

    private final ControlContext context;

    ControlPlaneZones(ControlContext context) {
        this.context = context;
    }

    /** Empty for a zone of {@code system.zones}. Throws if only the operator may name it. */
    Optional<Named> find(ZoneId zone) {
        Optional<Named> named =
                ALL.stream().filter(each -> each.id().equals(zone)).findFirst();
        if (context.server().tenant().isSystem()) {
            return named;
        }
        if (named.isPresent() && !zone.equals(ZoneId.SYSTEM_DATABASE)) {
            throw SqlError.of(
                            SqlState.INSUFFICIENT_PRIVILEGE,
                            "only the system virtual cluster has the zone of "
                                    + named.get().target())
                    .hint("Connect with options=-ccluster=system.")
                    .toException();
        }
        return Optional.empty();
    }

    /** The fields of the zones, by the first key of each. */
    Promise<NavigableMap<Key, ZoneConfig>> read() {
        return Transactions.run(context.kv(), ControlPlaneZones::stored).map(this::complete);
    }

    Promise<Unit> change(Named zone, UnaryOperator<ZoneConfig> next) {
        return Transactions.run(
                        context.kv(),
                        transaction -> stored(transaction).then(stored -> {
                            NavigableMap<Key, ZoneConfig> records = complete(stored);
                            ZoneConfig before = at(records, zone.start());
                            records.put(zone.start(), checked(before, next.apply(before)));
                            records.forEach((start, config) -> {
                                if (!config.equals(stored.get(start))) {
                                    transaction.put(SpanConfigKeys.record(start), config.bytes());
                                }
                            });
                        }))
                // Idle nodes poll the records less often until they are notified.
                .then(_ -> context.coordinator()
                        .ask(CoordinatorPort.RefreshOwn.INSTANCE)
                        .detach())
                .unit();
    }

    private ZoneConfig checked(ZoneConfig before, ZoneConfig after) {
        SpanConfig defaults = context.server().zoneDefaults().config();
        defaults.with(after).problem().or(after::tandemProblem).ifPresent(problem -> {
            throw ZoneRules.invalid(problem);
        });
        ZoneRules.checkSystemData(defaults.with(after));
        ZoneRules.checkNodes(defaults.with(before), after, defaults.with(after), context.server());
        return after;
    }

    private static Promise<NavigableMap<Key, ZoneConfig>> stored(KvTransaction transaction) {
        Span records =
                new Span(SpanConfigKeys.record(Key.MIN), SpanConfigKeys.record(USER_TABLES.next()));
        return Transactions.scan(transaction, records).map(rows -> {
            NavigableMap<Key, ZoneConfig> stored = new TreeMap<>();
            rows.forEach(row ->
                    stored.put(SpanConfigKeys.start(row.key()), ZoneConfig.read(row.value())));
            return stored;
        });
    }

    /**
     * A record applies up to the next one, so each zone gets its own before one changes. So do the
     * tables of a cluster that is not virtualized.
     */
    private NavigableMap<Key, ZoneConfig> complete(NavigableMap<Key, ZoneConfig> stored) {
        NavigableMap<Key, ZoneConfig> records = new TreeMap<>(stored);
        ALL.forEach(zone -> records.put(zone.start(), at(stored, zone.start())));
        if (!context.server().zoneDefaults().isVirtualized()) {
            records.put(USER_TABLES, at(stored, USER_TABLES));
        }
        return records;
    }

    private static ZoneConfig at(NavigableMap<Key, ZoneConfig> records, Key key) {
        return Optional.ofNullable(records.floorEntry(key))
                .map(Map.Entry::getValue)
                .orElse(INITIAL);
    }
}
