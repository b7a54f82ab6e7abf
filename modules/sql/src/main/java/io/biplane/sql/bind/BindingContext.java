package io.biplane.sql.bind;

import io.biplane.sql.ast.Query.TableName;
import io.biplane.sql.ast.RangeStatement;
import io.biplane.sql.bind.BoundStatement.Output;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.SearchPath;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.typing.Parameters;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Where a query stands: in which statement, within which other query, below which WITH names.
 * Immutable but for what the whole statement shares.
 */
final class BindingContext {
    /**
     * Deepest nesting of queries; each set operation in a row is one level more. Our choice: a
     * level costs some ten frames of the stack in binder, planner and operators.
     */
    static final int DEPTH_MAX = 400;

    /** Most tables in one statement. Our choice: joins are in memory. */
    private static final int TABLES_MAX = 64;

    /**
     * What WITH has named.
     *
     * @param refusal present where the name is taken but must not be read
     */
    record CommonTable(String name, int id, List<Output> outputs, Optional<SqlError> refusal) {
        CommonTable(String name, int id, List<Output> outputs) {
            this(name, id, outputs, Optional.empty());
        }

        static CommonTable refused(String name, SqlError refusal) {
            return new CommonTable(name, 0, List.of(), Optional.of(refusal));
        }
    }

    /** Of the whole statement: the tables found so far and the last id of a common table. */
    private static final class Shared {
        private final CatalogSnapshot catalog;
        private final SearchPath path;
        private final NameLookup names;
        private final Parameters parameters;
        private final List<TableDescriptor> tables = new ArrayList<>();
        private int lastId;
        private boolean hasWriteTimes;

        Shared(CatalogSnapshot catalog, SearchPath path, Parameters parameters) {
            this.path = path;
            this.names = new NameLookup(catalog, path);
            parameters.useTypes(names);
            this.catalog = catalog;
            this.parameters = parameters;
        }
    }

    private final Shared shared;
    private final Optional<Frame> frame;
    private final List<CommonTable> commonTables;
    private final int depth;

    private BindingContext(
            Shared shared, Optional<Frame> frame, List<CommonTable> commonTables, int depth) {
        this.shared = shared;
        this.frame = frame;
        this.commonTables = commonTables;
        this.depth = depth;
    }

    static BindingContext of(CatalogSnapshot catalog, SearchPath path, Parameters parameters) {
        return new BindingContext(
                new Shared(catalog, path, parameters), Optional.empty(), List.of(), 0);
    }

    /**
     * Gives the tables that are bound from now on the column {@code crdb_internal_mvcc_timestamp}.
     */
    void addWriteTimes() {
        shared.hasWriteTimes = true;
    }

    boolean hasWriteTimes() {
        return shared.hasWriteTimes;
    }

    CatalogSnapshot catalog() {
        return shared.catalog;
    }

    Parameters parameters() {
        return shared.parameters;
    }

    /** The index that a range statement names; the plan depends on its table. */
    IndexNames.Resolved index(RangeStatement.Relation relation) {
        IndexNames.Resolved index = IndexNames.resolve(shared.catalog, shared.path, relation);
        shared.tables.add(index.table());
        return index;
    }

    List<TableDescriptor> tables() {
        return List.copyOf(shared.tables);
    }

    /** The way to the columns of the queries around. */
    Optional<Frame> frame() {
        return frame;
    }

    /** A scope without columns, from which the queries around can be seen. */
    Scope emptyScope() {
        return Scope.EMPTY.within(frame);
    }

    /** For a query that sees the columns of {@code newFrame}'s outer scope. */
    BindingContext within(Frame newFrame) {
        return new BindingContext(shared, Optional.of(newFrame), commonTables, depth);
    }

    /** One level further down; 54001 if that is too deep. */
    BindingContext deeper(int position) {
        if (depth == DEPTH_MAX) {
            throw new SqlException(
                    SqlState.STATEMENT_TOO_COMPLEX,
                    "queries nest deeper than " + DEPTH_MAX + " levels",
                    position);
        }
        return new BindingContext(shared, frame, commonTables, depth + 1);
    }

    /** 54001 for too many of what makes a level each. */
    static void checkCount(int count, String what, int position) {
        if (count > DEPTH_MAX) {
            throw new SqlException(
                    SqlState.STATEMENT_TOO_COMPLEX,
                    "more than " + DEPTH_MAX + " " + what + " in one query",
                    position);
        }
    }

    int nextId() {
        return ++shared.lastId;
    }

    BindingContext with(CommonTable table) {
        List<CommonTable> more = new ArrayList<>(commonTables);
        more.add(table);
        checkCount(more.size(), "common tables", 0);
        return new BindingContext(shared, frame, more, depth);
    }

    /** The nearest WITH name that {@code name} means, which has no qualifier then. */
    Optional<CommonTable> commonTable(TableName name) {
        if (name.parts().size() == 1) {
            for (int i = commonTables.size() - 1; i >= 0; i--) {
                if (commonTables.get(i).name().equals(name.table())) {
                    commonTables.get(i).refusal().ifPresent(refusal -> {
                        throw refusal.at(name.position()).toException();
                    });
                    return Optional.of(commonTables.get(i));
                }
            }
        }
        return Optional.empty();
    }

    NameLookup names() {
        return shared.names;
    }

    /** For the query of a view, which sees nothing of the query around it. */
    BindingContext apart(int position) {
        return new BindingContext(shared, Optional.empty(), List.of(), depth).deeper(position);
    }

    /** The stored table {@code name} means; 42P01 if there is none. */
    TableDescriptor table(TableName name) {
        if (shared.tables.size() >= TABLES_MAX) {
            throw new SqlException(
                    SqlState.STATEMENT_TOO_COMPLEX,
                    "more than " + TABLES_MAX + " tables in one statement",
                    name.position());
        }
        TableDescriptor table = shared.names.relation(name);
        if (!shared.names.isInView()) {
            shared.tables.add(table);
        }
        return table;
    }
}
