package io.biplane.acceptance.delivered;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.fingerprint.RunFingerprint;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.file.Path;

/** The files that {@link DeliveredScenariosTest} leaves out for their length. */
@Tag("slow")
class LongScenariosTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource("io.biplane.acceptance.delivered.DeliveredFiles#thorough")
    void each_passes(Path file) throws Exception {
        RunFingerprint run = RunFingerprint.of(file, 1, folder);

        assertThat(run.complaints()).isEmpty();
        assertThat(run.ending()).isEqualTo(RunFingerprint.Ending.PASSED);
    }
}
