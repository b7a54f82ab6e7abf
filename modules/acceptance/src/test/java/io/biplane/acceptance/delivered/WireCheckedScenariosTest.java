package io.biplane.acceptance.delivered;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.testbed.runner.BiplaneEngine;
import io.biplane.testbed.runner.fingerprint.RunFingerprint;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.file.Path;

/** Every delivered scenario is the recorded run when all messages are read from their bytes. */
@Tag("nightly")
class WireCheckedScenariosTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource("io.biplane.acceptance.delivered.DeliveredFiles#all")
    void when_messagesAreReadFromTheirBytes_then_theRunIsTheRecordedOne(Path file)
            throws Exception {
        RunFingerprint run =
                RunFingerprint.of(new BiplaneEngine(true), file, 1, folder, Runnable::run);
        assertThat(DeliveredFiles.lines(file, run))
                .isNotEmpty()
                .isEqualTo(DeliveredFiles.recordedLines(file));
    }
}
