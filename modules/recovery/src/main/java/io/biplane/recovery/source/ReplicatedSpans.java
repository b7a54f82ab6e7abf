package io.biplane.recovery.source;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.keys.SpanConfigKeys;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sqlserver.bulk.ProtectedTimestamps;
import io.biplane.sqlserver.bulk.SpanSet;
import io.biplane.sqlserver.record.JobTable;
import io.biplane.sqlserver.record.SystemTables;

import java.util.Arrays;
import java.util.List;

/** The keys of a virtual cluster that a stream copies, and where they lie in the copy. */
public final class ReplicatedSpans {
    private ReplicatedSpans() {}

    /**
     * The spans in key order. They never include the rows of SQL instances, which hold the
     * descriptor leases too. Those of the system cluster also lack the tables that describe the
     * physical cluster, so that the copy runs as an ordinary virtual cluster.
     */
    public static List<Span> of(TenantId source) {
        SpanSet excluded = new SpanSet();
        excluded.add(SystemTables.sqlInstances(source));
        if (source.isSystem()) {
            excluded.add(SystemTables.tenants());
            excluded.add(SystemTables.overrides());
            excluded.add(SpanConfigKeys.ALL);
            // The producer's own job and protection are among these.
            excluded.add(ProtectedTimestamps.table(source));
            JobTable.spans(source).forEach(excluded::add);
        }
        return excluded.missing(TenantKeys.tables(source));
    }

    /** The key with the prefix of {@code to}. The end of one's span becomes that of the other's. */
    public static Key rewrite(Key key, TenantId from, TenantId to) {
        if (!from.isSystem() && key.equals(TenantKeys.span(from).end())) {
            return TenantKeys.tables(to).end();
        }
        int prefixLength = TenantKeys.prefix(from).length();
        return TenantKeys.prefix(to)
                .append(Arrays.copyOfRange(key.bytes(), prefixLength, key.length()));
    }

    public static Span rewrite(Span span, TenantId from, TenantId to) {
        return new Span(rewrite(span.start(), from, to), rewrite(span.end(), from, to));
    }
}
