package io.biplane.sqlserver.bulk;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.keys.OrderedNumbers;
import io.biplane.kv.keys.TenantKeys;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;

/**
 * A 64-bit digest of a set of versions: the sum of their hashes, so it does not depend on their
 * order or on how they were paged. No versions give 0.
 */
public final class Fingerprint {
    /** What two equal fingerprints may differ in. */
    public enum Mode {
        /** The tenant prefix. For a replicated virtual cluster. */
        VERSIONS,
        /** The tenant prefix, table ids and timestamps. For a restored table. */
        CONTENT
    }

    private final Mode mode;
    private final MessageDigest hash;
    private long sum;

    public Fingerprint(Mode mode) {
        this.mode = mode;
        try {
            this.hash = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JVM has SHA-256", impossible);
        }
    }

    public void add(KeyVersion version) {
        byte[] key = version.key().bytes();
        int from = TenantKeys.prefixOf(version.key()).length();
        ByteWriter fields = new ByteWriter(128);
        if (mode == Mode.CONTENT) {
            from += OrderedNumbers.lengthAt(key, from).orElse(0);
        } else {
            fields.timestamp(version.at());
        }
        fields.varBytes(Arrays.copyOfRange(key, from, key.length));
        version.value().ifPresent(fields::varBytes);
        sum += new ByteReader(hash.digest(fields.toBytes())).i64();
    }

    public long value() {
        return sum;
    }
}
