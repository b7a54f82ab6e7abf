package io.biplane.sql.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.sql.types.SqlType;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

class CatalogDecoderTest {
    private final CatalogDecoder decoder = new CatalogDecoder();

    private static TableDescriptor table(long id, long version, String name) {
        return new TableDescriptor(
                id,
                version,
                name,
                List.of(new ColumnDescriptor(1, "k", SqlType.INT8, false, false, Optional.empty())),
                List.of(0));
    }

    private CatalogSnapshot decode(TableDescriptor... tables) {
        return decoder.catalog(Stream.of(tables).map(DescriptorCodec::encode).toList());
    }

    @Test
    void when_othersAreDroppedChangedAndCreated_then_anUnchangedTableIsNotDecodedAgain() {
        CatalogSnapshot before = decode(table(100, 1, "a"), table(101, 1, "b"), table(102, 1, "c"));
        CatalogSnapshot after = decode(table(101, 2, "e"), table(102, 1, "c"), table(103, 1, "d"));

        assertThat(after.tables()).extracting(TableDescriptor::name).containsExactly("e", "c", "d");
        assertThat(after.table(100)).isEmpty();
        assertThat(after.table(102)).containsSame(before.table(102).orElseThrow());
    }

    @Test
    void when_aRolledBackVersionIsWrittenAgain_then_theNewOneCounts() {
        decode(table(100, 2, "rolled_back"));

        assertThat(decode(table(100, 2, "committed")).tables())
                .extracting(TableDescriptor::name)
                .containsExactly("committed");
    }

    @Test
    void when_aBackupHasSeveralVersionsOfATable_then_theLastCounts() {
        assertThat(decode(table(101, 1, "b"), table(100, 1, "a"), table(101, 2, "c"))
                        .tables())
                .extracting(TableDescriptor::name)
                .containsExactly("a", "c");
    }
}
