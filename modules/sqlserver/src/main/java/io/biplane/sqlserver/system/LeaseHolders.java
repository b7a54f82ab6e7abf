package io.biplane.sqlserver.system;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.id.NodeId;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.CoordinatorPort;

import org.jspecify.annotations.NullMarked;

import java.util.TreeMap;

/**
 * Waits until each SQL server of a virtual cluster has read its rows again, or has lost its lease.
 */
@NullMarked
public final class LeaseHolders {
    private LeaseHolders() {}

    /** The leases are read after the change, so a server that renews later reads the change too. */
    public static Promise<Unit> await(ControlContext context) {
        return Transactions.run(context.kv(), reads -> LiveInstances.rows(context, reads))
                .flatMap(instances -> {
                    TreeMap<NodeId, Long> leases = new TreeMap<>();
                    instances.forEach((node, row) -> leases.put(node, row.expiresAtNanos()));
                    return context.coordinator()
                            .ask(new CoordinatorPort.WaitForOneVersion(
                                    context.server().name(), leases));
                })
                .unit();
    }

    /**
     * The same after a commit, when a failure means 40003.
     *
     * @param change what was committed, for the message
     */
    public static Promise<Unit> awaitAfter(String change, ControlContext context) {
        return await(context)
                .recover(
                        SqlError.class,
                        error -> Promise.failed(SqlError.of(
                                SqlState.STATEMENT_COMPLETION_UNKNOWN,
                                change + " is stored, and some servers may not know of it: "
                                        + error.message())));
    }
}
