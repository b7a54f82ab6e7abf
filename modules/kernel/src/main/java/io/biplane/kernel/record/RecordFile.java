package io.biplane.kernel.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.biplane.base.buggify.Buggify;
import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.kernel.host.Disk.SyncListener;
import io.biplane.kernel.host.Disk.SyncOutcome;
import io.biplane.kernel.host.Records;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The records of a disk in one file: each write is a frame of its own behind the others, and the
 * last one of a name counts. When most of the file is old it is written anew.
 *
 * <p>Used by one process at a time, on the thread that runs its actors.
 */
public final class RecordFile implements Records {
    /** The file's name on every kind of disk. */
    public static final String NAME = "records";

    /** Our choice: some hundred writes of what a node keeps; a rewrite then is rare and short. */
    private static final int REWRITTEN_FROM_BYTES = 64 * 1024;

    /** Our choice: between two rewrites the file triples at least. */
    private static final int OLD_FACTOR = 4;

    private final FrameFile frames;
    private final TreeMap<String, byte[]> latest = new TreeMap<>();

    private RecordFile(AppendFile file) {
        this.frames = FrameFile.open(NAME, file, this::load);
    }

    private void load(byte[] body) {
        ByteBuffer in = ByteBuffer.wrap(body);
        byte[] name = new byte[in.getShort()];
        in.get(name);
        byte[] content = new byte[in.remaining()];
        in.get(content);
        latest.put(new String(name, UTF_8), content);
    }

    /**
     * The records in {@code file}, which is made when it is not there.
     *
     * @throws io.biplane.kernel.host.DamagedStoreException when one that was durable is missing
     */
    public static RecordFile open(AppendFile file) {
        return new RecordFile(file);
    }

    @Override
    public Optional<byte[]> read(String name) {
        return Optional.ofNullable(latest.get(name));
    }

    @Override
    public void write(String name, byte[] content) {
        byte[] before = latest.put(name, content);
        if (before != null && Arrays.equals(before, content)) {
            return;
        }
        frames.append(body(name, content));
        if (Buggify.at(BuggifyPoint.RECORDS_REWRITTEN_EARLY)) {
            rewriteIfLongerThan(0);
        } else if (frames.lengthBytes() > REWRITTEN_FROM_BYTES) {
            rewriteIfLongerThan(OLD_FACTOR);
        }
    }

    /** @param factor times what counts in the file */
    private void rewriteIfLongerThan(int factor) {
        List<byte[]> bodies = new ArrayList<>();
        long liveBytes = 0;
        for (var record : latest.entrySet()) {
            byte[] body = body(record.getKey(), record.getValue());
            bodies.add(body);
            liveBytes += Frame.HEADER_BYTES + body.length;
        }
        if (frames.lengthBytes() > factor * liveBytes) {
            frames.replace(bodies);
        }
    }

    private static byte[] body(String name, byte[] content) {
        byte[] text = name.getBytes(UTF_8);
        return ByteBuffer.allocate(2 + text.length + content.length)
                .putShort((short) text.length)
                .put(text)
                .put(content)
                .array();
    }

    /**
     * A listener for a sync asked for now: notes in the file what the sync made durable, then tells
     * {@code listener}.
     */
    public SyncListener noting(SyncListener listener) {
        if (!frames.hasNews()) {
            return listener;
        }
        FrameFile.Point covered = frames.point();
        return outcome -> {
            if (outcome == SyncOutcome.SYNCED) {
                frames.onSynced(covered);
            }
            listener.onSync(outcome);
        };
    }
}
