package io.biplane.testbed.invariant;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;

import java.math.BigInteger;
import java.util.Arrays;

/**
 * Where the keys of application virtual clusters lie, computed anew from the published encoding:
 * who watches the wall must not ask the code that the wall asks. Source: CockroachDB
 * {@code keys.MakeTenantPrefix} and {@code encoding.EncodeUvarintAscending}.
 */
public final class TenantSpans {
    private static final byte TENANTS = (byte) 0xfe;
    private static final byte ADDRESSING = 0x02;
    /** Stands for 0; numbers up to 109 follow. */
    private static final int ZERO = 136;

    private static final int SMALL_MAX = 109;

    private static final Key SPAN_CONFIGS =
            Key.wrap(new byte[] {(byte) (ZERO + 47), (byte) (ZERO + 1)});

    private TenantSpans() {}

    /** The keys a virtual cluster may use: up to the next one's first. */
    public static Span keyspace(TenantId tenant) {
        BigInteger id = BigInteger.valueOf(tenant.value());
        return new Span(prefix(id), prefix(id.add(BigInteger.ONE)));
    }

    /**
     * The records that say where its ranges are. Each stands under the end of its range, so the
     * first key is none of them, and the end is one.
     */
    public static Span addressing(TenantId tenant) {
        Span keys = keyspace(tenant);
        return new Span(record(keys.start()).next(), record(keys.end()).next());
    }

    /** The span config records of its keys: system table 47, index 1, then the first key. */
    static Span spanConfigs(TenantId tenant) {
        Span keys = keyspace(tenant);
        return new Span(
                SPAN_CONFIGS.append(keys.start().bytes()),
                SPAN_CONFIGS.append(keys.end().bytes()));
    }

    /** The addressing records from that of the range with the span configs on. */
    static Span spanConfigLookup() {
        return new Span(record(SPAN_CONFIGS.next()), record(Key.MAX).next());
    }

    /** Whose a key is; what lies with no application virtual cluster is the system's. */
    static TenantId owner(Key key) {
        byte[] bytes = key.bytes();
        if (bytes.length < 2 || bytes[0] != TENANTS) {
            return TenantId.SYSTEM;
        }
        int first = Byte.toUnsignedInt(bytes[1]) - ZERO;
        if (first <= SMALL_MAX) {
            return new TenantId(first);
        }
        byte[] digits = Arrays.copyOfRange(bytes, 2, 2 + first - SMALL_MAX);
        return new TenantId(new BigInteger(1, digits).longValueExact());
    }

    private static Key record(Key rangeEnd) {
        return Key.wrap(new byte[] {ADDRESSING}).append(rangeEnd.bytes());
    }

    /** What all keys of the virtual cluster of that number begin with. */
    private static Key prefix(BigInteger id) {
        Key tenants = Key.wrap(new byte[] {TENANTS});
        if (id.compareTo(BigInteger.valueOf(SMALL_MAX)) <= 0) {
            return tenants.append((byte) (ZERO + id.intValue()));
        }
        byte[] signed = id.toByteArray();
        byte[] digits = signed[0] == 0 ? Arrays.copyOfRange(signed, 1, signed.length) : signed;
        return tenants.append((byte) (ZERO + SMALL_MAX + digits.length)).append(digits);
    }
}
