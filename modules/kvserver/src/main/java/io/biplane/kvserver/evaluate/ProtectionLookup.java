package io.biplane.kvserver.evaluate;

import io.biplane.base.codec.CorruptDataException;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.api.Protection;
import io.biplane.kv.keys.Keyspace;
import io.biplane.kv.keys.TenantKeys;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/**
 * The read of protected timestamps that precedes each collection. A range obeys the records of the
 * system cluster and of the virtual cluster that owns it, and no others.
 */
@NullMarked
public final class ProtectionLookup {
    private static final KvRequest SYSTEM_RECORDS = scan(TenantId.SYSTEM);

    private ProtectionLookup() {}

    /** The scans that find the records for a range. */
    public static List<KvRequest> requests(Span range) {
        TenantId owner = TenantKeys.owner(range.start());
        return owner.isSystem() ? List.of(SYSTEM_RECORDS) : List.of(SYSTEM_RECORDS, scan(owner));
    }

    private static KvRequest scan(TenantId owner) {
        return new KvRequest.Scan(Protection.records(owner), Integer.MAX_VALUE, false);
    }

    /** Whether a batch is a lookup, or the part of one for a single range. */
    static boolean is(BatchRequest batch) {
        return batch.tenant().isSystem()
                && batch.requests().get(0) instanceof KvRequest.Scan scan
                && scan.span()
                        .equals(Protection.records(TenantKeys.owner(scan.span().start())));
    }

    /** The earliest time that is protected in the range; {@link Timestamp#MAX} for none. */
    public static Timestamp earliest(BatchReply.Ok reply, Span range) {
        Timestamp earliest = Timestamp.MAX;
        for (KvResponse response : reply.responses()) {
            for (KvResponse.Row row : ((KvResponse.Rows) response).rows()) {
                Protection record = readOrAll(row.value());
                if (earliest.isAfter(record.at())
                        && record.spans().stream().anyMatch(range::overlaps)) {
                    earliest = record.at();
                }
            }
        }
        return earliest;
    }

    /** A record that cannot be read protects everything, because a collection cannot be undone. */
    private static Protection readOrAll(byte[] record) {
        try {
            return Protection.read(record);
        } catch (CorruptDataException unreadable) {
            return new Protection(Timestamp.ZERO, List.of(Keyspace.ALL));
        }
    }
}
