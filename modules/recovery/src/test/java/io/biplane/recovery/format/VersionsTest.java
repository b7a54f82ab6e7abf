package io.biplane.recovery.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.KeyVersion;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;

class VersionsTest {
    private static final int KEYS = 20;
    private static final int TIMES = 6;

    /** Some keys are prefixes of others. */
    private static Key key(int number) {
        return number % 2 == 0
                ? Key.wrap(new byte[] {(byte) (120 + number)})
                : key(number - 1).next();
    }

    private static List<String> print(List<KeyVersion> versions) {
        return versions.stream()
                .map(version -> version.key() + "@" + version.at() + "="
                        + version.value().map(Arrays::toString))
                .toList();
    }

    @Test
    void when_historiesAreMergedAndStored_then_eachTimeReadsAsAMapThatWasChangedInOrder() {
        Random random = new Random(1);
        TreeMap<Key, KeyVersion> live = new TreeMap<>();
        List<List<KeyVersion>> layers = new ArrayList<>();
        TreeMap<Timestamp, List<KeyVersion>> expected = new TreeMap<>();
        for (int step = 1; step <= TIMES; step++) {
            Timestamp at = new Timestamp(1_000L * (step / 2), step % 2);
            List<KeyVersion> layer = new ArrayList<>();
            for (int number : random.ints(KEYS / 2, 0, KEYS).distinct().sorted().toArray()) {
                KeyVersion version = new KeyVersion(
                        key(number),
                        at,
                        random.nextInt(3) == 0
                                ? Optional.empty()
                                : Optional.of(new byte[random.nextInt(3)]));
                layer.add(version);
                live.compute(
                        version.key(), (key, old) -> version.value().isPresent() ? version : null);
            }
            layers.add(layer);
            expected.put(at, List.copyOf(live.values()));
        }

        List<KeyVersion> stored =
                FileKind.DATA.read("x", DataFile.encode(Versions.merge(layers)), Versions::read);

        Span span = new Span(key(3), key(12));
        expected.forEach((at, rows) -> {
            assertThat(print(Versions.liveAt(stored, at))).isEqualTo(print(rows));
            assertThat(print(Versions.liveAt(Versions.within(stored, span), at)))
                    .isEqualTo(print(rows.stream()
                            .filter(row -> span.contains(row.key()))
                            .toList()));
        });
    }

    @Test
    void when_keysAreOutOfOrder_then_theFileIsDamaged() {
        byte[] file = DataFile.encode(List.of(
                new KeyVersion(key(2), Timestamp.of(1), Optional.empty()),
                new KeyVersion(key(1), Timestamp.of(1), Optional.empty())));

        assertThatThrownBy(() -> FileKind.DATA.read("x", file, Versions::read))
                .hasMessageContaining("out of order");
    }
}
