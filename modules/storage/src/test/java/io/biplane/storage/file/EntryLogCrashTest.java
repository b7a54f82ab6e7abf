package io.biplane.storage.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.base.random.SimRandom;
import io.biplane.kernel.host.DamagedStoreException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Power is lost behind every single call that a log has made, with any of the writes that were not
 * forced missing or torn: what is left is always as after one of the changes since the last force.
 */
class EntryLogCrashTest {
    private static final int SEGMENT_BYTES = 2_000;

    @TempDir
    Path folder;

    /** Entries, and the log of their changes. */
    private static final class Store implements EntryLog.Replay {
        private final TreeMap<byte[], byte[]> entries = new TreeMap<>(Arrays::compareUnsigned);
        private final EntryLog log;
        private long liveBytes;

        Store(FileCalls calls, Path directory) throws IOException {
            log = EntryLog.replay(calls, directory, "rows", this, SEGMENT_BYTES);
        }

        @Override
        public void put(byte[] key, byte[] value) {
            remove(key);
            entries.put(key, value);
            liveBytes += key.length + value.length;
        }

        @Override
        public void remove(byte[] key) {
            byte[] before = entries.remove(key);
            liveBytes -= before == null ? 0 : key.length + before.length;
        }

        void change(SimRandom random) {
            // Most changes meet a few entries; others lie long enough to be cleaned.
            byte[] key = {(byte) (random.chance(0.9) ? random.nextInt(8) : 8 + random.nextInt(20))};
            if (entries.containsKey(key)) {
                remove(key);
                log.remove(key);
            } else {
                byte[] value = new byte[8 + random.nextInt(200)];
                ByteBuffer.wrap(value).putLong(random.nextLong());
                put(key, value);
                log.put(key, value);
                log.tidy(liveBytes, wanted -> Optional.ofNullable(entries.get(wanted)));
            }
        }

        /** Equal for equal entries. */
        int state() {
            int state = 1;
            for (var entry : entries.entrySet()) {
                state = 31 * state + Arrays.hashCode(entry.getKey());
                state = 31 * state + Arrays.hashCode(entry.getValue());
            }
            return state;
        }
    }

    /** After so many calls the states from {@code first} on were possible. */
    private record Seen(int calls, int first) {}

    @Test
    void when_powerIsLostBehindAnyCall_then_nothingForcedIsMissingOrOutOfOrder()
            throws IOException {
        losePower(200, 1);
    }

    @Test
    @Tag("nightly")
    void when_powerIsLostBehindAnyCallVeryOften_then_nothingForcedIsMissingOrOutOfOrder()
            throws IOException {
        losePower(400, 20);
    }

    private void losePower(int steps, int lossesPerCall) throws IOException {
        RecordedCalls calls = new RecordedCalls();
        Path directory = Files.createDirectories(folder.resolve("first"));
        Store store = new Store(calls, directory);
        SimRandom random = new SimRandom(3, "entry-log");
        List<Integer> states = new ArrayList<>(List.of(store.state()));
        List<Seen> seen = new ArrayList<>(List.of(new Seen(0, 0)));
        for (int step = 0; step < steps; step++) {
            if (random.nextInt(6) == 0) {
                store.log.force();
                seen.add(new Seen(calls.count(), states.size() - 1));
            } else {
                store.change(random);
                states.add(store.state());
            }
        }
        store.log.close();
        assertThat(files(directory)).as("cleaned").doesNotContain("rows.log.1");
        int lossy = 0;
        for (int count = 0; count <= calls.count(); count++) {
            int first = 0;
            for (Seen force : seen) {
                first = force.calls() <= count ? force.first() : first;
            }
            for (int loss = 0; loss < lossesPerCall; loss++) {
                Path left = folder.resolve(count + "-" + loss);
                calls.lay(left, count, random);
                Store opened = new Store(new RecordedCalls(), left);
                assertThat(opened.state())
                        .as("after " + count + " of " + calls.count() + " calls")
                        .isIn(states.subList(first, states.size()));
                lossy += opened.state() == states.get(first) ? 0 : 1;
                opened.log.close();
            }
        }
        assertThat(lossy).as("losses that spared something").isPositive();
    }

