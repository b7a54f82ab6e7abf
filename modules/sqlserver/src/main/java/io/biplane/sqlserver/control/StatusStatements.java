package io.biplane.sqlserver.control;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.kv.address.AddressBook;
import io.biplane.sql.admin.StatusPort;
import io.biplane.sql.ast.StatusStatement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.privilege.SystemPrivilege;
import io.biplane.sql.types.Null;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.record.DataState;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.sqlserver.status.StatusReply;
import io.biplane.sqlserver.system.EventLog;
import io.biplane.sqlserver.system.Transactions;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/** Decides who may read each status table, and passes the request on. */
@NullMarked
final class StatusStatements implements StatusPort {
    private final ControlContext context;

    StatusStatements(ControlContext context) {
        this.context = context;
    }

    @Override
    public Promise<List<Object[]>> rows(Table table) {
        SessionStatements sessions = new SessionStatements(context);
        NodeStatements nodes = new NodeStatements(context);
        AddressBook book = context.server().nodes();
        return switch (table) {
            case CLUSTER_SESSIONS -> sessions.sessions(book.members());
            case NODE_SESSIONS -> sessions.sessions(List.of(book.self()));
            case CLUSTER_QUERIES -> sessions.queries(book.members());
            case NODE_QUERIES -> sessions.queries(List.of(book.self()));
            case GOSSIP_NODES -> checkAdmin(table).flatMap(allowed -> nodes.gossipNodes());
            case GOSSIP_LIVENESS -> checkAdmin(table).flatMap(allowed -> nodes.gossipLiveness());
            case TENANTS -> tenants();
            case EVENTLOG -> checkSystemData().flatMap(allowed -> new EventLog(context).rows());
        };
    }

    private Promise<Unit> checkAdmin(Table table) {
        return SystemPrivileges.requireAdmin(
                context, "a query of " + table.schema() + "." + table.tableName());
    }

    private Promise<Unit> checkSystemData() {
        return SystemPrivileges.require(context, SystemPrivilege.VIEWSYSTEMDATA);
    }

    private Promise<List<Object[]>> tenants() {
        if (!context.server().tenant().isSystem()) {
            return Promise.failed(
                    SqlError.of(
                                    SqlState.UNDEFINED_TABLE,
                                    "relation \"system.tenants\" does not exist")
                            .hint(
                                    "Only the system virtual cluster has it; connect with -ccluster=system."));
        }
        return checkSystemData()
                .flatMap(allowed -> Transactions.run(context.kv(), Transactions::tenants))
                .map(tenants -> tenants.stream().map(StatusStatements::row).toList());
    }

    /** Source of the numbers: docs/reference/cockroachdb-virtual-clusters.md §3 and §4. */
    private static Object[] row(TenantRecord tenant) {
        long dataState = switch (tenant.dataState()) {
            case ADD -> 0;
            case READY -> 1;
            case DROPPING -> 2;
        };
        long serviceMode = switch (tenant.serviceMode()) {
            case NONE -> 0;
            case EXTERNAL -> 1;
            case SHARED -> 2;
            case STOPPING -> 3;
        };
        return new Object[] {
            tenant.id().value(),
            tenant.dataState() == DataState.READY,
            tenant.dataState() == DataState.DROPPING ? Null.NULL : tenant.name(),
            dataState,
            serviceMode
        };
    }

    @Override
    public Promise<Boolean> cancel(StatusStatement.Work work, String id) {
        return new SessionStatements(context).cancel(work, id);
    }

    @Override
    public Promise<List<Object[]>> alter(StatusStatement.AlterNodes statement) {
        if (!context.server().tenant().isSystem()) {
            return Promise.failed(StatusReply.SYSTEM_ONLY);
        }
        return SystemPrivileges.requireAdmin(context, "ALTER NODE")
                .flatMap(allowed -> new NodeStatements(context).alter(statement));
    }
}
