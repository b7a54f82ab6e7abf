package io.biplane.sql.session;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.key.Timestamp;
import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.bind.Binder;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvConnection;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.StalenessBound;
import io.biplane.sql.exec.StatementBounds;
import io.biplane.sql.exec.TxnOptions;
import io.biplane.sql.exec.WorkCounters;
import io.biplane.sql.plan.PhysicalPlan;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.types.TimestampText;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/**
 * {@code AS OF SYSTEM TIME} in one session: evaluates the clause, and opens read-only transactions
 * that have the descriptors of that time. Their plans are not cached.
 */
@NullMarked
final class PastReads {
    private final TenantSql server;
    private final KvConnection connection;
    private final TransactionScope transaction;
    private final SessionContext view;
    private final StatementBounds bounds;

    /** A transaction at a fixed time, and the catalog that it sees. */
    record Past(Timestamp at, KvTransaction kv, CatalogSnapshot catalog) {
        /** What {@code now()} returns in it, in microseconds since 1970. */
        long startMicros() {
            return SystemTime.timestamp(at) + TimestampText.EPOCH_MICROS;
        }
    }

    PastReads(
            TenantSql server,
            KvConnection connection,
            TransactionScope transaction,
            SessionContext view,
            StatementBounds bounds) {
        this.server = server;
        this.connection = connection;
        this.transaction = transaction;
        this.view = view;
        this.bounds = bounds;
    }

    private void checkNotReader(Expr clause) {
        if (server.environment().readerTime().isPresent()) {
            throw SqlError.of(
                            SqlState.FEATURE_NOT_SUPPORTED,
                            "cannot use AS OF SYSTEM TIME on a reader virtual cluster")
                    .at(clause.position())
                    .hint("Leave the clause out: a reader always reads at a replicated time.")
                    .toException();
        }
    }

    /** The time that the clause names, which must not be in the future. */
    Timestamp time(Expr clause) {
        checkNotReader(clause);
        Timestamp at = timeOrFuture(clause);
        Timestamp now = server.environment().now();
        if (at.isAfter(now)) {
            throw SystemTime.invalid(
                            "cannot specify timestamp in the future (" + at + " > " + now + ")")
                    .error()
                    .at(clause.position())
                    .toException();
        }
        return at;
    }

    /** The same for a time on another cluster's clock. */
    Timestamp timeOrFuture(Expr clause) {
        if (BoundedStaleness.call(clause).isPresent()) {
            throw BoundedStaleness.misplaced(clause);
        }
        Scalar scalar = Binder.constant(
                clause, "AS OF SYSTEM TIME", view.sessionVariables().textSettings());
        Object value = view.evaluate(scalar);
        try {
            return SystemTime.of(
                    value, scalar.type().kind(), server.environment().now(), view.style());
        } catch (SqlException invalid) {
            throw invalid.error().at(clause.position()).toException();
        }
    }

    /**
     * The time at which a statement reads in a transaction of its own; empty if it has no clause,
     * one of bounded staleness, or that of the open transaction. In a reader virtual cluster it
     * needs no clause.
     */
    Optional<Timestamp> ownTime(Statement statement) {
        if (!(statement instanceof Statement.Select select)
                || BoundedStaleness.clauseOf(statement).isPresent()) {
            return Optional.empty();
        }
        if (select.body() instanceof Query.Block block && block.asOf().isPresent()) {
            return ownTime(block.asOf().get());
        }
        if (transaction.past().isPresent()) {
            return Optional.empty();
        }
        Optional<Timestamp> readerTime = server.environment().readerTime();
        return readerTime.isEmpty()
                        && view.sessionVariables().usesFollowerReads()
                        && (transaction.open().isEmpty()
                                || transaction.isOfBatch() && !transaction.hasRunStatements())
                ? Optional.of(followerReadTime())
                : readerTime;
    }

    /** What {@code follower_read_timestamp()} returns in the running statement. */
    Timestamp followerReadTime() {
        return Timestamp.of(
                (view.statementStartMicros() - server.environment().followerReadLagMicros())
                        * 1_000);
    }

    Optional<Timestamp> ownTime(Expr clause) {
        Timestamp at = time(clause);
        if (transaction.past().filter(past -> past.at().equals(at)).isPresent()) {
            return Optional.empty();
        }
        if (transaction.past().isPresent()
                || transaction.open().isPresent() && !transaction.isOfBatch()) {
            throw SqlError.of(
                            SqlState.FEATURE_NOT_SUPPORTED,
                            "inconsistent AS OF SYSTEM TIME timestamp")
                    .at(clause.position())
                    .hint("A transaction reads at one time. Set it with BEGIN AS OF SYSTEM TIME.")
                    .toException();
        }
        return Optional.of(at);
    }

    /**
     * Begins the transaction of a query with bounded staleness. That is planned by the present
     * descriptor, so it reads no earlier than that was written.
     */
    Promise<KvTransaction> beginBounded(Expr.FunctionCall clause, PhysicalPlan plan) {
        checkNotReader(clause);
        if (transaction.past().isPresent()
                || (transaction.open().isPresent() && !transaction.isOfBatch())) {
            throw BoundedStaleness.misplaced(clause);
        }
        StalenessBound bound =
                BoundedStaleness.evaluate(clause, view, server.environment().now());
        BoundedStaleness.checkPlan(plan, clause);
        return bounds.cancellation()
                .orCancelled(Async.fold(
                        plan.tables(),
                        bound,
                        (narrowed, table) -> server.catalogCache()
                                .validFrom(table, connection)
                                .map(at -> narrowed.notBefore(SystemTime.of(at)))))
                .map(connection::beginWithin);
    }

    /** Begins a transaction at a time. It holds nothing, so it need not be ended. */
    Promise<Past> begin(Timestamp at, WorkCounters work) {
        KvTransaction kv = connection.begin(TxnOptions.asOf(at));
        work.addCatalogLoad();
        return bounds.cancellation()
                .orCancelled(server.catalogStore().load(kv))
                .map(catalog -> new Past(at, kv, catalog));
    }
}
