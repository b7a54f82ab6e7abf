package io.biplane.storage.kill;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.random.SimRandom;
import io.biplane.kernel.host.Disk;
import io.biplane.storage.chronicle.ChronicleEntries;
import io.biplane.storage.chronicle.ChronicleSizing;
import io.biplane.storage.engine.ChronicleEngine;
import io.biplane.storage.engine.Engine;
import io.biplane.storage.engine.HeapEngine;
import io.biplane.storage.file.FileDisk;
import io.biplane.storage.file.RecordedCalls;
import io.biplane.storage.journal.ChronicleLogStore;
import io.biplane.storage.journal.DiskLogStore;
import io.biplane.storage.journal.LogStore;
import io.biplane.storage.journal.StoredEvent;
import io.biplane.testkit.FakeDisk;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A node's three stores on one disk that loses power, again and again: what a sync covered is
 * there, of the rest a prefix in each store, and every byte is what was written.
 */
class PowerLossTest {
    private static final Span ALL = new Span(Key.MIN, Key.MAX);
    private static final ChronicleSizing SMALL = new ChronicleSizing(1_000, 32, 256, 10);

    @TempDir
    Path folder;

    /** What the engine holds after each step, made by another engine that never loses anything. */
    private final Engine expected = HeapEngine.open(FakeDisk.immediate());

    private long expectedStep;

    /** The stores as one process has them. A step writes to each of them, in this order. */
    private record Stores(Disk disk, LogStore journal, Engine engine) {
        void write(long step) {
            record(step);
            journal.append(Workload.LOG, Workload.journalBatch(step));
            if (step % 20 == 0) {
                journal.deleteTo(Workload.LOG, Workload.deletedTo(step));
            }
            engine.apply(Workload.engineBatch(step));
        }

        private void record(long step) {
            disk.records().write("step", Long.toString(step).getBytes(US_ASCII));
        }

        long recorded() {
            return disk.records()
                    .read("step")
                    .map(text -> Long.parseLong(new String(text, US_ASCII)))
                    .orElse(0L);
        }

        long journaled() {
            return journal.highestSequenceNumber(Workload.LOG) / Workload.EVENTS_PER_BATCH;
        }

        /** Brings all three to the step that the furthest has. */
        void catchUp() {
            long furthest = Math.max(recorded(), Math.max(journaled(), Workload.applied(engine)));
            record(furthest);
            for (long step = journaled() + 1; step <= furthest; step++) {
                journal.append(Workload.LOG, Workload.journalBatch(step));
            }
            for (long step = Workload.applied(engine) + 1; step <= furthest; step++) {
                engine.apply(Workload.engineBatch(step));
            }
        }
    }

    private void check(Stores stores, boolean everyByte) {
        long applied = Workload.applied(stores.engine());
        while (expectedStep < applied) {
            expected.apply(Workload.engineBatch(++expectedStep));
        }
        assertThat(applied).isEqualTo(expectedStep);
        assertThat(stores.engine().usedBytes()).isEqualTo(expected.usedBytes());
        if (everyByte) {
            assertThat(stores.engine().checksum(ALL)).isEqualTo(expected.checksum(ALL));
            assertThat(stores.engine().localChecksum(ALL)).isEqualTo(expected.localChecksum(ALL));
        }
        List<StoredEvent> events = new ArrayList<>();
        stores.journal().replay(Workload.LOG, 1, Long.MAX_VALUE, Long.MAX_VALUE, events::add);
        long number = stores.journal().highestSequenceNumber(Workload.LOG) - events.size();
        for (StoredEvent event : events) {
            assertThat(event.sequenceNumber()).isEqualTo(++number);
            if (everyByte) {
                assertThat(event.payload().bytes()).isEqualTo(Workload.content("j", number));
            }
        }
    }

    @Test
    void when_aSimulatedDiskLosesPowerOften_then_whatWasSyncedIsThereAndTheRestIsAPrefix() {
        losePowerOfSimulated(500);
    }

