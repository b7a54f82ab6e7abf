package io.biplane.sql.session;

import io.biplane.base.async.Promise;
import io.biplane.sql.admin.ZonePort;
import io.biplane.sql.admin.ZonePort.ZoneId;
import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.RangeStatement;
import io.biplane.sql.ast.ZoneStatement;
import io.biplane.sql.bind.IndexNames;
import io.biplane.sql.bind.TableNames;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.SearchPath;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.StatementBounds;
import io.biplane.sql.exec.WorkCounters;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** Runs CONFIGURE ZONE and SHOW ZONE CONFIGURATION: resolves names and values for the port. */
@NullMarked
final class ZoneRunner {
    private static final List<ResultColumn> COLUMNS = List.of(
            new ResultColumn("target", SqlType.STRING),
            new ResultColumn("raw_config_sql", SqlType.STRING));

    private final ZonePort zones;
    private final CatalogSnapshot catalog;
    private final SearchPath path;
    private final StatementBounds bounds;

    /** @param path the session's */
    ZoneRunner(ZonePort zones, CatalogSnapshot catalog, SearchPath path, StatementBounds bounds) {
        this.zones = zones;
        this.catalog = catalog;
        this.path = path;
        this.bounds = bounds;
    }

    static List<ResultColumn> columns(ZoneStatement statement) {
        return statement.isChange() ? List.of() : COLUMNS;
    }

    /**
     * @param constant evaluates an expression as a value of a type
     * @param isOverriding as in {@link ZonePort#configure}
     */
    Promise<StatementResult> run(
            ZoneStatement statement,
            BiFunction<Expr, SqlType, Object> constant,
            boolean isOverriding,
            WorkCounters work) {
        return switch (statement) {
            case ZoneStatement.Change change -> {
                ZoneId zone = resolve(change.target());
                Promise<?> changed = switch (change) {
                    case ZoneStatement.Configure configure ->
                        zones.configure(
                                zone,
                                configure.assignments().stream()
                                        .map(each -> evaluate(each, constant))
                                        .toList(),
                                isOverriding);
                    case ZoneStatement.Discard _ -> zones.discard(zone);
                };
                yield bounds.awaitChange("the zone change", changed)
                        .map(done -> StatementResult.done(statement.tag() + " 1", work));
            }
            case ZoneStatement.Listing listing -> {
                Promise<List<ZonePort.Zone>> found = switch (listing) {
                    case ZoneStatement.ShowOne one ->
                        zones.effective(resolve(one.target()), catalog).map(List::of);
                    case ZoneStatement.ShowAll _ -> zones.all(catalog);
                };
                yield bounds.cancellation()
                        .orCancelled(found)
                        .map(shown -> StatementResult.rows(
                                COLUMNS,
                                shown.stream()
                                        .map(zone -> new Object[] {zone.target(), zone.sql()})
                                        .toList(),
                                statement.tag() + " " + shown.size(),
                                work));
            }
        };
    }

    private ZonePort.Assignment evaluate(
            ZoneStatement.Assignment assignment, BiFunction<Expr, SqlType, Object> constant) {
        Query.Name field = assignment.field();
        SqlType type = zones.fieldType(field);
        Optional<Object> value = assignment.value().map(expr -> constant.apply(expr, type));
        if (value.equals(Optional.of(Null.NULL))) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE,
                    "unsupported NULL value for \"" + field.text() + "\"",
                    field.position());
        }
        return new ZonePort.Assignment(field, value.map(type.kind()::format));
    }

    private ZoneId resolve(Optional<RangeStatement.Target> written) {
        if (written.isEmpty()) {
            return ZoneId.DEFAULT;
        }
        return switch (written.get()) {
            case RangeStatement.Relation relation -> {
                IndexNames.Resolved found = IndexNames.resolve(catalog, path, relation);
                yield relation instanceof RangeStatement.OfTable
                        ? ZoneId.of(found.table().id())
                        : new ZoneId(
                                found.table().id(),
                                found.secondary()
                                        .map(IndexDescriptor::id)
                                        .orElse(KeyEncoding.PRIMARY_INDEX_ID));
            }
            case RangeStatement.OfDatabase database ->
                ZoneId.of(TableNames.database(catalog, database.name().orElseThrow())
                        .id());
            case RangeStatement.OfNamedRange range ->
                ZoneId.ofNamedRange(range.name()).orElseThrow();
        };
    }
}
