package io.biplane.sql.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.base.key.Key;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.TxnOptions;
import io.biplane.sql.fixture.LogicTest;
import io.biplane.sql.fixture.MemoryKv;
import io.biplane.sql.fixture.TestServer;
import io.biplane.sql.types.KeyEncoding;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** What release 0.2.0 stored opens whole, and means the same in the format of today. */
class DescriptorCodecTest {
    private static final Path FOLDER = Path.of("src/test/resources/descriptors");

    private record Pair(Key key, Optional<byte[]> value) {}

    private static List<Pair> released() throws IOException {
        HexFormat hex = HexFormat.of();
        return Files.readAllLines(FOLDER.resolve("0.2.0.hex")).stream()
                .skip(1)
                .map(line -> line.split(" ", -1))
                .map(words -> new Pair(
                        Key.wrap(hex.parseHex(words[0])),
                        Optional.of(words[1]).filter(word -> !word.equals("-")).map(hex::parseHex)))
                .toList();
    }

    private static List<byte[]> releasedDescriptors() throws IOException {
        return released().stream()
                .filter(pair ->
                        CatalogKeys.descriptors(KeyEncoding.tenantPrefix(3)).contains(pair.key()))
                .flatMap(pair -> pair.value().stream())
                .toList();
    }

    @Test
    void when_aStoreOfTheReleaseIsOpened_then_itsTablesCanBeReadAndChanged() throws IOException {
        MemoryKv store = MemoryKv.immediate();
        KvTransaction load = store.begin(TxnOptions.EXPLICIT);
        for (Pair pair : released()) {
            pair.value()
                    .ifPresentOrElse(
                            value -> load.put(pair.key(), value), () -> load.delete(pair.key()));
        }
        assertThat(load.commit().isComplete()).isTrue();

        assertThat(new LogicTest(TestServer.over(store)).run(FOLDER.resolve("0.2.0.test")))
                .isEmpty();
    }

    @Test
    void when_aDescriptorOfTheReleaseIsWrittenAgain_then_nothingIsLost() throws IOException {
        int changing = 0;
        for (byte[] old : releasedDescriptors()) {
            CatalogSnapshot catalog = DescriptorCodec.catalog(List.of(old));
            for (DatabaseDescriptor database : catalog.databases()) {
                assertThat(DescriptorCodec.database(DescriptorCodec.encode(database)))
                        .isEqualTo(database);
            }
            for (TableDescriptor table : catalog.tables()) {
                byte[] bytes = DescriptorCodec.encode(table);
                assertThat(DescriptorCodec.decode(bytes)).isEqualTo(table);
                assertThat(DescriptorCodec.mayHaveChange(bytes))
                        .isEqualTo(table.change().isPresent());
                changing += table.change().isPresent() ? 1 : 0;
                assertThatThrownBy(() ->
                                DescriptorCodec.decode(Arrays.copyOf(bytes, bytes.length - 1)))
                        .hasMessageContaining("malformed table descriptor");
            }
        }
        assertThat(changing).isPositive();
    }
}
