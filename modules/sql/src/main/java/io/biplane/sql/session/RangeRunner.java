package io.biplane.sql.session;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.sql.admin.ControlPlane;
import io.biplane.sql.admin.RangePort;
import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.FingerprintStatement;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.RangeStatement;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.ast.ZoneStatement;
import io.biplane.sql.bind.IndexNames;
import io.biplane.sql.bind.TableNames;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.StatementBounds;
import io.biplane.sql.exec.WorkCounters;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.sql.types.KeyWriter;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.variable.SessionVariables;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Runs the statements on ranges. A change checks all its keys before it sends the first request,
 * and sends one request at a time.
 */
@NullMarked
final class RangeRunner {
    /** Runs the query of a statement. */
    interface Points {
        Promise<StatementResult> query(Statement.SplitPoints points);
    }

    private final TenantSql server;
    private final ControlPlane controlPlane;
    private final TransactionScope transaction;
    private final SessionContext view;
    private final PlanSource plans;
    private final StatementBounds bounds;

    RangeRunner(
            TenantSql server,
            ControlPlane controlPlane,
            TransactionScope transaction,
            SessionContext view,
            PlanSource plans,
            StatementBounds bounds) {
        this.server = server;
        this.controlPlane = controlPlane;
        this.transaction = transaction;
        this.view = view;
        this.plans = plans;
        this.bounds = bounds;
    }

    /** The query within a statement, if it has one. */
    static Optional<Statement.SplitPoints> points(RangeStatement statement) {
        return switch (statement) {
            case RangeStatement.Split(Statement.SplitPoints points) -> Optional.of(points);
            case RangeStatement.Unsplit(Statement.SplitPoints points) -> Optional.of(points);
            case FingerprintStatement _,
                    RangeStatement.Relocate _,
                    RangeStatement.Scatter _,
                    RangeStatement.Show _,
                    RangeStatement.UnsplitAll _,
                    ZoneStatement _ -> Optional.empty();
        };
    }

    static List<ResultColumn> columns(RangeStatement statement) {
        return switch (statement) {
            case FingerprintStatement fingerprints -> FingerprintRunner.columns(fingerprints);
            case ZoneStatement zone -> ZoneRunner.columns(zone);
            case RangeStatement.Relocate _ -> RangeRows.RELOCATE;
            case RangeStatement.Show show -> RangeRows.showColumns(show.hasDetails());
            case RangeStatement.Split _ -> RangeRows.SPLIT;
            case RangeStatement.Scatter _, RangeStatement.Unsplit _, RangeStatement.UnsplitAll _ ->
                RangeRows.KEY_AND_LABEL;
        };
    }

    Promise<StatementResult> run(RangeStatement statement, Points points, WorkCounters work) {
        return cancellable(controlPlane.ranges(statement))
                .flatMap(ranges -> authorized(statement, work)
                        .flatMap(catalog -> rows(statement, new Scope(ranges, catalog, points))))
                .map(rows -> StatementResult.rows(
                        columns(statement), rows, statement.tag() + " " + rows.size(), work));
    }

    /** @param constant evaluates an expression as a value of a type */
    Promise<StatementResult> run(
            ZoneStatement statement,
            BiFunction<Expr, SqlType, Object> constant,
            WorkCounters work) {
        return cancellable(controlPlane.zones(statement))
                .flatMap(zones -> authorized(statement, work)
                        .flatMap(catalog -> new ZoneRunner(zones, catalog, view.path(), bounds)
                                .run(
                                        statement,
                                        constant,
                                        view.sessionVariables()
                                                .isOn(SessionVariables.OVERRIDE_ZONES),
                                        work)));
    }

    /** The catalog, if the user may run the statement. */
    private Promise<CatalogSnapshot> authorized(RangeStatement statement, WorkCounters work) {
        return plans.newestCatalog(transaction.changedCatalog(), work)
                .flatMap(catalog -> plans.authorized(statement, catalog, work));
    }

    /** What one statement works with. */
    private record Scope(RangePort ranges, CatalogSnapshot catalog, Points points) {}

