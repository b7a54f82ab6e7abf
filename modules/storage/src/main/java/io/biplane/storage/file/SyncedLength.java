package io.biplane.storage.file;

import io.biplane.kernel.record.FrameFile;

import org.jspecify.annotations.NullMarked;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * How much of a log file has been synced, kept in {@code NAME.synced.N}. The log file alone cannot
 * show that its end is missing.
 *
 * <p>It is overwritten after each sync of the log file and before the acknowledgement, but is
 * itself synced only when the log file is sealed. After a kill it is exact. After a power loss it
 * may be older, torn or absent, so it never claims too much.
 *
 * <pre>
 *   0  generation of the log file      8  length in bytes      16  CRC-32C of both
 * </pre>
 */
@NullMarked
record SyncedLength(FileCalls calls, Path path) {
    private static final int CHECKED_BYTES = 2 * Long.BYTES;
    private static final int BYTES = CHECKED_BYTES + Integer.BYTES;

    /** {@link FrameFile.Point#START} if the file is torn, or was never written. */
    FrameFile.Point read() {
        return new ForcedFile(calls, path)
                .content()
                .filter(content -> content.length == BYTES)
                .map(ByteBuffer::wrap)
                .filter(in -> in.getInt(CHECKED_BYTES) == checksum(in))
                .map(in -> new FrameFile.Point(in.getLong(), in.getLong()))
                .orElse(FrameFile.Point.START);
    }

    void write(FrameFile.Point synced) throws IOException {
        ByteBuffer out = ByteBuffer.allocate(BYTES);
        out.putLong(synced.generation()).putLong(synced.lengthBytes());
        calls.write(path, 0, out.putInt(checksum(out)).array());
    }

    void force() throws IOException {
        calls.force(path);
    }

    void delete() throws IOException {
        calls.delete(path);
    }

    private static int checksum(ByteBuffer content) {
        CRC32C checksum = new CRC32C();
        checksum.update(content.array(), 0, CHECKED_BYTES);
        return (int) checksum.getValue();
    }
}
