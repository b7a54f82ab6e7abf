package io.biplane.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.storage.chronicle.ChronicleEntries;
import io.biplane.storage.chronicle.ChronicleSizing;
import io.biplane.storage.codec.SerializedPayload;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;

/** Deleted events make room, also when there is none left. */
class FullJournalTest {
    private static void append(LogStore store) {
        long number = store.highestSequenceNumber("p") + 1;
        SerializedPayload payload = new SerializedPayload(1, "", new byte[0]);
        store.append("p", new EventBatch(List.of(new StoredEvent(number, "", "", payload))));
    }

    @Test
    void when_aJournalIsFull_then_itCanBeEmptied(@TempDir Path directory) {
        ChronicleSizing sizing = new ChronicleSizing(1_000, 24, 512, 1);
        try (LogStore store = new ChronicleLogStore(
                ChronicleEntries.inFile(directory, "j", sizing), Runnable::run)) {
            assertThatThrownBy(() -> {
                        for (int i = 0; i < 1_000_000; i++) {
                            append(store);
                        }
                    })
                    .isInstanceOf(LogWriteException.class);
            long highest = store.highestSequenceNumber("p");

            store.deleteTo("p", highest);
            append(store);

            assertThat(store.highestSequenceNumber("p")).isEqualTo(highest + 1);
        }
    }

    /** Its bytes would be those of {@code user-?}. */
    @Test
    void when_anIdEndsAmidACharacter_then_itIsRefused(@TempDir Path directory) {
        EventBatch batch = new EventBatch(
                List.of(new StoredEvent(1, "", "", new SerializedPayload(1, "", new byte[0]))));
        try (LogStore store = new ChronicleLogStore(
                ChronicleEntries.inFile(directory, "j", new ChronicleSizing(1_000, 24, 512, 1)),
                Runnable::run)) {
            store.append("user-😀", batch);

            assertThatThrownBy(() -> store.append("user-😀".substring(0, 6), batch))
                    .hasMessageContaining("half a surrogate pair");
        }
    }
}