    @Test
    @Tag("nightly")
    void when_aSimulatedDiskLosesPowerVeryOften_then_whatWasSyncedIsThereAndTheRestIsAPrefix() {
        losePowerOfSimulated(10_000);
    }

    private void losePowerOfSimulated(int losses) {
        FakeDisk disk = new FakeDisk();
        SimRandom random = new SimRandom(5, "power");
        int partial = 0;
        for (int loss = 0; loss < losses; loss++) {
            Stores stores = onSimulated(disk);
            stores.catchUp();
            disk.sync(outcome -> {});
            disk.completeSync(Disk.SyncOutcome.SYNCED);
            long synced = stores.recorded();
            for (int steps = random.nextInt(3); steps >= 0; steps--) {
                stores.write(stores.recorded() + 1);
            }
            long written = stores.recorded();
            disk.powerOffTearing(random);

            Stores left = onSimulated(disk);
            assertThat(left.recorded()).isBetween(synced, written);
            assertThat(left.journaled()).isBetween(synced, written);
            assertThat(Workload.applied(left.engine())).isBetween(synced, written);
            check(left, loss % 50 == 0);
            partial += left.recorded() != synced && left.recorded() != written ? 1 : 0;
        }
        assertThat(partial)
                .as("losses in the middle of what was written")
                .isGreaterThan(losses / 10);
    }

    private static Stores onSimulated(FakeDisk disk) {
        return new Stores(disk, new DiskLogStore(disk, "journal"), HeapEngine.open(disk));
    }

    /**
     * The same in files: behind some of the calls that the stores make, whatever a device may leave
     * is laid into a folder and opened.
     */
    @Test
    @Tag("slow")
    void when_powerIsLostBehindSomeCallsOfStoresInFiles_then_whatWasForcedIsThere()
            throws IOException {
        losePowerOfFiles(11);
    }

    @Test
    @Tag("nightly")
    void when_powerIsLostBehindEveryCallOfStoresInFiles_then_whatWasForcedIsThere()
            throws IOException {
        losePowerOfFiles(1);
    }

    private void losePowerOfFiles(int callsBetween) throws IOException {
        RecordedCalls calls = new RecordedCalls();
        Stores stores = inFiles(folder.resolve("first"), calls);
        List<long[]> forced = new ArrayList<>(); // calls made, step that was forced before
        List<Long> rows = new ArrayList<>(List.of(stores.engine().checksum(ALL)));
        for (long step = 1; step <= 40; step++) {
            stores.write(step);
            rows.add(stores.engine().checksum(ALL));
            if (step % 4 == 0) {
                stores.journal().syncer().sync(outcome -> {});
                stores.disk().sync(outcome -> {});
                forced.add(new long[] {calls.count(), step});
            }
        }
        SimRandom random = new SimRandom(6, "power-files");
        for (int count = calls.count(); count > 6; count -= callsBetween) {
            long synced = 0;
            for (long[] force : forced) {
                synced = force[0] <= count ? force[1] : synced;
            }
            Path left = folder.resolve("loss-" + count);
            calls.lay(left, count, random);
            Stores opened = inFiles(left, new RecordedCalls());
            assertThat(opened.recorded()).as("after %d calls", count).isBetween(synced, 40L);
            assertThat(opened.journaled()).as("after %d calls", count).isBetween(synced, 40L);
            assertThat(Workload.applied(opened.engine()))
                    .as("after %d calls", count)
                    .isBetween(synced, 40L);
            assertThat(opened.engine().checksum(ALL))
                    .isEqualTo(rows.get((int) Workload.applied(opened.engine())));
            opened.journal().close();
            opened.engine().close();
        }
    }

    private static Stores inFiles(Path directory, RecordedCalls calls) {
        FileDisk disk =
                FileDisk.open(directory, calls, new FileDisk.Threads(Runnable::run, Runnable::run));
        LogStore journal = new ChronicleLogStore(
                ChronicleEntries.inFile(directory, "journal", SMALL, "", calls), Runnable::run);
        return new Stores(disk, journal, ChronicleEngine.openFile(disk, SMALL));
    }
}
