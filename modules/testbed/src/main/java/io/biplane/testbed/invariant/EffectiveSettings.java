package io.biplane.testbed.invariant;

import io.biplane.base.id.TenantId;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.kernel.trace.Measurement;
import io.biplane.settings.registry.LiveSettings;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingDefinition;
import io.biplane.settings.registry.SettingScope;
import io.biplane.settings.registry.SettingsRegistry;
import io.biplane.settings.registry.SettingsSnapshot;
import io.biplane.sqlserver.change.SettingsKnown;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Checks by which settings SQL servers work: each value is what the rows say, by a reference
 * function that is written down here once more. First hit wins: what the operator imposes on this
 * virtual cluster, on all, for a system-visible setting the system's value, the own value, the
 * default. Source: docs/reference/cockroachdb-virtual-clusters.md §6.
 *
 * <p>Looks whenever a server has read rows: a setting that was set since the server began, and one
 * that is not set any more. It asks as the server's own parts do, so that what they keep of former
 * values is seen. Whether they have read the newest rows is asked at the end: {@link #behind}.
 */
public final class EffectiveSettings implements Measurement.Listener {
    /** Handles are kept: a value is remembered by the handle that asked. */
    private final Map<String, Setting<?>> handles = new TreeMap<>();
    /** Names that were ever set, by machine and virtual cluster. */
    private final Map<String, TreeSet<String>> everSet = new TreeMap<>();

    /** What each server told last, by the name of its virtual cluster, then by machine. */
    private final Map<String, Map<String, SettingsKnown>> newest = new TreeMap<>();

    private long checkCount;

    /** Values compared so far. */
    public long checkCount() {
        return checkCount;
    }

    @Override
    public void onMeasurement(String host, Measurement measurement) {
        if (!(measurement instanceof SettingsKnown known)) {
            return;
        }
        newest.computeIfAbsent(known.name(), first -> new TreeMap<>()).put(host, known);
        List<SortedMap<String, String>> rows = rowsOf(known);
        TreeSet<String> names =
                everSet.computeIfAbsent(host + " " + known.tenant(), first -> new TreeSet<>());
        rows.forEach(values -> names.addAll(values.keySet()));
        for (String name : names) {
            SettingDefinition setting = SettingsRegistry.instance().require(name);
            check(host + " of " + known.tenant(), setting, reference(setting, rows), known.live());
        }
    }

    /** The virtual clusters that have had a server, by name. */
    public List<String> virtualClusters() {
        return List.copyOf(newest.keySet());
    }

    /** Who has that name, as the server on a machine has said last. */
    public Optional<TenantId> tenantOf(String virtualCluster, String host) {
        return Optional.ofNullable(newest.get(virtualCluster))
                .map(servers -> servers.get(host))
                .map(SettingsKnown::tenant);
    }

    /**
     * Values of settings as they are stored, by name.
     *
     * @param imposed on a virtual cluster
     * @param ofSystem the system's own
     * @param own those of that virtual cluster
     */
    public record Stored(
            SortedMap<String, String> imposed,
            SortedMap<String, String> ofSystem,
            SortedMap<String, String> own) {}

    /**
     * A server of a virtual cluster that has not heard of a change, in words.
     *
     * @param hosts the machines of one cluster on which it is served
     */
    public Optional<String> behind(String virtualCluster, List<String> hosts, Stored stored) {
        Map<String, SettingsKnown> servers = new TreeMap<>(newest.get(virtualCluster));
        servers.keySet().retainAll(hosts);
        List<SortedMap<String, String>> rows =
                List.of(stored.imposed(), stored.imposed(), stored.ofSystem(), stored.own());
        for (String host : servers.keySet()) {
            SettingsKnown known = servers.get(host);
            TreeSet<String> names = new TreeSet<>();
            Stream.concat(rows.stream(), rowsOf(known).stream())
                    .forEach(values -> names.addAll(values.keySet()));
            for (String name : names) {
                SettingDefinition setting = SettingsRegistry.instance().require(name);
                String seen = reference(setting, rowsOf(known));
                String wanted = reference(setting, rows);
                if (!seen.equals(wanted)) {
                    boolean isOwn =
                            !Objects.equals(known.own().get(name), stored.own().get(name));
                    return Optional.of("the server on " + host + " of " + virtualCluster
                            + " works by " + name + " = " + seen + ", and "
                            + (isOwn ? "its own" : "the system's") + " rows say " + wanted);
                }
            }
        }
        return Optional.empty();
    }

    private static List<SortedMap<String, String>> rowsOf(SettingsKnown known) {
        return List.of(
                known.operator().forThis(),
                known.operator().forAll(),
                known.operator().systemVisible(),
                known.own());
    }

    private void check(String server, SettingDefinition setting, String wanted, LiveSettings live) {
        checkCount++;
        Setting<?> handle = handles.computeIfAbsent(setting.name(), first -> handle(setting));
        TreeMap<String, String> only = new TreeMap<>();
        only.put(setting.name(), wanted);
        Object seen = live.value(handle);
        if (!seen.equals(handle.in(SettingsSnapshot.ofSystem(only)))) {
            throw new InvariantViolation("the server on " + server + " works by " + setting.name()
                    + " = " + seen + ", and the rows say " + wanted);
        }
    }

    /** @param rows what is imposed on this one, on all, the system's own, and the own values */
    private static String reference(
            SettingDefinition setting, List<SortedMap<String, String>> rows) {
        List<SortedMap<String, String>> sources = new ArrayList<>();
        if (setting.scope() != SettingScope.SYSTEM_ONLY) {
            sources.add(rows.get(0));
            sources.add(rows.get(1));
        }
        if (setting.scope() == SettingScope.SYSTEM_VISIBLE) {
            sources.add(rows.get(2));
        }
        sources.add(rows.get(3));
        return sources.stream()
                .filter(values -> values.containsKey(setting.name()))
                .map(values -> values.get(setting.name()))
                .findFirst()
                .orElse(setting.defaultValue());
    }

    private static Setting<?> handle(SettingDefinition setting) {
        String name = setting.name();
        SettingScope scope = setting.scope();
        return switch (setting.type()) {
            case BOOLEAN -> Setting.bool(name, scope);
            case BYTE_SIZE -> Setting.bytes(name, scope);
            case DURATION -> Setting.duration(name, scope);
            case ENUMERATION -> Setting.word(name, scope);
            case FLOAT -> Setting.fraction(name, scope);
            case INTEGER -> Setting.integer(name, scope);
            case STRING -> Setting.text(name, scope);
            case VERSION -> Setting.version(name, scope);
        };
    }
}
