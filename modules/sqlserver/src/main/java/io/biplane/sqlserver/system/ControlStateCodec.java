package io.biplane.sqlserver.system;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.TenantId;
import io.biplane.sqlserver.record.TenantRecord;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Bytes of a {@link ControlState}, for the copy that a node keeps on its disk: a format version,
 * then the three tables, each row as the table has it.
 */
public final class ControlStateCodec {
    private static final int FORMAT = 1;

    private ControlStateCodec() {}

    /** The bytes; equal states have equal ones. */
    public static byte[] encode(ControlState state) {
        ByteWriter out = new ByteWriter(512).varint(FORMAT);
        out.list(
                state.tenants().values(),
                tenant -> out.varint(tenant.id().value()).varBytes(tenant.encode()));
        write(out, state.settings());
        out.list(
                state.overrides().entrySet(),
                target -> write(out.varint(target.getKey()), target.getValue()));
        return out.toBytes();
    }

    private static void write(ByteWriter out, SortedMap<String, String> settings) {
        out.varint(settings.size());
        settings.forEach((name, value) -> out.text(name).text(value));
    }

    /** The state that {@link #encode} made these bytes of. */
    public static ControlState decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        in.version(FORMAT);
        TreeMap<TenantId, TenantRecord> tenants = new TreeMap<>();
        for (int left = in.count(2); left > 0; left--) {
            TenantId id = new TenantId(in.varint());
            tenants.put(id, TenantRecord.decode(id, in.varBytes()));
        }
        TreeMap<String, String> settings = readSettings(in);
        TreeMap<Long, SortedMap<String, String>> overrides = new TreeMap<>();
        for (int left = in.count(2); left > 0; left--) {
            overrides.put(in.varint(), readSettings(in));
        }
        return new ControlState(tenants, settings, overrides);
    }

    private static TreeMap<String, String> readSettings(ByteReader in) {
        TreeMap<String, String> settings = new TreeMap<>();
        for (int left = in.count(2); left > 0; left--) {
            settings.put(in.text(), in.text());
        }
        return settings;
    }
}
