package io.biplane.recovery.format;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.base.key.Span;
import io.biplane.kv.api.KeyVersion;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;

/**
 * A manifest's entry for one file of table data.
 *
 * @param digest the first 8 bytes of the file's SHA-256
 * @param span the keys for which the file has all changes; within the table
 */
public record DataFile(long digest, long tableId, Span span, Counts counts) {
    /** The subfolder of a backup that holds its data files. */
    public static final String FOLDER = "data/";

    /** The content of a file with these versions. */
    public static byte[] encode(List<KeyVersion> versions) {
        return FileKind.DATA.write(out -> Versions.write(out, versions));
    }

    public static long digest(byte[] file) {
        try {
            return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(file))
                    .getLong();
        } catch (NoSuchAlgorithmException impossible) {
            throw new InvariantViolation("every JVM has SHA-256: " + impossible);
        }
    }

    /**
     * The file's path in its backup's folder. It depends on the content alone, so a coordinator
     * that has lost its claim cannot overwrite a file of its successor.
     */
    public String name() {
        return FOLDER + HexFormat.of().toHexDigits(digest) + ".dat";
    }

    /**
     * The versions in the file of this entry; fails with XX001 if it is damaged or another file.
     *
     * @param name for messages
     */
    public List<KeyVersion> decode(String name, byte[] file) {
        List<KeyVersion> versions = FileKind.DATA.read(name, file, Versions::read);
        if (digest(file) != digest) {
            throw FileKind.damaged(name, "it is not the file that the manifest lists");
        }
        if (Versions.within(versions, span).size() != versions.size()) {
            throw FileKind.damaged(name, "it has keys outside its span");
        }
        return versions;
    }

    public void write(ByteWriter out) {
        out.i64(digest).varint(tableId);
        out.varSpan(span);
        counts.write(out);
    }

    public static DataFile read(ByteReader in) {
        return new DataFile(in.i64(), in.varint(), in.varSpan(), Counts.read(in));
    }
}