    private Promise<List<Object[]>> rows(RangeStatement statement, Scope scope) {
        return switch (statement) {
            case RangeStatement.Show show -> show(show, scope);
            case RangeStatement.Split(Statement.SplitPoints points) -> split(points, scope);
            case RangeStatement.Unsplit(Statement.SplitPoints points) -> unsplit(points, scope);
            case RangeStatement.UnsplitAll all -> unsplitAll(all.relation(), scope);
            case RangeStatement.Scatter scatter -> scatter(scatter.relation(), scope);
            case RangeStatement.Relocate move ->
                bounds.awaitChange(
                                "the relocation",
                                scope.ranges().relocate(move.range(), move.from(), move.to()))
                        .map(start -> List.<Object[]>of(
                                new Object[] {(long) move.range(), labels(scope).full(start), "ok"
                                }));
            case FingerprintStatement _, ZoneStatement _ ->
                throw new InvariantViolation("another runner has " + statement);
        };
    }

    private Promise<List<Object[]>> scatter(RangeStatement.Relation relation, Scope scope) {
        StoredIndex index = index(relation, scope);
        Span span = relation instanceof RangeStatement.OfTable ? span(index.table()) : index.span();
        KeyLabels labels = labels(scope);
        return cancellable(scope.ranges().list(span))
                .flatMap(ranges -> Async.collect(
                        ranges.stream().map(range -> range.span().start()).toList(),
                        start -> bounds.awaitChange(
                                        "the scatter", scope.ranges().scatter(start))
                                .map(done -> RangeRows.keyAndLabel(start, labels.full(start)))));
    }

    private Promise<List<Object[]>> split(Statement.SplitPoints points, Scope scope) {
        StoredIndex index = index(points.relation(), scope);
        KeyLabels labels = labels(scope);
        long nowNanos = server.environment().nowMicros() * 1_000;
        return pointsOf(index, points, scope).flatMap(found -> {
            if (found.stream().anyMatch(point -> point.expiration().wallNanos() < nowNanos)) {
                throw new SqlException(
                        SqlState.INVALID_PARAMETER_VALUE,
                        "SPLIT AT: expiration time should be greater than or equal to current time",
                        points.expiration().map(Expr::position).orElse(0));
            }
            return Async.collect(
                    found,
                    point -> bounds.awaitChange(
                                    "the split",
                                    scope.ranges().split(point.key(), point.expiration()))
                            .map(done -> RangeRows.split(
                                    point.key(),
                                    labels.below(index.prefix(), point.key()),
                                    point.expiration())));
        });
    }

    private Promise<List<Object[]>> unsplit(Statement.SplitPoints points, Scope scope) {
        StoredIndex index = index(points.relation(), scope);
        KeyLabels labels = labels(scope);
        return pointsOf(index, points, scope)
                .flatMap(found -> cancellable(scope.ranges().list(index.span())).flatMap(ranges -> {
                    Set<Key> starts = new TreeSet<>();
                    ranges.forEach(range -> starts.add(range.span().start()));
                    List<Key> keys = found.stream().map(Point::key).toList();
                    for (Key key : keys) {
                        if (!starts.contains(key)) {
                            throw SqlError.of(
                                            SqlState.UNCATEGORIZED,
                                            "could not UNSPLIT AT "
                                                    + labels.below(index.prefix(), key) + ": key "
                                                    + labels.full(key)
                                                    + " is not the start of a range")
                                    .hint("SHOW RANGES lists the start keys.")
                                    .toException();
                        }
                    }
                    return unsplit(keys, labels, scope);
                }));
    }

    private Promise<List<Object[]>> unsplitAll(RangeStatement.Relation relation, Scope scope) {
        StoredIndex index = index(relation, scope);
        return cancellable(scope.ranges().list(index.span()))
                .flatMap(ranges -> unsplit(
                        ranges.stream()
                                .filter(range -> !range.splitEnforcedUntil().isZero())
                                .map(range -> range.span().start())
                                .filter(index.span()::contains)
                                .toList(),
                        labels(scope),
                        scope));
    }

