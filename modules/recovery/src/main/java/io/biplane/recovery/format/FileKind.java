package io.biplane.recovery.format;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.codec.CorruptDataException;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.zip.CRC32C;

/**
 * The kinds of file in a backup, and the frame that they share: four magic bytes, the format
 * version, the body, and a CRC-32C of all that precedes it. The frame is the same in every version,
 * so a newer file can be told from a damaged one.
 */
public enum FileKind {
    MANIFEST("BPMF"),
    DATA("BPDT"),
    LATEST("BPLT");

    /** The format version that this release writes, and the newest that it reads. */
    public static final int VERSION = 1;

    private final byte[] magic;

    FileKind(String magic) {
        this.magic = magic.getBytes(StandardCharsets.US_ASCII);
    }

    /** A whole file around the body that {@code body} writes. */
    public byte[] write(Consumer<ByteWriter> body) {
        ByteWriter out = new ByteWriter(1024).raw(magic).varint(VERSION);
        body.accept(out);
        byte[] file = out.i32(0).toBytes();
        int end = file.length - Integer.BYTES;
        ByteBuffer.wrap(file).putInt(end, crc(file, end));
        return file;
    }

    /**
     * Verifies a file and decodes its body. Fails with XX001 if it is damaged, and with 0A000 if a
     * newer release wrote it.
     *
     * @param name of the file, for messages
     */
    public <T> T read(String name, byte[] file, Function<ByteReader, T> body) {
        int end = file.length - Integer.BYTES;
        if (end < magic.length || !Arrays.equals(file, 0, magic.length, magic, 0, magic.length)) {
            throw damaged(name, "it does not begin like a backup file");
        }
        if (ByteBuffer.wrap(file).getInt(end) != crc(file, end)) {
            throw damaged(name, "checksum mismatch");
        }
        try {
            ByteReader in = new ByteReader(file, magic.length, end);
            in.version(VERSION);
            T value = body.apply(in);
            if (!in.atEnd()) {
                throw damaged(name, in.remaining() + " bytes follow its content");
            }
            return value;
        } catch (CorruptDataException unreadable) {
            String reason = String.valueOf(unreadable.getMessage());
            throw unreadable.reason() == CorruptDataException.Reason.FUTURE_VERSION
                    ? newer(name, reason)
                    : damaged(name, reason);
        } catch (IllegalArgumentException invalid) {
            throw damaged(name, String.valueOf(invalid.getMessage()));
        }
    }

    /** XX001, for a file whose content cannot be used. */
    public static SqlException damaged(String name, String reason) {
        return SqlError.of(
                        SqlState.DATA_CORRUPTED, "backup file " + name + " is damaged: " + reason)
                .hint("Use another backup; SHOW BACKUPS IN lists those of a collection.")
                .toException();
    }

    private static SqlException newer(String name, String reason) {
        return SqlError.of(
                        SqlState.FEATURE_NOT_SUPPORTED,
                        "backup file " + name + " was written by a newer release: " + reason)
                .hint("Restore it with the release of Biplane that wrote it, or a later one.")
                .toException();
    }

    private static int crc(byte[] file, int length) {
        CRC32C crc = new CRC32C();
        crc.update(file, 0, length);
        return (int) crc.getValue();
    }
}
