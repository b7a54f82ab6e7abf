package io.biplane.sqlserver.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.key.Key;
import io.biplane.kv.api.KvResponse.Row;
import io.biplane.sql.catalog.CatalogKeys;
import io.biplane.sql.catalog.Comments;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.DescriptorCodec;
import io.biplane.sql.privilege.DatabaseAccess;
import io.biplane.sql.types.KeyEncoding;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;

class DescriptorVersionsTest {
    private final DescriptorVersions earlier = versions(row(1, 1), row(2, 1), row(4, 7));

    private static Key key(long id) {
        return CatalogKeys.descriptor(KeyEncoding.tenantPrefix(3), id);
    }

    private static Row row(long id, long version) {
        return new Row(
                key(id),
                DescriptorCodec.encode(new DatabaseDescriptor(
                        id,
                        "d",
                        version,
                        DatabaseAccess.OF_ROOT,
                        Comments.NONE,
                        Optional.empty())));
    }

    private static DescriptorVersions versions(Row... rows) {
        return new DescriptorVersions(List.of(rows));
    }

    @Test
    void onlyKeysThatWereReadAndKeptHaveAVersion() {
        assertThat(earlier.of(key(4))).hasValue(7);
        assertThat(earlier.of(key(3))).isEmpty();
        assertThat(earlier.without(List.of(key(4)))).isEqualTo(versions(row(1, 1), row(2, 1)));
    }

    @Test
    void newKeysAndNewVersionsAreChanges() {
        DescriptorVersions later = versions(row(2, 2), row(3, 7), row(4, 7), row(5, 1));

        assertThat(later.changedSince(earlier))
                .extracting(Row::key)
                .containsExactly(key(2), key(3), key(5));
    }

    @Test
    void anyDifferenceMakesThemUnequal() {
        assertThat(earlier)
                .isEqualTo(versions(row(1, 1), row(2, 1), row(4, 7)))
                .isNotEqualTo(versions(row(1, 1), row(2, 1), row(4, 7), row(5, 1)))
                .isNotEqualTo(versions(row(1, 1), row(3, 1), row(4, 7)))
                .isNotEqualTo(versions(row(1, 1), row(2, 2), row(4, 7)));
    }
}
