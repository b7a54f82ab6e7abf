package io.biplane.storage.kill;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.random.SimRandom;
import io.biplane.storage.chronicle.Precompiled;
import io.biplane.storage.engine.Engine;
import io.biplane.storage.engine.HeapEngine;
import io.biplane.storage.journal.ChronicleLogStore;
import io.biplane.storage.journal.StoredEvent;
import io.biplane.testkit.ChildJvm;
import io.biplane.testkit.FakeDisk;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A child JVM that writes to journal and engine files is killed at random points (SIGKILL), again
 * and again on the same files. After each kill the files open, every acknowledged batch is there,
 * and none is torn.
 */
class KillTest {
    /** About. */
    private static final long BYTES_PER_ACKNOWLEDGEMENT = 6;

    private static final Span ALL = new Span(Key.MIN, Key.MAX);

    @TempDir
    Path directory;

    /** Steps the child acknowledged last. */
    private long journalAcknowledged;

    private long engineAcknowledged;

    /** What the engine must hold after the steps of {@link #expectedSteps}. */
    private final Engine expected = HeapEngine.open(FakeDisk.immediate());

    private long expectedSteps;

    @Test
    @Tag("slow")
    void when_theWriterIsKilledAtRandomPoints_then_acknowledgedBatchesAreWholeAndThere()
            throws Exception {
        killRepeatedly(3);
    }

    @Test
    @Tag("nightly")
    void when_theWriterIsKilledVeryOften_then_acknowledgedBatchesAreWholeAndThere()
            throws Exception {
        killRepeatedly(200);
    }

    private void killRepeatedly(int kills) throws Exception {
        SimRandom random = new SimRandom(11, "kill");
        for (int kill = 0; kill < kills; kill++) {
            runAndKillAfter(1 + random.nextInt(3_000));
            checkJournal();
            checkEngine();
        }
    }

    /** Lets the child acknowledge some more steps, then kills it while it goes on writing. */
    private void runAndKillAfter(int acknowledgements) throws Exception {
        Path file = directory.resolve("acknowledged");
        Path errors = directory.resolve("errors");
        long enough = size(file) + acknowledgements * BYTES_PER_ACKNOWLEDGEMENT;
        Process child = ChildJvm.of(
                        Precompiled.CLASS_PATH,
                        KilledWriter.class,
                        List.of("-XX:TieredStopAtLevel=1", "-Xmx256m"),
                        List.of(directory.toString()))
                .redirectError(errors.toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        // The child is polled, not followed: where it is when the signal comes is left to chance.
        while (size(file) < enough) {
            assertThat(child.waitFor(1, TimeUnit.MILLISECONDS))
                    .as(() -> "ended by itself: " + text(errors))
                    .isFalse();
        }
        child.destroyForcibly();
        assertThat(child.waitFor()).as("killed by signal 9").isEqualTo(128 + 9);
        Files.readAllLines(file, US_ASCII).forEach(this::note);
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException unreadable) {
            return unreadable.toString();
        }
    }

    private static long size(Path file) throws IOException {
        return Files.exists(file) ? Files.size(file) : 0;
    }

    private void note(String line) {
        if (line.startsWith("J")) {
            journalAcknowledged = Long.parseLong(line.substring(1));
        } else if (line.startsWith("E")) {
            engineAcknowledged = Long.parseLong(line.substring(1));
        }
    }

    private void checkJournal() {
        try (ChronicleLogStore journal = Workload.openJournal(directory)) {
            long highest = journal.highestSequenceNumber(Workload.LOG);
            assertThat(highest % Workload.EVENTS_PER_BATCH).as("no torn batch").isZero();
            long steps = highest / Workload.EVENTS_PER_BATCH;
            assertThat(steps).isBetween(journalAcknowledged, journalAcknowledged + 1);
            List<StoredEvent> events = new ArrayList<>();
            journal.replay(Workload.LOG, 1, Long.MAX_VALUE, Long.MAX_VALUE, events::add);
            long first = events.get(0).sequenceNumber();
            assertThat(first)
                    .isIn(
                            Workload.deletedTo(journalAcknowledged) + 1,
                            Workload.deletedTo(steps) + 1);
            assertThat(events).hasSize((int) (highest - first + 1));
            for (StoredEvent event : events) {
                assertThat(event.sequenceNumber()).isEqualTo(first++);
                assertThat(event.payload().bytes())
                        .isEqualTo(Workload.content("j", event.sequenceNumber()));
            }
        }
    }

    private void checkEngine() {
        try (Engine engine = Workload.openEngine(directory)) {
            long applied = Workload.applied(engine);
            assertThat(applied).isBetween(engineAcknowledged, engineAcknowledged + 1);
            while (expectedSteps < applied) {
                expected.apply(Workload.engineBatch(++expectedSteps));
            }
            assertThat(engine.usedBytes()).isEqualTo(expected.usedBytes());
            assertThat(engine.checksum(ALL)).isEqualTo(expected.checksum(ALL));
            assertThat(engine.localChecksum(ALL)).isEqualTo(expected.localChecksum(ALL));
        }
    }
}