    /** Each opening begins a file, however little is written to it. */
    @Test
    void when_aLogIsOpenedVeryOften_then_itsFilesStayFew() throws IOException {
        SimRandom random = new SimRandom(4, "entry-log");
        int state = 0;
        for (int opening = 0; opening < 200; opening++) {
            Store store = new Store(new RecordedCalls(), folder);
            assertThat(store.state()).isEqualTo(opening == 0 ? store.state() : state);
            for (int change = 0; change < 5; change++) {
                store.change(random);
            }
            store.log.force();
            state = store.state();
            store.log.close();
        }
        assertThat(files(folder)).hasSizeLessThan(40);
    }

    /**
     * A file may have an entry a hundred times. Cleaning once wrote its value of now as often, so
     * that the log grew by what was cleaned.
     */
    @Test
    void when_oneEntryIsPutAgainAndAgain_then_cleaningWritesItOnce() throws IOException {
        EntryLog log = new Store(new RecordedCalls(), folder).log;
        byte[] key = {7};
        for (int put = 0; put < 2_000; put++) {
            byte[] value = new byte[put % 50 == 0 ? 1_500 : 8];
            log.put(key, value);
            log.tidy(key.length + value.length, wanted -> Optional.of(value));
        }
        log.force();
        long bytes = 0;
        for (String file : files(folder)) {
            bytes += Files.size(folder.resolve(file));
        }
        assertThat(bytes).isLessThan(6 * SEGMENT_BYTES);
    }

    private static List<String> files(Path directory) throws IOException {
        try (var files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    @Test
    void when_aForcedChangeRotsOrAFileIsGone_then_openingSaysSo() throws IOException {
        Path directory = Files.createDirectories(folder.resolve("rot"));
        Store store = new Store(new OpenFiles(), directory);
        SimRandom random = new SimRandom(4, "entry-log");
        for (int step = 0; step < 60; step++) {
            store.change(random);
        }
        store.log.force();
        store.log.close();
        List<String> names = files(directory).stream().sorted().toList();
        assertThat(names).hasSizeGreaterThan(2);
        Path middle = directory.resolve(names.get(1));
        byte[] sound = Files.readAllBytes(middle);
        byte[] rotten = sound.clone();
        rotten[rotten.length / 2] ^= 4;
        Files.write(middle, rotten);
        assertThatThrownBy(() -> new Store(new OpenFiles(), directory))
                .isInstanceOf(DamagedStoreException.class);
        Files.write(middle, Arrays.copyOf(sound, sound.length / 2));
        assertThatThrownBy(() -> new Store(new OpenFiles(), directory))
                .isInstanceOf(DamagedStoreException.class);
        Files.delete(middle);
        assertThatThrownBy(() -> new Store(new OpenFiles(), directory))
                .isInstanceOf(DamagedStoreException.class);
        Files.write(middle, sound);
        assertThat(new Store(new OpenFiles(), directory).state()).isEqualTo(store.state());
    }

    @Test
    void when_anyCallFailsOnce_then_noLaterForceSucceeds() throws IOException {
        for (int passed = 0; passed < 40; passed++) {
            RecordedCalls calls = new RecordedCalls();
            Store store = new Store(calls, Files.createDirectories(folder.resolve("f" + passed)));
            SimRandom random = new SimRandom(4, "entry-log");
            calls.failOnceAfter(passed);

            assertThatThrownBy(() -> IntStream.range(0, 60).forEach(step -> store.change(random)))
                    .isInstanceOf(UncheckedIOException.class);
            assertThatThrownBy(store.log::force).hasMessageContaining("opened again");
            store.log.close();
        }
    }
}
