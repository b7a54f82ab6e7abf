package io.biplane.kernel.record;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.biplane.base.buggify.Buggify;
import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.base.random.SimRandom;
import io.biplane.kernel.host.DamagedStoreException;
import io.biplane.kernel.host.Disk.SyncOutcome;

import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Whatever a device does to one byte or one record, the file gives the content that was written or
 * says that it is damaged; what a death tears off at the end is not damage.
 */
class RecordDamageTest {
    /** A file that is an array. */
    private static final class Bytes implements AppendFile {
        private byte[] content;

        Bytes(byte[] content) {
            this.content = content;
        }

        @Override
        public Optional<byte[]> content() {
            return content.length == 0 ? Optional.empty() : Optional.of(content.clone());
        }

        @Override
        public void append(byte[] bytes) {
            int before = content.length;
            content = Arrays.copyOf(content, before + bytes.length);
            System.arraycopy(bytes, 0, content, before, bytes.length);
        }

        @Override
        public void replace(byte[] whole) {
            content = whole.clone();
        }
    }

    private final Bytes file = new Bytes(new byte[0]);
    private final RecordFile records = RecordFile.open(file);

    private void write(String name, String content) {
        records.write(name, content.getBytes(UTF_8));
    }

    private void sync() {
        records.noting(unused -> {}).onSync(SyncOutcome.SYNCED);
    }

    /** What a new process reads, or {@code damaged}. */
    private static String readBy(byte[] content) {
        try {
            RecordFile opened = RecordFile.open(new Bytes(content));
            TreeMap<String, String> read = new TreeMap<>();
            for (String name : new String[] {"a", "b"}) {
                opened.read(name).ifPresent(found -> read.put(name, new String(found, UTF_8)));
            }
            return read.toString();
        } catch (DamagedStoreException found) {
            return "damaged";
        }
    }

    @Test
    void when_anyBitOfSyncedRecordsFlips_then_itIsFoundOrHarmless() {
        write("a", "one");
        write("b", "two");
        write("a", "three");
        sync();
        int found = 0;
        for (int bit = 0; bit < file.content.length * Byte.SIZE; bit++) {
            byte[] rotten = file.content.clone();
            rotten[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
            String read = readBy(rotten);
            assertThat(read).as("bit " + bit).isIn("{a=three, b=two}", "damaged");
            found += read.equals("damaged") ? 1 : 0;
        }
        // Only the mark at the end can go without loss.
        int markBits = Frame.HEADER_BYTES * Byte.SIZE;
        assertThat(found).isEqualTo(file.content.length * Byte.SIZE - markBits);
    }

    @Test
    void when_aRecordThatWasNotSyncedIsTorn_then_theOnesBeforeItStay() {
        write("a", "one");
        sync();
        int synced = file.content.length;
        write("b", "two");
        for (int length = synced; length < file.content.length; length++) {
            assertThat(readBy(Arrays.copyOf(file.content, length))).isEqualTo("{a=one}");
        }
        assertThat(readBy(file.content)).isEqualTo("{a=one, b=two}");
    }

    @Test
    void when_syncedRecordsAreCutOff_then_itIsFound() {
        write("a", "one");
        sync();
        write("b", "two");
        sync();
        write("a", "three");
        byte[] hole = file.content.clone();
        int secondRecord = Frame.in(hole).stream()
                .filter(frame -> frame.body().length > 0)
                .skip(1)
                .mapToInt(frame -> (int) frame.place())
                .findFirst()
                .orElseThrow();
        Arrays.fill(hole, secondRecord, secondRecord + 50, (byte) 0);
        assertThat(readBy(hole)).isEqualTo("damaged");
    }

    /** What was cut off must not come back when the next process writes records of that length. */
    @Test
    void when_aTornEndWasCutOff_then_itsRestIsOfAnotherTime() {
        write("a", "one");
        sync();
        int synced = file.content.length;
        write("b", "xxx");
        write("b", "old");
        byte[] torn = file.content.clone();
        torn[synced + 1] ^= 1;
        Bytes next = new Bytes(torn);
        RecordFile again = RecordFile.open(next);
        assertThat(again.read("b")).isEmpty();
        again.write("b", "new".getBytes(UTF_8));
        byte[] mixed = Arrays.copyOf(next.content, torn.length);
        int tail = Math.min(next.content.length, torn.length);
        System.arraycopy(torn, tail, mixed, tail, torn.length - tail);
        assertThat(readBy(mixed)).isEqualTo("{a=one, b=new}");
    }

    /** A hundred writes are far too few for a rewrite of its own accord. */
    @Test
    void when_aRunRewritesEarly_then_theFileStaysTinyAndLosesNothing() {
        Buggify points = new Buggify(
                EnumSet.of(BuggifyPoint.RECORDS_REWRITTEN_EARLY),
                name -> new SimRandom(1, name),
                point -> {});
        write("b", "kept");
        points.within(() -> {
            for (int i = 0; i < 100; i++) {
                write("a", "content " + i);
                assertThat(readBy(file.content)).isEqualTo("{a=content " + i + ", b=kept}");
            }
        });
        assertThat(Frame.in(file.content)).hasSizeLessThan(20);
    }

    @Test
    void when_muchIsWritten_then_theFileStaysSmall() {
        for (int i = 0; i < 10_000; i++) {
            write("a", "content " + i);
        }
        assertThat(file.content.length).isLessThan(80_000);
        assertThat(readBy(file.content)).isEqualTo("{a=content 9999}");
    }
}
