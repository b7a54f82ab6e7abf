package io.biplane.sqlserver.rpc;

import io.biplane.base.async.Promise;
import io.biplane.base.id.TenantId;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.context.ControlContext;

/** A service of a SQL server on each node. */
public interface RpcService {
    /** The name that calls give. */
    String name();

    /** Whether every virtual cluster offers it, rather than the system cluster alone. */
    default boolean isOfEveryTenant() {
        return false;
    }

    /** Whether its requests to the ranges have a low admission priority. */
    default boolean isBackground() {
        return false;
    }

    /** The name under which a virtual cluster's server offers a service. */
    static String address(String name, TenantId tenant) {
        return tenant.isSystem() ? name : name + "-" + tenant.value();
    }

    /**
     * Called once per SQL server, at the first request.
     *
     * @param context of the service's own actor, in the name of {@link ControlContext#NODE_USER}
     */
    Handler open(ControlContext context);

    /** Answers requests; any number may be pending. */
    interface Handler {
        /** A failure's code, message and hint reach the caller. */
        Promise<Bytes> handle(Bytes request);
    }
}
