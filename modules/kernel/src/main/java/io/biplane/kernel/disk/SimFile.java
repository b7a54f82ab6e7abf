package io.biplane.kernel.disk;

import io.biplane.base.random.SimRandom;
import io.biplane.kernel.record.AppendFile;
import io.biplane.kernel.record.Frame;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The bytes of one file on a simulated disk. Its room is the reserve that real systems keep for
 * their metadata, so that it never counts against the disk's capacity.
 */
public final class SimFile implements AppendFile {
    private static final long IN_RESERVE = 0;

    private final SimulatedVolumes disk;
    private final String name;
    private final Content content;

    /** What outlives the process. */
    private static final class Content implements Damageable {
        /** The first {@link #length} count; empty before the file is made. */
        private byte[] bytes = {};

        private int length;

        private void set(byte[] newBytes, int newLength) {
            bytes = newBytes;
            length = newLength;
        }

        @Override
        public Optional<String> damage(Damage damage, SimRandom random) {
            List<Frame> frames = Frame.in(Arrays.copyOf(bytes, length));
            if (frames.isEmpty()) {
                return Optional.empty();
            }
            int index = random.nextInt(frames.size());
            Frame hit = frames.get(index);
            int at = (int) hit.place();
            int size = hit.sizeBytes();
            switch (damage) {
                case BIT_ROT -> {
                    int bit = random.nextInt(size * Byte.SIZE);
                    bytes[at + bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
                }
                case STALE_READ -> Arrays.fill(bytes, at, at + size, (byte) 0);
                case MISDIRECTED_WRITE -> {
                    List<Frame> later = frames.subList(index + 1, frames.size()).stream()
                            .filter(frame -> frame.body().length > 0)
                            .toList();
                    if (later.isEmpty()) {
                        // The last one: nothing was to be written behind it.
                        return Optional.empty();
                    }
                    Frame astray = later.get(random.nextInt(later.size()));
                    int from = (int) astray.place();
                    byte[] written = Arrays.copyOfRange(bytes, from, from + astray.sizeBytes());
                    Arrays.fill(bytes, from, from + written.length, (byte) 0);
                    System.arraycopy(written, 0, bytes, at, written.length);
                }
            }
            return Optional.of(damage + " at byte " + at + " of " + length);
        }
    }

    /** The file of that name. */
    public SimFile(SimulatedVolumes disk, String name) {
        this.disk = disk;
        this.name = name;
        this.content = disk.volume(name, Content::new);
    }

    @Override
    public Optional<byte[]> content() {
        return content.length == 0
                ? Optional.empty()
                : Optional.of(Arrays.copyOf(content.bytes, content.length));
    }

    @Override
    public void append(byte[] added) {
        int before = content.length;
        int after = before + added.length;
        if (after > content.bytes.length) {
            content.set(Arrays.copyOf(content.bytes, Math.max(after, 2 * before)), before);
        }
        System.arraycopy(added, 0, content.bytes, before, added.length);
        content.length = after;
        disk.written(name, IN_RESERVE, added.length, new SimulatedVolumes.Undo() {
            @Override
            public void run() {
                content.length = before;
            }

            @Override
            public void tear(SimRandom random) {
                content.length = before + random.nextInt(added.length + 1);
            }
        });
    }

    @Override
    public void replace(byte[] whole) {
        byte[] bytesBefore = content.bytes;
        int lengthBefore = content.length;
        content.set(whole, whole.length);
        disk.written(name, IN_RESERVE, whole.length, () -> content.set(bytesBefore, lengthBefore));
    }
}
