package io.biplane.sqlserver.rpc;

import io.biplane.base.async.Promise;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.context.ControlContext;

/** A service of the system cluster's SQL server on each node. */
public interface RpcService {
    /** The name that calls give. */
    String name();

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
