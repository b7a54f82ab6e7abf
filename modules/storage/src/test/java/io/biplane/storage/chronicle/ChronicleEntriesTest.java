package io.biplane.storage.chronicle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.biplane.storage.file.RecordedCalls;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Entries in files, on a disk that is not as it should be. */
class ChronicleEntriesTest {
    private static final ChronicleSizing SMALL = new ChronicleSizing(1_000, 16, 16, 1);
    private static final byte[] KEY = "\0the-key".getBytes(ISO_8859_1);
    private static final byte[] VALUE = "the-value".getBytes(ISO_8859_1);

    @TempDir
    Path directory;

    /**
     * The first byte of a key says whether it is an entry's or a piece's; the last is the header.
     */
    @ParameterizedTest
    @ValueSource(strings = {"\0the-key", "the-key", "the-value", "VanillaChronicleMap"})
    void when_aClosedMapIsDamaged_then_itIsMadeAnewFromTheLog(String place) throws IOException {
        try (ChronicleEntries entries = ChronicleEntries.inFile(directory, "s", SMALL)) {
            entries.put(KEY, VALUE);
        }
        Path map = directory.resolve("s.map");
        byte[] bytes = Files.readAllBytes(map);
        bytes[new String(bytes, ISO_8859_1).indexOf(place)] ^= 2;
        Files.write(map, bytes);

        try (ChronicleEntries entries = ChronicleEntries.inFile(directory, "s", SMALL)) {
            List<byte[]> keys = new ArrayList<>();
            entries.forEach((key, unusedBytes) -> keys.add(key));
            assertThat(keys).containsExactly(KEY);
            assertThat(entries.get(KEY)).contains(VALUE);
        }
        try (ChronicleEntries entries = ChronicleEntries.inFile(directory, "s", SMALL)) {
            assertThat(entries.wasRecovered()).isFalse();
        }
    }

    @Test
    void when_theDiskIsNearlyFull_then_nothingIsPutUntilThereIsRoom() throws IOException {
        RecordedCalls calls = RecordedCalls.from(directory);
        try (ChronicleEntries entries = ChronicleEntries.inFile(directory, "s", SMALL, "", calls)) {
            calls.leave(1 << 20);
            assertThat(entries.put(KEY, VALUE)).isFalse();
            assertThat(entries.get(KEY)).isEmpty();
            calls.leave(1 << 30);
            assertThat(entries.put(KEY, VALUE)).isTrue();
        }
    }

    @Test
    void when_aFullDiskHoldsWhatWasRemoved_then_theLogIsCleanedToMakeRoom() throws IOException {
        RecordedCalls calls = RecordedCalls.from(directory);
        ChronicleSizing sizing = new ChronicleSizing(4_000, 16, 16_384, 1);
        try (ChronicleEntries entries =
                ChronicleEntries.inFile(directory, "s", sizing, "", calls)) {
            for (byte i = 0; i < 5; i++) {
                assertThat(entries.put(new byte[] {0, i}, new byte[8 << 20])).isTrue();
            }
            for (byte i = 0; i < 5; i++) {
                entries.remove(new byte[] {0, i});
            }
            calls.leave(15 << 20);

            assertThat(entries.put(KEY, VALUE)).isTrue();
        }
    }

    @Test
    void when_theLogOfAClosedMapIsDamaged_then_itIsMadeAnewFromTheMap() throws IOException {
        try (ChronicleEntries entries = ChronicleEntries.inFile(directory, "s", SMALL)) {
            entries.put(KEY, VALUE);
        }
        Path log = directory.resolve("s.log.1");
        byte[] bytes = Files.readAllBytes(log);
        bytes[new String(bytes, ISO_8859_1).indexOf("the-value")] ^= 2;
        Files.write(log, bytes);

        ChronicleEntries.inFile(directory, "s", SMALL).abandon();

        try (ChronicleEntries entries = ChronicleEntries.inFile(directory, "s", SMALL)) {
            assertThat(entries.wasRecovered()).isTrue();
            assertThat(entries.get(KEY)).contains(VALUE);
        }
    }

    @Test
    void when_theLogHoldsMoreThanItsMapTakes_then_theMapIsMadeLarger() throws IOException {
        ChronicleEntries large =
                ChronicleEntries.inFile(directory, "s", new ChronicleSizing(8_000, 16, 16, 1));
        for (int i = 0; i < 5_000; i++) {
            assertThat(large.put(("\0key-" + i).getBytes(ISO_8859_1), VALUE)).isTrue();
        }
        large.abandon();
        Files.delete(directory.resolve("s.state"));
        Files.copy(directory.resolve("s.log.1"), directory.resolve("s.log.1.bak"));

        try (ChronicleEntries entries = ChronicleEntries.inFile(directory, "s", SMALL)) {
            List<byte[]> keys = new ArrayList<>();
            entries.forEach((key, unusedBytes) -> keys.add(key));
            assertThat(keys).hasSize(5_000);
        }
    }

    @Test
    void when_aFileOfTheLogIsGone_andThereIsNoRoomAtFirst_then_theMapIsKeptUntilThereIs()
            throws IOException {
        for (int life = 0; life < 3; life++) {
            try (ChronicleEntries entries = ChronicleEntries.inFile(directory, "s", SMALL)) {
                entries.put(new byte[] {0, (byte) life}, VALUE);
            }
        }
        Files.delete(directory.resolve("s.log.2"));
        RecordedCalls calls = RecordedCalls.from(directory);
        calls.leave(1 << 20);
        assertThatThrownBy(() -> ChronicleEntries.inFile(directory, "s", SMALL, "", calls))
                .hasStackTraceContaining("is recreated once the disk has");

        ChronicleEntries.inFile(directory, "s", SMALL).abandon();

        try (ChronicleEntries entries = ChronicleEntries.inFile(directory, "s", SMALL)) {
            assertThat(entries.get(new byte[] {0, 1})).contains(VALUE);
        }
    }
}
