package io.biplane.kvserver.wall;

import io.biplane.base.codec.CorruptDataException;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.api.AdminOperation;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.Capability;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.RequestTraits.Access;
import io.biplane.kv.api.TxnMeta;
import io.biplane.kv.keys.KeyPrinter;
import io.biplane.kv.keys.MetaKeys;
import io.biplane.kv.keys.SpanConfigKeys;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.kv.server.TenantAccess;
import io.biplane.kv.server.TenantDirectory;
import io.biplane.settings.zone.SpanConfig;
import io.biplane.settings.zone.ZoneConfig;

import java.util.Optional;

/**
 * Decides whether a batch may pass the wall. Pure: the directory is passed in.
 *
 * <p>The system virtual cluster may do everything. Any other may touch only keys of its own span
 * while its service runs, may read the addressing records of its own ranges, and may read and write
 * the span configs of its own keys. A reader virtual cluster may also read the keys and addressing
 * records of its standby virtual cluster.
 */
public final class TenantAuthorizer {
    private TenantAuthorizer() {}

    /** Why the batch may not pass, in the modelled system's words; empty when it may. */
    public static Optional<String> refusal(BatchRequest batch, TenantDirectory directory) {
        TenantId tenant = batch.tenant();
        if (tenant.isSystem()) {
            return Optional.empty();
        }
        Optional<String> notServed = serviceRefusal(directory.access(tenant));
        if (notServed.isPresent()) {
            return notServed;
        }
        Span own = TenantKeys.span(tenant);
        Optional<Key> named = foreignKeyOfTxn(batch, own);
        if (named.isPresent()) {
            return Optional.of(outside(tenant, Span.of(named.get())));
        }
        TenantId standby = directory.readers().get(tenant);
        for (KvRequest request : batch.requests()) {
            // An intent or a lock on a span config would block the nodes that use them.
            if (isOwnSpanConfig(own, request) && !batch.laysIntents() && !batch.isLockingRead()) {
                continue;
            }
            if (standby != null && isReadOf(standby, request)) {
                continue;
            }
            if (request.traits().access() == Access.SYSTEM) {
                return Optional.of(
                        request instanceof KvRequest.Ingest
                                ? "request [AddSSTable] at past timestamps not permitted"
                                : "request [" + request.getClass().getSimpleName()
                                        + "] not permitted");
            }
            Span span = request.span();
            if (!own.contains(span)
                    && (batch.isLockingRead() || !isOwnAddressing(tenant, request, span))) {
                return Optional.of(outside(tenant, span));
            }
        }
        return batch.requests().get(0) instanceof KvRequest.Admin admin
                ? refusal(tenant, admin.operation(), directory)
                : Optional.empty();
    }

    private static String outside(TenantId tenant, Span span) {
        return "requested key span " + KeyPrinter.print(span)
                + " not fully contained in tenant keyspace " + KeyPrinter.printKeyspace(tenant);
    }

    /** The system cluster follows these keys when it pushes or recovers the transaction. */
    private static Optional<Key> foreignKeyOfTxn(BatchRequest batch, Span own) {
        if (batch.meta().isEmpty() && !(batch.requests().get(0) instanceof KvRequest.Stage)) {
            return Optional.empty(); // a range accepts a Stage nowhere else
        }
        if (batch.meta().isPresent() && !own.contains(batch.meta().get().anchor())) {
            return batch.meta().map(TxnMeta::anchor);
        }
        for (KvRequest part : batch.requests()) {
            if (part instanceof KvRequest.Stage stage) {
                for (Key key : stage.writes()) {
                    if (!own.contains(key)) {
                        return Optional.of(key);
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** Why the tenant may not make the request; empty when it may. */
    public static Optional<String> refusal(
            TenantId tenant, AdminOperation operation, TenantDirectory directory) {
        if (tenant.isSystem()) {
            return Optional.empty();
        }
        TenantAccess access = directory.access(tenant);
        Optional<String> notServed = serviceRefusal(access);
        if (notServed.isPresent()) {
            return notServed;
        }
        if (operation.needed().isEmpty()) {
            return Optional.of("request [" + operation.typeName() + "] not permitted");
        }
        Capability needed = operation.needed().get();
        if (access.granted().contains(needed)) {
            return Optional.empty();
        }
        return Optional.of("client tenant does not have capability \""
                + needed
                + "\" ("
                + operation.typeName()
                + ")");
    }

    /**
     * Why the tenant may not use a service of the node that is no KV request; empty when it may.
     */
    public static Optional<String> refusal(
            TenantId tenant, Capability needed, TenantDirectory directory) {
        if (tenant.isSystem() || directory.access(tenant).granted().contains(needed)) {
            return Optional.empty();
        }
        return Optional.of("client tenant does not have capability "
                + switch (needed) {
                    case CAN_USE_NODELOCAL_STORAGE -> "to use nodelocal storage";
                    case CAN_VIEW_NODE_INFO -> "to query cluster node metadata";
                    default -> "\"" + needed + "\"";
                });
    }

    private static Optional<String> serviceRefusal(TenantAccess access) {
        return access.mode().isServed()
                ? Optional.empty()
                : Optional.of(
                        "operation not allowed when in service mode \"" + access.mode() + "\"");
    }

    private static boolean isReadOf(TenantId standby, KvRequest request) {
        boolean isRead = request.traits().access() == Access.OWNER_OR_READER;
        return (isRead && TenantKeys.span(standby).contains(request.span()))
                || isOwnAddressing(standby, request, request.span());
    }

    private static boolean isOwnAddressing(TenantId tenant, KvRequest request, Span span) {
        return request.returnsRows() && MetaKeys.records(tenant).contains(span);
    }

    /** Every node decodes these records, so only valid ones may be written. */
    private static boolean isOwnSpanConfig(Span own, KvRequest request) {
        if (request instanceof KvRequest.Scan scan
                && scan.span().equals(MetaKeys.SPAN_CONFIG_LOOKUP)) {
            return scan.maxRows() == 1 && !scan.reverse();
        }
        Span span = request.span();
        if (!SpanConfigKeys.ALL.contains(span) || !SpanConfigKeys.records(own).contains(span)) {
            return false;
        }
        return request instanceof KvRequest.Put put
                ? isValidZone(put.value())
                : request instanceof KvRequest.Scan
                        || request instanceof KvRequest.Refresh
                        || request instanceof KvRequest.Delete;
    }

    private static boolean isValidZone(byte[] record) {
        try {
            return SpanConfig.of(Integer.MAX_VALUE, 1)
                    .with(ZoneConfig.read(record))
                    .problem()
                    .isEmpty();
        } catch (CorruptDataException malformed) {
            return false;
        }
    }
}
