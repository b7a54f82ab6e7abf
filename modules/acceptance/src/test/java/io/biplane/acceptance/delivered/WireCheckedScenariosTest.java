package io.biplane.acceptance.delivered;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.BiplaneEngine;
import io.biplane.runner.fingerprint.RunFingerprint;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.file.Path;
import java.util.List;

/** Decoding every message from its bytes changes nothing in the run of a bundled scenario. */
@Tag("nightly")
class WireCheckedScenariosTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource("io.biplane.acceptance.delivered.DeliveredFiles#all")
    void when_messagesAreReadFromTheirBytes_then_theRunIsTheSame(Path file) throws Exception {
        assertThat(lines(file, true)).isNotEmpty().isEqualTo(lines(file, false));
    }

    private List<String> lines(Path file, boolean isWireChecked) throws Exception {
        Path own = folder.resolve(String.valueOf(isWireChecked));
        return RunFingerprint.of(new BiplaneEngine(isWireChecked), file, 1, own, Runnable::run)
                .lines();
    }
}
