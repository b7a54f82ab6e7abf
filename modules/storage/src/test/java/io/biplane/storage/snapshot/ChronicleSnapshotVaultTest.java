package io.biplane.storage.snapshot;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.storage.chronicle.ChronicleEntries;
import io.biplane.storage.chronicle.ChronicleSizing;
import io.biplane.storage.codec.SerializedPayload;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

class ChronicleSnapshotVaultTest {
    /** Its bytes would be those of {@code user-?}. */
    @Test
    void when_anIdEndsAmidACharacter_then_itIsRefused(@TempDir Path directory) {
        StoredSnapshot snapshot =
                new StoredSnapshot(1, 0, new SerializedPayload(1, "", new byte[0]));
        try (SnapshotVault vault = new ChronicleSnapshotVault(
                ChronicleEntries.inFile(directory, "s", new ChronicleSizing(1_000, 24, 512, 1)),
                Runnable::run)) {
            vault.save("user-😀", snapshot);

            assertThatThrownBy(() -> vault.save("user-😀".substring(0, 6), snapshot))
                    .hasMessageContaining("half a surrogate pair");
        }
    }
}