    private Promise<List<Object[]>> unsplit(List<Key> keys, KeyLabels labels, Scope scope) {
        return Async.collect(
                keys,
                key -> bounds.awaitChange("the unsplit", scope.ranges().unsplit(key))
                        .map(done -> RangeRows.keyAndLabel(key, labels.full(key))));
    }

    /** A row of {@link Statement.SplitPoints}. */
    private record Point(Key key, Timestamp expiration) {}

    private static Promise<List<Point>> pointsOf(
            StoredIndex index, Statement.SplitPoints points, Scope scope) {
        return scope.points().query(points).map(result -> {
            int width = result.columns().size() - 1;
            for (int i = 0; i < width; i++) {
                // The query is planned by the cached catalog, which may have changed since.
                if (i >= index.keyLength()
                        || !result.columns()
                                .get(i)
                                .type()
                                .kind()
                                .equals(index.table()
                                        .column(index.keyOrdinal(i))
                                        .type()
                                        .kind())) {
                    throw TransactionScope.restart("the table was replaced").toException();
                }
            }
            List<Point> found = new ArrayList<>();
            for (Row row : result.rows()) {
                KeyWriter key = new KeyWriter(index.prefix());
                for (int i = 0; i < width; i++) {
                    index.append(key, i, row.value(i));
                }
                found.add(new Point(key.toKey(), RangeRows.instant(row.value(width))));
            }
            return found;
        });
    }

    private Promise<List<Object[]>> show(RangeStatement.Show show, Scope scope) {
        if (!(show.target() instanceof RangeStatement.Relation relation)) {
            Collection<TableDescriptor> tables =
                    tablesOf((RangeStatement.OfDatabase) show.target(), scope.catalog());
            return show(show, tables.stream().map(this::span).toList(), labels(scope)::full, scope);
        }
        StoredIndex index = index(relation, scope);
        KeyLabels labels = labels(scope);
        boolean isTable = relation instanceof RangeStatement.OfTable;
        Span span = isTable ? span(index.table()) : index.span();
        return show(
                show,
                List.of(span),
                key -> labels.relative(span, isTable ? "Table" : "Index", key),
                scope);
    }

    private Collection<TableDescriptor> tablesOf(
            RangeStatement.OfDatabase database, CatalogSnapshot catalog) {
        Query.Name name =
                database.name().orElseGet(() -> new Query.Name(view.path().database(), 0));
        return catalog.tables(TableNames.database(catalog, name).id());
    }

    private Promise<List<Object[]>> show(
            RangeStatement.Show show, List<Span> spans, Function<Key, String> label, Scope scope) {
        if (spans.isEmpty()) {
            return Promise.ready(List.of());
        }
        Comparator<Span> byStart = Comparator.comparing(Span::start);
        Span all = new Span(
                Collections.min(spans, byStart).start(),
                Collections.max(spans, byStart).end());
        return cancellable(scope.ranges().list(all))
                .flatMap(ranges -> Async.collect(
                        ranges.stream()
                                .filter(range -> spans.stream().anyMatch(range.span()::overlaps))
                                .toList(),
                        range -> details(show, range, scope)
                                .map(details -> RangeRows.show(range, details, label))));
    }

    private Promise<Optional<RangePort.Details>> details(
            RangeStatement.Show show, RangePort.Range range, Scope scope) {
        return show.hasDetails()
                ? cancellable(scope.ranges().details(range.span().start())).map(Optional::of)
                : Promise.ready(Optional.empty());
    }

    private StoredIndex index(RangeStatement.Relation relation, Scope scope) {
        return IndexNames.resolve(scope.catalog(), view.path(), relation)
                .stored(server.tenantPrefix());
    }

    private Span span(TableDescriptor table) {
        return KeyEncoding.tableSpan(server.tenantPrefix(), table.id());
    }

    private KeyLabels labels(Scope scope) {
        return new KeyLabels(
                scope.ranges()::print, server.tenantPrefix(), scope.catalog().tables());
    }

    private <T> Promise<T> cancellable(Promise<T> promise) {
        return bounds.cancellation().orCancelled(promise);
    }
}
