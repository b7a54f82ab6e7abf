package io.biplane.sql.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.key.Key;
import io.biplane.sql.types.KeyEncoding;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CatalogKeysTest {
    @ParameterizedTest
    @CsvSource({"1, 104", "3, 104", "300, 100000"})
    void when_aTableIsMarked_then_theMarkersKeyAloneLeadsToItsDescriptor(long tenant, long table) {
        Key prefix = KeyEncoding.tenantPrefix(tenant);

        assertThat(CatalogKeys.markedDescriptor(prefix, CatalogKeys.unleasable(prefix, table)))
                .isEqualTo(CatalogKeys.descriptor(prefix, table));
    }
}
