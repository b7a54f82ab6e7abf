package io.biplane.sqlserver.system;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.id.NodeId;
import io.biplane.sql.admin.TableRelease;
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

    public static Promise<Unit> await(ControlContext context) {
        return await(context, TableRelease.NONE);
    }

    /**
     * Also waits for the sessions that use outdated versions of these tables. The leases are read
     * after the change, so a server that renews later reads the change too. It extends the leases
     * of its transactions only by a row that says so, and such a server is waited for again.
     */
    public static Promise<Unit> await(ControlContext context, TableRelease tables) {
        return await(context, tables, true);
    }

    private static Promise<Unit> await(
            ControlContext context, TableRelease tables, boolean isFirst) {
        return Transactions.run(context.kv(), reads -> LiveInstances.rows(context, reads))
                .flatMap(instances -> {
                    TreeMap<NodeId, Long> leases = new TreeMap<>();
                    instances.forEach((node, row) -> {
                        if (isFirst || row.usesOldVersions()) {
                            leases.put(node, row.expiresAtNanos());
                        }
                    });
                    if (!isFirst && leases.isEmpty()) {
                        return Promise.done();
                    }
                    return context.coordinator()
                            .ask(new CoordinatorPort.WaitForOneVersion(
                                    context.server().name(), leases, tables))
                            .flatMap(expired ->
                                    expired.isPresent() && !tables.ids().isEmpty()
                                            ? await(context, tables, false)
                                            : Promise.done());
                });
    }

    /**
     * The same after a commit, when a failure means 40003.
     *
     * @param change what was committed, for the message
     */
    public static Promise<Unit> awaitAfter(
            String change, ControlContext context, TableRelease tables) {
        return await(context, tables)
                .recover(
                        SqlError.class,
                        error -> Promise.failed(SqlError.of(
                                SqlState.STATEMENT_COMPLETION_UNKNOWN,
                                change + " is stored, and some servers may not know of it: "
                                        + error.message())));
    }
}
