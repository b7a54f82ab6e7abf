package io.biplane.sqlserver.control;

import io.biplane.base.async.Promise;
import io.biplane.kv.server.ServiceMode;
import io.biplane.sql.admin.ControlReply;
import io.biplane.sql.ast.ControlStatement;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.CoordinatorPort;
import io.biplane.sqlserver.record.SystemTables;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.sqlserver.system.Transactions;

import java.util.List;

/**
 * ALTER VIRTUAL CLUSTER … START SERVICE, STOP SERVICE. Source:
 * docs/reference/cockroachdb-virtual-clusters.md §4.
 */
final class ServiceStatements {
    private ServiceStatements() {}

    /** What the statement's first transaction found and did. */
    private record Step(TenantRecord tenant, ServiceRules.Decision decision) {}

    static Promise<ControlReply> alter(
            ControlContext context, ControlStatement.AlterService statement) {
        return Transactions.run(
                        context.kv(),
                        transaction -> Transactions.tenants(transaction)
                                .map(tenants -> decide(transaction, tenants, statement)))
                .flatMap(step -> finish(context, step));
    }

    private static Step decide(
            KvTransaction transaction,
            List<TenantRecord> tenants,
            ControlStatement.AlterService statement) {
        TenantRecord tenant = Transactions.find(tenants, statement.target());
        ServiceRules.Decision decision = ServiceRules.decide(tenant, statement.action());
        switch (decision) {
            case ServiceRules.Refuse(var error) -> throw new SqlException(error);
            case ServiceRules.Enter(ServiceMode mode) -> write(transaction, tenant, mode);
            case ServiceRules.StopAndWait _
            when tenant.serviceMode() != ServiceMode.STOPPING -> {
                TenantRecord next = tenant.withEpoch(tenant.epoch() + 1);
                write(transaction, next, ServiceMode.STOPPING);
                return new Step(next, decision);
            }
            case ServiceRules.StopAndWait _, ServiceRules.Nothing _ -> {}
        }
        return new Step(tenant, decision);
    }

    private static void write(KvTransaction transaction, TenantRecord tenant, ServiceMode mode) {
        transaction.put(
                SystemTables.tenant(tenant.id()), tenant.withServiceMode(mode).encode());
    }

    private static Promise<ControlReply> finish(ControlContext context, Step step) {
        // Also if there was nothing to do: who did it may have died before he told anybody.
        Promise<ControlReply> published = Transactions.published(context);
        return step.decision() == ServiceRules.StopAndWait.INSTANCE
                ? published.flatMap(done -> awaitStopped(context, step.tenant()))
                : published;
    }

    /** A node that is cut off may still run a server and hold leases; the fence ends its writes. */
    private static Promise<ControlReply> awaitStopped(ControlContext context, TenantRecord tenant) {
        return context.coordinator()
                .ask(new CoordinatorPort.AwaitStopped(tenant.id()))
                .map(Transactions::done)
                .flatMap(done -> context.bulk().fence(tenant.id(), tenant.epoch()))
                .flatMap(done -> Transactions.run(
                        context.kv(),
                        transaction -> Transactions.tenants(transaction)
                                .then(tenants -> enterNone(transaction, tenants, tenant))))
                .flatMap(done -> Transactions.published(context));
    }

    /** Another session's STOP may have come first; a later STOP needs a fence of its own. */
    private static void enterNone(
            KvTransaction transaction, List<TenantRecord> tenants, TenantRecord tenant) {
        for (TenantRecord now : tenants) {
            boolean isStopping = now.id().equals(tenant.id())
                    && now.serviceMode() == ServiceMode.STOPPING
                    && now.epoch() == tenant.epoch();
            if (isStopping) {
                write(transaction, now, ServiceMode.NONE);
            }
        }
    }
}
