package io.biplane.testbed.invariant;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Span;
import io.biplane.kernel.trace.Trace;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.kv.api.KvRequest;
import io.biplane.recovery.change.ReplicationChange;

import org.jspecify.annotations.NullMarked;

import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The one exception to tenant isolation: a reader virtual cluster may read the keys of its standby
 * virtual cluster and their addressing records. Learns the readers from the trace, not from the
 * rows that authorization uses.
 */
@NullMarked
public final class ReaderTenants {
    private final TreeMap<TenantId, TenantId> standbys = new TreeMap<>();

    /** @param isOurs whether a machine is one of the cluster's */
    public void watch(Trace trace, Predicate<String> isOurs) {
        trace.onStateChange(event -> {
            if (event instanceof TraceEvent.StateChanged changed
                    && changed.change() instanceof ReplicationChange.ReaderStarting starting
                    && isOurs.test(changed.host())) {
                standbys.put(starting.reader(), starting.standby());
            }
        });
    }

    /** Whether the request is a read by a reader within its standby. */
    public boolean mayAsk(TenantId tenant, KvRequest request) {
        boolean isRowRead = request instanceof KvRequest.Get || request instanceof KvRequest.Scan;
        boolean isBulkRead =
                request instanceof KvRequest.Export || request instanceof KvRequest.RangeStats;
        TenantId standby = standbys.get(tenant);
        return (isRowRead && maySee(tenant, request.span()))
                || (isBulkRead
                        && standby != null
                        && TenantSpans.keyspace(standby).contains(request.span()));
    }

    /** Whether the tenant is a reader, and the span is its standby's. */
    boolean maySee(TenantId tenant, Span span) {
        TenantId standby = standbys.get(tenant);
        return standby != null
                && (TenantSpans.keyspace(standby).contains(span)
                        || TenantSpans.addressing(standby).contains(span));
    }
}
