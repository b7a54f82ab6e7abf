package io.biplane.gateway.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.gateway.secret.Entropy;
import io.biplane.kernel.inbox.RecordedInput;
import io.biplane.sql.types.Bytes;
import io.biplane.testbed.border.BorderInput;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

class RecordingTest {
    private static final SessionPlan PLAN = new SessionPlan(
            "build",
            "demo --nodes 3",
            "scenario: x\n",
            7,
            "demoapp",
            List.of(new SessionPlan.Statement("system", "SELECT 1")),
            Optional.empty(),
            Optional.of(1_800_000_000L));

    private static final List<RecordedInput> INPUTS = List.of(
            new RecordedInput(
                    10,
                    5,
                    "sockets",
                    new BorderInput.Connected(1, "n1", false, new Entropy().connectionSecrets())),
            new RecordedInput(
                    11, 5, "sockets", new BorderInput.Received(1, Bytes.wrap(new byte[] {0, -1}))),
            new RecordedInput(12, 6, "sockets", new BorderInput.Read(1, 70_000)),
            new RecordedInput(13, 7, "console", "\\time pause"),
            new RecordedInput(300, 1L << 50, "sockets", new BorderInput.HungUp(1)));

    @TempDir
    Path folder;

    private Path record(String name) {
        Path file = folder.resolve(name);
        try (Recorder recorder = new Recorder(file, PLAN, AssertionError::new)) {
            recorder.mark(new Mark(10, 5, 1));
            INPUTS.forEach(recorder::input);
            recorder.mark(new Mark(400, 1L << 51, -2));
        }
        return file;
    }

    @Test
    void when_aSessionIsRead_then_itIsWhatWasWritten() {
        RecordedSession read = RecordedSession.read(record("a"));
        assertThat(read.plan()).isEqualTo(PLAN);
        assertThat(read.inputs()).isEqualTo(INPUTS);
        assertThat(read.marks()).containsExactly(new Mark(10, 5, 1), new Mark(400, 1L << 51, -2));
    }

    /** In the bytes of release 0.2.0: psql at the load balancer, psql at a unix socket, a line. */
    @Test
    void when_aRecordingIsOfFormat1_then_itOpensWhole() throws Exception {
        RecordedSession read = RecordedSession.read(
                Path.of(getClass().getResource("/recording-1/session").toURI()));
        List<Object> inputs = read.inputs().stream().map(RecordedInput::payload).toList();

        assertThat(read.plan().home()).isEqualTo("demoapp");
        assertThat(inputs)
                .filteredOn(BorderInput.Connected.class::isInstance)
                .map(BorderInput.Connected.class::cast)
                .map(connected -> connected.node() + " " + connected.isLocal())
                .containsExactly(" false", "n1 true");
        assertThat(inputs).filteredOn(BorderInput.Received.class::isInstance).hasSize(6);
        assertThat(inputs).contains("ALTER USER ada PASSWORD 'from-prompt'");
    }

    @Test
    void when_othersLook_then_theFileIsClosedToThem() throws IOException {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(record("a"))))
                .isEqualTo("rw-------");
    }

    /** Whatever the writer's death leaves of its end, what is before the last whole mark counts. */
    @Test
    void when_theEndIsTorn_then_theSessionIsKnownUpToTheLastWholeMark() throws IOException {
        byte[] whole = Files.readAllBytes(record("a"));
        Path torn = folder.resolve("torn");
        int read = 0;
        for (int length = 1; length < whole.length; length++) {
            Files.write(torn, Arrays.copyOf(whole, length));
            try {
                RecordedSession session = RecordedSession.read(torn);
                assertThat(session.inputs())
                        .isEqualTo(session.marks().size() == 1 ? List.of() : INPUTS);
                read++;
            } catch (UnreadableRecording early) {
                assertThat(read).as("readable before byte %d", length).isZero();
            }
        }
        assertThat(read).isPositive();
    }

    @Test
    void when_itGoesOnElsewhere_then_theOtherFileHasAllOfIt() throws IOException {
        Path first = folder.resolve("first");
        Path second = folder.resolve("second");
        try (Recorder recorder = new Recorder(first, PLAN, AssertionError::new)) {
            recorder.mark(new Mark(10, 5, 1));
            INPUTS.subList(0, 2).forEach(recorder::input);
            recorder.goOnAt(second);
            INPUTS.subList(2, 5).forEach(recorder::input);
            recorder.mark(new Mark(400, 1L << 51, -2));
        }
        assertThat(RecordedSession.read(second).inputs()).isEqualTo(INPUTS);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(second)))
                .isEqualTo("rw-------");
        assertThat(RecordedSession.isAt(first)).isTrue();
    }

    @Test
    void when_theOtherFileIsTheSameOrCannotBeMade_then_itGoesOnWhereItIs() throws IOException {
        Path first = folder.resolve("first");
        List<String> troubles = new ArrayList<>();
        try (Recorder recorder = new Recorder(first, PLAN, troubles::add)) {
            INPUTS.subList(0, 2).forEach(recorder::input);
            recorder.goOnAt(first);
            recorder.goOnAt(first.resolve("within a file"));
            INPUTS.subList(2, 5).forEach(recorder::input);
            recorder.mark(new Mark(400, 1L << 51, -2));
        }
        assertThat(RecordedSession.read(first).inputs()).isEqualTo(INPUTS);
        assertThat(troubles).singleElement().asString().startsWith("cannot record to");
    }

    @Test
    void when_itIsNoRecording_then_itSaysSo() throws IOException {
        Path text = Files.writeString(folder.resolve("text"), "scenario: x\n");
        assertThat(RecordedSession.isAt(text)).isFalse();
        assertThatThrownBy(() -> RecordedSession.read(text))
                .isInstanceOf(UnreadableRecording.class);
    }
}
