package io.biplane.acceptance.delivered;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.testbed.runner.BiplaneEngine;
import io.biplane.testbed.runner.fingerprint.RunFingerprint;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Every delivered scenario is the recorded run when all messages are read from their bytes. */
@Tag("nightly")
class WireCheckedScenariosTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource("io.biplane.acceptance.delivered.DeliveredScenariosTest#files")
    void when_messagesAreReadFromTheirBytes_then_theRunIsTheRecordedOne(Path file)
            throws Exception {
        RunFingerprint run =
                RunFingerprint.of(new BiplaneEngine(true), file, 1, folder, Runnable::run);
        List<String> recorded = Files.readAllLines(DeliveredScenariosTest.DIGESTS).stream()
                .filter(line -> line.startsWith(file.getFileName() + " "))
                .toList();
        assertThat(recorded).isNotEmpty();
        assertThat(FingerprintPrinter.lines(file, 1, run).stream()
                        .filter(line ->
                                DeliveredScenariosTest.KEPT.matcher(line).find())
                        .toList())
                .isEqualTo(recorded);
    }
}
