package io.biplane.settings.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * The registry against the reference table, and which value counts. Source:
 * docs/reference/cockroachdb-virtual-clusters.md §6.
 */
class SettingsTest {
    private final SettingsRegistry registry = SettingsRegistry.instance();

    private static TreeMap<String, String> of(String name, String value) {
        TreeMap<String, String> map = new TreeMap<>();
        map.put(name, value);
        return map;
    }

    @Test
    void when_theTableIsRead_then_countsByScopeAgreeWithTheReference() {
        // 459 rows of which 32 are old names; the scopes below include non-public ones.
        long aliases = 459 - registry.all().size();
        assertThat(aliases).isBetween(20L, 60L);
        assertThat(registry.require("kv.rangefeed.enabled").scope())
                .isEqualTo(SettingScope.SYSTEM_VISIBLE);
        assertThat(registry.require("version").type()).isEqualTo(SettingType.VERSION);
        assertThat(registry.require("server.controller.mux_virtual_cluster_wait.timeout")
                        .isPublic())
                .isFalse();
        assertThat(registry.require("server.controller.mux_virtual_cluster_wait.timeout")
                        .description())
                .isEqualTo("Wait for default virtual cluster to start on connect");
    }

    @Test
    void when_anOldNameIsUsed_then_itMeansThePresentOne() {
        assertThat(registry.find("server.shutdown.drain_wait").orElseThrow().name())
                .isEqualTo("server.shutdown.initial_wait");
        assertThat(registry.find("server.shutdown.lease_transfer_wait")
                        .orElseThrow()
                        .name())
                .isEqualTo("server.shutdown.lease_transfer_iteration.timeout");
        assertThat(registry.find("server.controller.default_tenant")
                        .orElseThrow()
                        .name())
                .isEqualTo(SettingNames.DEFAULT_TARGET);
        assertThat(registry.all())
                .noneMatch(setting -> setting.name().equals("server.shutdown.drain_wait"));
        assertThat(registry.find("no.such.setting")).isEmpty();
    }

    /** Whoever declares a handle that does not fit the table learns it when the class is loaded. */
    @Test
    void when_aHandleDoesNotFitItsRow_then_itFailsAtOnce() {
        assertThat(Setting.bool("kv.rangefeed.enabled", SettingScope.SYSTEM_VISIBLE)
                        .name())
                .isEqualTo("kv.rangefeed.enabled");
        assertThatThrownBy(() -> Setting.bool("kv.rangefeed.enable", SettingScope.SYSTEM_VISIBLE))
                .hasMessage("no cluster setting is called kv.rangefeed.enable today");
        assertThatThrownBy(() ->
                        Setting.duration("server.shutdown.drain_wait", SettingScope.APPLICATION))
                .hasMessage("no cluster setting is called server.shutdown.drain_wait today");
        assertThatThrownBy(
                        () -> Setting.integer("kv.rangefeed.enabled", SettingScope.SYSTEM_VISIBLE))
                .hasMessage("setting kv.rangefeed.enabled is system-visible of type boolean, not"
                        + " system-visible of type integer");
        assertThatThrownBy(() -> Setting.bool("kv.rangefeed.enabled", SettingScope.APPLICATION))
                .hasMessageContaining("not application of type boolean");
    }

    @Test
    void when_anEnumerationIsSetByNumber_then_theWordIsStored() {
        SettingDefinition distsql = registry.require(SettingNames.DISTSQL);

        assertThat(distsql.canonical("0")).isEqualTo("off");
        assertThat(distsql.canonical("1")).isEqualTo("auto");
        assertThat(distsql.canonical("3")).isEqualTo("always");
        assertThat(registry.require(SettingNames.BREAKERS).canonical("2")).isEqualTo("all ranges");
        for (String wrong : List.of("4", "-1", "99999999999", "sometimes")) {
            assertThatThrownBy(() -> distsql.canonical(wrong))
                    .hasMessageContaining("expected one of off, auto, on, always");
        }
    }

    @Test
    void when_settingsAreReplaced_then_thoseWhoseValueChangedAreTold() {
        Setting<Duration> dead =
                Setting.duration("server.time_until_store_dead", SettingScope.APPLICATION);
        Setting<ByteSize> rate =
                Setting.bytes("kv.snapshot_rebalance.max_rate", SettingScope.SYSTEM_ONLY);
        LiveSettings live = new LiveSettings(SettingsSnapshot.EMPTY);
        List<Object> told = new ArrayList<>();
        live.onChange(dead, told::add);
        live.onChange(rate, told::add);
        assertThat(live.value(dead)).isEqualTo(Duration.ofMinutes(5));

        live.set(SettingsSnapshot.ofSystem(of(dead.name(), "1m30s")));
        live.set(SettingsSnapshot.ofSystem(of(dead.name(), "1m30s")));
        live.set(SettingsSnapshot.ofSystem(of(rate.name(), "8.0 MiB")));

        assertThat(told)
                .containsExactly(
                        Duration.ofSeconds(90), Duration.ofMinutes(5), new ByteSize(8 << 20));
        assertThat(live.value(rate)).isEqualTo(new ByteSize(8 << 20));
    }

    @Test
    void when_anApplicationSettingIsSetEverywhere_then_theMostSpecificValueCounts() {
        String name = "server.shutdown.transactions.timeout";
        TreeMap<String, String> none = new TreeMap<>();
        SettingsSnapshot.OperatorSettings nothing = SettingsSnapshot.OperatorSettings.NONE;
        SettingsSnapshot.OperatorSettings all =
                SettingsSnapshot.OperatorSettings.from(of(name, "1s"), none, of(name, "3s"));
        SettingsSnapshot.OperatorSettings both = SettingsSnapshot.OperatorSettings.from(
                of(name, "1s"), of(name, "2s"), of(name, "3s"));
        assertThat(SettingsSnapshot.of(none, nothing).value(name)).isEqualTo("10s");
        assertThat(SettingsSnapshot.of(of(name, "4s"), nothing).value(name)).isEqualTo("4s");
        assertThat(SettingsSnapshot.of(of(name, "4s"), all).value(name)).isEqualTo("3s");
        assertThat(SettingsSnapshot.of(of(name, "4s"), both).value(name)).isEqualTo("2s");
        // The system's own value of an application setting is nobody else's business.
        SettingsSnapshot.OperatorSettings systemOnly =
                SettingsSnapshot.OperatorSettings.from(of(name, "1s"), none, none);
        assertThat(SettingsSnapshot.of(none, systemOnly).value(name)).isEqualTo("10s");
    }

    @Test
    void when_aSystemVisibleSettingIsRead_then_theSystemsValueStandsWhereTheOwnOneWould() {
        String name = SettingNames.RANGEFEED;
        TreeMap<String, String> none = new TreeMap<>();
        SettingsSnapshot.OperatorSettings system =
                SettingsSnapshot.OperatorSettings.from(of(name, "true"), none, none);
        SettingsSnapshot.OperatorSettings overridden =
                SettingsSnapshot.OperatorSettings.from(of(name, "true"), of(name, "false"), none);
        assertThat(SettingsSnapshot.of(none, SettingsSnapshot.OperatorSettings.NONE)
                        .value(name))
                .isEqualTo("false");
        assertThat(SettingsSnapshot.of(none, system).value(name)).isEqualTo("true");
        assertThat(SettingsSnapshot.of(none, overridden).value(name)).isEqualTo("false");
        assertThat(SettingsSnapshot.of(none, system).origin(registry.require(name)))
                .isEqualTo("override");
    }
}
