package io.biplane.kv.keys;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;

import java.util.Arrays;
import java.util.OptionalInt;

/** A virtual cluster's part of the keyspace. */
public final class TenantKeys {
    /** Lower table ids belong to system tables and the catalog. Source: CockroachDB's first id. */
    public static final long FIRST_USER_TABLE_ID = 104;

    /** {@code system.sql_instances}, whose rows the SQL servers renew as their heartbeats. */
    public static final long SQL_INSTANCES_TABLE_ID = 46;

    private TenantKeys() {}

    /**
     * Whether a range may start at the key: at a virtual cluster's prefix, or among user tables.
     * System tables and a catalog stay in one range each, so that writes to them are atomic.
     */
    public static boolean isSplittable(Key key) {
        if (key.compareTo(Keyspace.TENANTS_START) < 0) {
            return key.compareTo(table(TenantId.SYSTEM, FIRST_USER_TABLE_ID)) >= 0;
        }
        Key prefix = prefixOf(key);
        if (prefix.equals(Keyspace.TENANTS_START)) {
            return false;
        }
        return key.equals(prefix)
                || key.compareTo(OrderedNumbers.append(prefix, FIRST_USER_TABLE_ID)) >= 0;
    }

    /**
     * The {@link #prefix} of the virtual cluster that a key belongs to;
     * {@link Keyspace#TENANTS_START} for a key above the system's that names none.
     */
    public static Key prefixOf(Key key) {
        if (key.compareTo(Keyspace.TENANTS_START) < 0) {
            return Key.MIN;
        }
        OptionalInt length = OrderedNumbers.lengthAt(key.bytes(), 1);
        return key.startsWith(Keyspace.TENANTS_START) && length.isPresent()
                ? Key.wrap(Arrays.copyOf(key.bytes(), 1 + length.getAsInt()))
                : Keyspace.TENANTS_START;
    }

    /**
     * What all keys of the tenant begin with: empty for the system tenant, else {@code /Tenant/N}.
     */
    public static Key prefix(TenantId tenant) {
        return tenant.isSystem()
                ? Key.MIN
                : OrderedNumbers.append(Keyspace.TENANTS_START, tenant.value());
    }

    /**
     * The keys the tenant may use: all for the system tenant, else {@code /Tenant/N} up to
     * {@code /Tenant/N+1}. The end is the next tenant's own prefix, not the first key behind this
     * one's: where the encoding of the number gets longer (109 to 110, 255 to 256 …) these differ,
     * and the tenant's last range ends where the next one's first begins. Source:
     * cockroachdb/cockroach issue 104928.
     */
    public static Span span(TenantId tenant) {
        if (tenant.isSystem()) {
            return Keyspace.ALL;
        }
        boolean isLast = tenant.value() == Long.MAX_VALUE;
        Key end = isLast ? Keyspace.TENANTS.end() : prefix(new TenantId(tenant.value() + 1));
        return new Span(prefix(tenant), end);
    }

    /**
     * Where the tenant's tables lie: its whole span, or for the system tenant the part behind the
     * system-local keys.
     */
    public static Span tables(TenantId tenant) {
        return tenant.isSystem() ? Keyspace.SYSTEM_TABLES : span(tenant);
    }

    /** Prefix of a table of the tenant, the same bytes the SQL layer's key encoding begins with. */
    public static Key table(TenantId tenant, long tableId) {
        return OrderedNumbers.append(prefix(tenant), tableId);
    }

    /** Prefix of an index of a table. */
    public static Key index(TenantId tenant, long tableId, long indexId) {
        return OrderedNumbers.append(table(tenant, tableId), indexId);
    }

    /** The virtual cluster that a key belongs to; the system's for a key that names none. */
    public static TenantId owner(Key key) {
        Key prefix = prefixOf(key);
        long id = prefix.length() > 1 ? OrderedNumbers.valueAt(prefix.bytes(), 1) : 0;
        return id > 0 ? new TenantId(id) : TenantId.SYSTEM;
    }
}
