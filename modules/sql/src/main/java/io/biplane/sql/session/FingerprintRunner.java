package io.biplane.sql.session;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.key.Timestamp;
import io.biplane.sql.admin.ControlPlane;
import io.biplane.sql.admin.FingerprintPort;
import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.FingerprintStatement;
import io.biplane.sql.ast.RangeStatement;
import io.biplane.sql.bind.IndexNames;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.StatementBounds;
import io.biplane.sql.exec.WorkCounters;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs {@code SHOW EXPERIMENTAL_FINGERPRINTS}, at one time for all its rows. */
@NullMarked
final class FingerprintRunner {
    private static final List<ResultColumn> OF_TABLE = List.of(
            new ResultColumn("index_name", SqlType.STRING),
            new ResultColumn("fingerprint", SqlType.STRING));

    private static final List<ResultColumn> OF_VIRTUAL_CLUSTER = List.of(
            new ResultColumn("tenant_name", SqlType.STRING),
            new ResultColumn("start_ts", SqlType.DECIMAL),
            new ResultColumn("end_ts", SqlType.DECIMAL),
            new ResultColumn("fingerprint", SqlType.INT8));

    private final TenantSql server;
    private final ControlPlane controlPlane;
    private final SessionContext view;
    private final PastReads past;
    private final StatementBounds bounds;
    private final PlanSource plans;

    FingerprintRunner(
            TenantSql server,
            ControlPlane controlPlane,
            SessionContext view,
            PastReads past,
            StatementBounds bounds,
            PlanSource plans) {
        this.server = server;
        this.controlPlane = controlPlane;
        this.view = view;
        this.past = past;
        this.bounds = bounds;
        this.plans = plans;
    }

    static List<ResultColumn> columns(FingerprintStatement statement) {
        return statement instanceof FingerprintStatement.FromTable ? OF_TABLE : OF_VIRTUAL_CLUSTER;
    }

    /** @param asOf empty for the present */
    Promise<StatementResult> run(
            FingerprintStatement statement, Optional<Timestamp> asOf, WorkCounters work) {
        return cancellable(controlPlane.fingerprints(statement))
                .flatMap(port -> {
                    Timestamp at = asOf.orElseGet(server.environment()::now);
                    return switch (statement) {
                        case FingerprintStatement.FromVirtualCluster cluster -> {
                            Optional<Timestamp> start =
                                    cluster.start().map(written -> start(written, at));
                            yield cancellable(port.virtualCluster(cluster.target(), start, at))
                                    .map(found -> List.<Object[]>of(new Object[] {
                                        found.name(),
                                        start.<Object>map(SystemTime::decimal).orElse(Null.NULL),
                                        SystemTime.decimal(at),
                                        found.fingerprint()
                                    }));
                        }
                        case FingerprintStatement.FromTable from -> {
                            RangeStatement.OfTable table = from.table();
                            yield past.begin(at, work)
                                    .flatMap(then -> plans.authorized(
                                                    statement, then.catalog(), work)
                                            .flatMap(allowed -> indexes(port, table, then)));
                        }
                    };
                })
                .map(rows -> StatementResult.rows(
                        columns(statement), rows, statement.tag() + " " + rows.size(), work));
    }

    private Timestamp start(Expr written, Timestamp end) {
        Timestamp start = past.timeOrFuture(written);
        if (start.isAfter(end)) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE,
                    "start timestamp " + start + " is greater than the end timestamp " + end,
                    written.position());
        }
        return start;
    }

    private Promise<List<Object[]>> indexes(
            FingerprintPort port, RangeStatement.OfTable name, PastReads.Past then) {
        StoredTable table = new StoredTable(
                server.tenantPrefix(),
                IndexNames.resolve(then.catalog(), view.path(), name).table());
        return Async.collect(
                Stream.concat(Stream.of(table.primary()), table.secondary().stream())
                        .toList(),
                index -> cancellable(port.rows(index.span(), then.at()))
                        .map(fingerprint -> new Object[] {index.name(), fingerprint.toString()}));
    }

    private <T> Promise<T> cancellable(Promise<T> promise) {
        return bounds.cancellation().orCancelled(promise);
    }
}
