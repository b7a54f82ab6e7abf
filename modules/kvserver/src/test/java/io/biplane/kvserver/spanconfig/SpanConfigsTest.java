package io.biplane.kvserver.spanconfig;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.settings.zone.SpanConfig;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Map;
import java.util.TreeMap;

class SpanConfigsTest {
    private static final SpanConfig DEFAULTS = SpanConfig.of(3, 100);
    private static final SpanConfig FIVE = SpanConfig.of(5, 200);

    private static Key table(long tenant, long table) {
        return TenantKeys.table(new TenantId(tenant), table);
    }

    private static SpanConfigs of(Map<Key, SpanConfig> records) {
        return new SpanConfigs(DEFAULTS, new TreeMap<>(records));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 10, 109, 255})
    void a_record_ends_with_its_virtual_cluster(long tenant) {
        SpanConfigs configs = of(Map.of(table(tenant, 104), FIVE));
        assertThat(configs.at(table(tenant, 103))).isEqualTo(DEFAULTS);
        assertThat(configs.at(table(tenant, 9_999))).isEqualTo(FIVE);
        assertThat(configs.at(TenantKeys.prefix(new TenantId(tenant + 1)))).isEqualTo(DEFAULTS);
        assertThat(configs.at(table(tenant + 1, 104))).isEqualTo(DEFAULTS);
    }

    @Test
    void a_range_is_split_only_where_the_configuration_changes_and_a_split_is_allowed() {
        SpanConfigs configs =
                of(Map.of(table(3, 5), FIVE, table(3, 104), FIVE, table(3, 105), DEFAULTS));
        Span all = TenantKeys.span(new TenantId(3));
        assertThat(configs.firstBorder(all)).contains(table(3, 105));
        assertThat(configs.firstBorder(new Span(table(3, 105), all.end()))).isEmpty();
        assertThat(configs.gcTtlNanos(all)).as("the longest until it is split").isEqualTo(200);
    }
}
