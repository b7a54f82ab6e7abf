package io.biplane.sqlserver.control;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.sql.admin.FingerprintPort;
import io.biplane.sql.admin.RecoveryPort;
import io.biplane.sql.ast.FingerprintStatement;
import io.biplane.sql.ast.TenantSpec;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sqlserver.bulk.BulkKv;
import io.biplane.sqlserver.bulk.Fingerprint;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.ServerView;
import io.biplane.sqlserver.system.Transactions;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/** Computes the fingerprints that a session asks for, from exports. */
@NullMarked
final class Fingerprints implements FingerprintPort {
    private final ControlContext context;
    private final RecoveryPort recovery;

    Fingerprints(ControlContext context, RecoveryPort recovery) {
        this.recovery = recovery;
        this.context = context;
    }

    /** Fails unless this virtual cluster may run the statement. */
    static void check(FingerprintStatement statement, ServerView server) {
        if (statement instanceof FingerprintStatement.FromVirtualCluster cluster) {
            if (!server.tenant().isSystem()) {
                throw new SqlException(
                        SqlState.INSUFFICIENT_PRIVILEGE,
                        "only the system tenant can fingerprint other tenants");
            }
            cluster.check();
        }
    }

    @Override
    public Promise<Long> rows(Span span, Timestamp at) {
        return context.bulk().fingerprint(span, BulkKv.Window.at(at), Fingerprint.Mode.CONTENT);
    }

    @Override
    public Promise<OfTenant> virtualCluster(
            TenantSpec target, Optional<Timestamp> start, Timestamp at) {
        BulkKv.Window window =
                start.map(after -> new BulkKv.Window(after, at, true)).orElse(BulkKv.Window.at(at));
        return Transactions.run(context.kv(), Transactions::tenants)
                .map(tenants -> Transactions.find(tenants, target))
                .flatMap(tenant -> sum(recovery.replicatedSpans(tenant.id()), window)
                        .map(fingerprint -> new OfTenant(tenant.name(), fingerprint)));
    }

    /** A fingerprint is a sum of hashes, so those of disjoint spans add up. */
    private Promise<Long> sum(List<Span> spans, BulkKv.Window window) {
        return Async.fold(
                spans,
                0L,
                (before, span) -> context.bulk()
                        .fingerprint(span, window, Fingerprint.Mode.VERSIONS)
                        .map(part -> before + part));
    }
}
