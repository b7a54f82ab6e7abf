package io.biplane.recovery.format;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.codec.CorruptDataException;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.KeyVersion;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Lists of key versions in export order: keys ascending, and the newest version of a key first. */
public final class Versions {
    public static final Comparator<KeyVersion> ORDER = Comparator.comparing(KeyVersion::key)
            .thenComparing(KeyVersion::at, Comparator.reverseOrder());

    /** Two lengths, two parts of a timestamp, and the flag of a value. */
    private static final int VERSION_BYTES_MIN = 5;

    private Versions() {}

    /** Each key and wall time is written as its difference from the one before. */
    public static void write(ByteWriter out, List<KeyVersion> versions) {
        out.varint(versions.size());
        byte[] lastKey = Key.MIN.bytes();
        long lastNanos = 0;
        for (KeyVersion version : versions) {
            byte[] key = version.key().bytes();
            int mismatch = Arrays.mismatch(lastKey, key);
            int shared = mismatch < 0 ? key.length : mismatch;
            out.varint(shared)
                    .varBytes(Arrays.copyOfRange(key, shared, key.length))
                    .signedVarint(version.at().wallNanos() - lastNanos)
                    .varint(version.at().logical())
                    .bool(version.value().isPresent());
            version.value().ifPresent(out::varBytes);
            lastKey = key;
            lastNanos = version.at().wallNanos();
        }
    }

    /** Throws {@link CorruptDataException} unless the versions are in export order. */
    public static List<KeyVersion> read(ByteReader in) {
        int count = in.count(VERSION_BYTES_MIN);
        List<KeyVersion> versions = new ArrayList<>(in.room(count));
        byte[] lastKey = Key.MIN.bytes();
        long nanos = 0;
        for (int i = 0; i < count; i++) {
            int shared = in.varint32();
            if (shared > lastKey.length) {
                throw malformed("a key shares more bytes than the one before it has");
            }
            byte[] rest = in.varBytes();
            byte[] key = Arrays.copyOf(lastKey, shared + rest.length);
            System.arraycopy(rest, 0, key, shared, rest.length);
            nanos += in.signedVarint();
            KeyVersion version = new KeyVersion(
                    Key.wrap(key),
                    new Timestamp(nanos, in.varint32()),
                    in.bool() ? Optional.of(in.varBytes()) : Optional.empty());
            if (i > 0 && ORDER.compare(versions.get(i - 1), version) >= 0) {
                throw malformed("its keys are out of order");
            }
            versions.add(version);
            lastKey = key;
        }
        return versions;
    }

    static CorruptDataException malformed(String reason) {
        return new CorruptDataException(CorruptDataException.Reason.MALFORMED, reason);
    }

    /** The versions of all the lists as one. */
    public static List<KeyVersion> merge(List<List<KeyVersion>> lists) {
        List<KeyVersion> merged = new ArrayList<>();
        lists.forEach(merged::addAll);
        merged.sort(ORDER);
        return merged;
    }

    /** The versions whose keys lie in {@code span}. */
    public static List<KeyVersion> within(List<KeyVersion> versions, Span span) {
        return versions.subList(indexOf(versions, span.start()), indexOf(versions, span.end()));
    }

    private static int indexOf(List<KeyVersion> versions, Key key) {
        KeyVersion first = new KeyVersion(key, Timestamp.MAX, Optional.empty());
        int found = Collections.binarySearch(versions, first, ORDER);
        return found < 0 ? -found - 1 : found;
    }

    /** The versions that a read at {@code time} sees. All have a value. */
    public static List<KeyVersion> liveAt(List<KeyVersion> versions, Timestamp time) {
        List<KeyVersion> live = new ArrayList<>();
        Key decided = Key.MIN;
        for (KeyVersion version : versions) {
            if (!version.at().isAfter(time) && !version.key().equals(decided)) {
                decided = version.key();
                if (version.value().isPresent()) {
                    live.add(version);
                }
            }
        }
        return live;
    }
}
