package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.fingerprint.RunFingerprint;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;

/**
 * A run in which every message between hosts is read back from its bytes is the same run: nothing
 * is shared between hosts, and no codec loses anything. Each build has golden runs, and a tenth of
 * the delivered scenarios, read their bytes.
 */
@Tag("nightly")
class WireCheckTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"faults/kill-leaseholder.yaml"})
    void when_messagesAreReadFromTheirBytes_then_runsAndFilesAreTheSame(String name)
            throws Exception {
        Path file = Path.of("../../scenarios").resolve(name);

        RunFingerprint told = run(file, false);
        RunFingerprint read = run(file, true);

        assertThat(told.lines()).isNotEmpty();
        assertThat(read.lines()).isEqualTo(told.lines());
    }

    private RunFingerprint run(Path file, boolean isWireChecked) throws Exception {
        return RunFingerprint.of(
                new BiplaneEngine(isWireChecked),
                file,
                3,
                folder.resolve("run-" + isWireChecked),
                Runnable::run);
    }
}
