package io.biplane.sql.session;

import io.biplane.sql.ast.Isolation;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.bind.BoundStatement;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.Securable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.pgcatalog.CatalogTables;
import io.biplane.sql.variable.SessionVariables;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * What CockroachDB refuses about a plan unless a session variable allows it. Sessions share plans,
 * so it is found once and checked at each run. Sources: CockroachDB "Known Limitations", "Session
 * Variables" and, for 26.1, "crdb_internal".
 *
 * @param changedTwice a table that several parts of the statement change
 * @param locksAll whether it has a locking clause, and neither WHERE nor LIMIT
 * @param readsInternals whether it names an internal table that is not meant for production
 * @param checksOtherFamily whether it updates a column under a CHECK that also reads a column
 *     family which it does not write
 */
@NullMarked
record Restrictions(
        Optional<String> changedTwice,
        boolean locksAll,
        boolean readsInternals,
        boolean checksOtherFamily) {
    private static final List<String> INTERNAL_SCHEMAS = List.of("crdb_internal", "system");
    private static final List<String> FOR_PRODUCTION =
            List.of("cluster_locks", "cluster_queries", "cluster_sessions");

    /** @param named the tables that the statement names, outside views */
    static Restrictions of(
            PlanSource.Request request, BoundStatement bound, List<TableDescriptor> named) {
        List<BoundStatement.Change> changes = bound.changes();
        return new Restrictions(
                changes.stream()
                        .filter(change -> !isPlainInsert(change))
                        .map(BoundStatement.Change::table)
                        .filter(table -> changes.stream()
                                        .filter(other -> other.table().id() == table.id())
                                        .count()
                                > 1)
                        .map(TableDescriptor::name)
                        .findFirst(),
                request.statement().statements().stream().anyMatch(Restrictions::locksAll),
                named.stream().anyMatch(table -> isUnsafe(table, request)),
                changes.stream().anyMatch(Restrictions::checksOtherFamily));
    }

    private static boolean checksOtherFamily(BoundStatement.Change change) {
        TableDescriptor table = change.table();
        List<ColumnDescriptor> written = (switch (change) {
                    case BoundStatement.Update update -> Optional.of(update.assigned());
                    case BoundStatement.Insert insert ->
                        insert.update().map(BoundStatement.ConflictUpdate::assigned);
                    case BoundStatement.Delete _ -> Optional.<BoundStatement.Assigned>empty();
                })
                .stream()
                        .flatMap(assigned -> assigned.sets().stream())
                        .map(set -> table.column(set.ordinal()))
                        .toList();
        return table.constraints().checks().stream()
                .map(check -> check.columnIds().stream()
                        .map(id -> table.ordinalOfId(id).orElseThrow())
                        .filter(ordinal -> !table.isKeyColumn(ordinal))
                        .map(table::column)
                        .filter(column -> !column.isVirtual())
                        .toList())
                .filter(read -> read.stream().anyMatch(written::contains))
                .flatMap(List::stream)
                .anyMatch(read -> written.stream()
                        .noneMatch(column -> column.family().equals(read.family())));
    }

    private static boolean isPlainInsert(BoundStatement.Change change) {
        return change instanceof BoundStatement.Insert insert
                && insert.onConflict() == Statement.ConflictAction.FAIL;
    }

    private static boolean locksAll(Statement statement) {
        return statement instanceof Statement.Select select
                && !select.ordering().locking().isEmpty()
                && select.ordering().limit().isEmpty()
                && select.body() instanceof Query.Block block
                && block.from().isPresent()
                && block.where().isEmpty();
    }

    /** SHOW JOBS and the like are parsed as queries of these tables, but do not spell them out. */
    private static boolean isUnsafe(TableDescriptor table, PlanSource.Request request) {
        if (!table.isSystem() || FOR_PRODUCTION.contains(table.name())) {
            return false;
        }
        String schema = CatalogTables.schemaOf(table)
                .replace(Securable.SCHEMA, CatalogTables.SYSTEM_DATABASE);
        return INTERNAL_SCHEMAS.contains(schema)
                && (request.path().schemas().contains(schema)
                        || request.path().database().equals(schema)
                        || Pattern.compile("(?i)\\b" + schema + "\\W+(public\\W+)?" + table.name())
                                .matcher(request.sql())
                                .find());
    }

    void check(SessionVariables variables, Supplier<Isolation> isolation) {
        if (checksOtherFamily && isolation.get() == Isolation.READ_COMMITTED) {
            throw SqlError.of(
                            SqlState.FEATURE_NOT_SUPPORTED,
                            "unimplemented: multi-column-family check constraints are not yet supported under read committed isolation")
                    .hint("Put the columns of the CHECK in one family, or use SERIALIZABLE.")
                    .toException();
        }
        if (changedTwice.isPresent() && !variables.isOn(SessionVariables.MULTIPLE_MODIFICATIONS)) {
            throw SqlError.of(
                            SqlState.FEATURE_NOT_SUPPORTED,
                            "multiple mutations of the same table \"" + changedTwice.get()
                                    + "\" are not supported unless they all use INSERT without"
                                    + " ON CONFLICT")
                    .hint("Use separate statements, or SET "
                            + SessionVariables.MULTIPLE_MODIFICATIONS
                            + " = on if no row is changed twice.")
                    .toException();
        }
        if (locksAll && variables.isOn("sql_safe_updates")) {
            throw new SqlException(
                    SqlState.WARNING,
                    "rejected (sql_safe_updates = true): SELECT FOR UPDATE or FOR SHARE without"
                            + " WHERE or LIMIT clause");
        }
        if (readsInternals && !variables.isOn(SessionVariables.UNSAFE_INTERNALS)) {
            throw SqlError.of(
                            SqlState.INSUFFICIENT_PRIVILEGE,
                            "Access to crdb_internal and system is restricted.")
                    .hint("Use a SHOW statement, or SET " + SessionVariables.UNSAFE_INTERNALS
                            + " = on.")
                    .toException();
        }
    }
}
