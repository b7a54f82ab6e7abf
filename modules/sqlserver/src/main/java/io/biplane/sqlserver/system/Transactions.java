package io.biplane.sqlserver.system;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.key.Span;
import io.biplane.sql.admin.ControlReply;
import io.biplane.sql.ast.TenantSpec;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvConnection;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.ScanPage;
import io.biplane.sql.exec.TxnOptions;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.CoordinatorPort;
import io.biplane.sqlserver.record.DataState;
import io.biplane.sqlserver.record.SystemTables;
import io.biplane.sqlserver.record.TenantRecord;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * What statements and jobs share: transactions that are tried again, rows of
 * {@code system.tenants}.
 */
public final class Transactions {
    /**
     * Attempts before a conflict is reported. Our choice: most statements read a whole table, so of
     * those that begin together one commits in each round.
     */
    private static final int ATTEMPTS_MAX = 100;

    private static final int PAGE_ROWS = 1_000;

    private Transactions() {}

    /** Runs {@code body} in a transaction, commits it, and does so again after a conflict. */
    public static <T> Promise<T> run(KvConnection kv, Function<KvTransaction, Promise<T>> body) {
        return Async.retry(ATTEMPTS_MAX, SqlError.class, SqlError::isRetryable, attempt -> {
            KvTransaction transaction = kv.begin(new TxnOptions(false, false, attempt - 1));
            return body.apply(transaction)
                    .flatMap(value -> transaction.commit().map(end -> end.orThrow(value)));
        });
    }

    /** All rows of {@code system.tenants}, those being dropped included, by id. */
    public static Promise<List<TenantRecord>> tenants(KvTransaction transaction) {
        return scan(transaction, SystemTables.tenants()).map(rows -> {
            List<TenantRecord> tenants = new ArrayList<>();
            for (ScanPage.Pair row : rows) {
                tenants.add(TenantRecord.decode(SystemTables.tenantOf(row.key()), row.value()));
            }
            return tenants;
        });
    }

    /** All pairs of a span. */
    public static Promise<List<ScanPage.Pair>> scan(KvTransaction transaction, Span span) {
        return scan(transaction, span, new ArrayList<>());
    }

    /** The same, added to {@code rows}. */
    public static Promise<List<ScanPage.Pair>> scan(
            KvTransaction transaction, Span span, List<ScanPage.Pair> rows) {
        return Async.pages(
                        span,
                        rest -> transaction.scan(rest, PAGE_ROWS, false).map(page -> {
                            rows.addAll(page.rows());
                            return page.resume();
                        }))
                .map(_ -> rows);
    }

    /** The one virtual cluster meant. Fails with 42704. */
    public static TenantRecord find(List<TenantRecord> tenants, TenantSpec spec) {
        return lookUp(tenants, spec).orElseThrow(() -> new SqlException(unknown(spec)));
    }

    public static Optional<TenantRecord> lookUp(List<TenantRecord> tenants, TenantSpec spec) {
        Predicate<TenantRecord> isMeant = switch (spec) {
            case TenantSpec.ByName(String name) ->
                tenant -> tenant.name().equals(name) && tenant.dataState() != DataState.DROPPING;
            case TenantSpec.ById(long id) -> tenant -> tenant.id().value() == id;
            case TenantSpec.All _ -> _ -> false;
        };
        return tenants.stream().filter(isMeant).findFirst();
    }

    private static SqlError unknown(TenantSpec spec) {
        return switch (spec) {
            case TenantSpec.ByName(String name) ->
                SqlError.of(SqlState.UNDEFINED_OBJECT, "tenant \"" + name + "\" does not exist");
            case TenantSpec.ById(long id) ->
                SqlError.of(SqlState.UNDEFINED_OBJECT, "tenant \"" + id + "\" does not exist");
            case TenantSpec.All _ ->
                SqlError.of(SqlState.SYNTAX_ERROR, "ALL is not allowed in this statement");
        };
    }

    /** Has this node and the others read the system's rows anew, then answers {@code Done}. */
    public static Promise<ControlReply> published(ControlContext context) {
        return context.coordinator()
                .ask(CoordinatorPort.RefreshSystem.INSTANCE)
                .map(Transactions::done);
    }

    /** {@code Done}, unless the node refused. */
    public static ControlReply done(Optional<String> refusal) {
        return done(refusal, SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
    }

    /** The same with another code for the refusal. */
    public static ControlReply done(Optional<String> refusal, SqlState state) {
        if (refusal.isPresent()) {
            throw new SqlException(state, refusal.get());
        }
        return ControlReply.Done.DONE;
    }

    /** Runs {@code body} in a session's open transaction, or else in one of its own. */
    public static <T> Promise<T> runIn(
            Optional<KvTransaction> open,
            KvConnection kv,
            Function<KvTransaction, Promise<T>> body) {
        return open.map(body).orElseGet(() -> run(kv, body));
    }
}
