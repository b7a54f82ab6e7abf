package io.biplane.gateway.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.gateway.recording.RecordedSession;
import io.biplane.testkit.ChildJvm;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A session whose process is killed is known up to what was synced about a second before. */
@Tag("slow")
class KilledSessionTest {
    @TempDir
    Path folder;

    @Test
    void when_theProcessIsKilledWhileItRecords_then_theSessionCanBeReplayed() throws Exception {
        Path file = folder.resolve("killed");
        Process child = ChildJvm.of(
                        ServeMain.class,
                        List.of("-Xss4m", "-XX:TieredStopAtLevel=1"),
                        List.of(file.toString()))
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        int answered = 0;
        long beganAtNanos = 0;
        try (BufferedReader lines = new BufferedReader(
                new InputStreamReader(child.getInputStream(), StandardCharsets.UTF_8))) {
            while (answered == 0
                    || System.nanoTime() - beganAtNanos < TimeUnit.SECONDS.toNanos(3)) {
                String line = lines.readLine();
                assertThat(line).isNotNull();
                if (line.equals("?column?")) {
                    beganAtNanos = answered++ == 0 ? System.nanoTime() : beganAtNanos;
                }
            }
        } finally {
            child.destroyForcibly().waitFor();
        }
        RecordedSession session = RecordedSession.read(file);
        assertThat(session.inputs()).hasSizeGreaterThan(answered / 3);
        try (Replay replay = new Replay(session)) {
            while (replay.hasNext()) {
                replay.step();
            }
            assertThat(replay.simulation().trace().digest())
                    .isEqualTo(session.end().digest());
        }
    }
}
