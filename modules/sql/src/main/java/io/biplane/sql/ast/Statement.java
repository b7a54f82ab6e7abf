package io.biplane.sql.ast;

import io.biplane.sql.ast.Query.Item;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Query.Ordering;
import io.biplane.sql.ast.Query.TableName;
import io.biplane.sql.exec.TxnPriority;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** One statement as written. */
public sealed interface Statement
        permits Statement.Plannable,
                Statement.Schema,
                Statement.Session,
                ControlStatement,
                JobStatement,
                StatusStatement,
                RangeStatement,
                RecoveryStatement {
    /** Statements that are bound against the catalog and planned. */
    sealed interface Plannable extends Statement {
        /** Itself, or the parts and then the body of a {@link WithChanges}. */
        default List<Plannable> statements() {
            return List.of(this);
        }
    }

    /** Any query: {@code [WITH …] body [ORDER BY …] [LIMIT …]}. */
    record Select(List<Query.CommonTable> with, Query.Body body, Ordering ordering)
            implements Plannable {}

    /** Without {@code columns} all of the table's, in its order. */
    record Insert(
            TableName table,
            Optional<String> alias,
            List<Name> columns,
            InsertSource source,
            OnConflict conflict,
            List<Item> returning)
            implements Plannable {}

    /**
     * What INSERT does about conflicts.
     *
     * @param columns of the unique index that is meant; without them or {@code constraint}, all are
     * @param predicate of that index, if it is partial
     * @param where which of the conflicting rows are updated
     */
    record OnConflict(
            ConflictAction action,
            List<Name> columns,
            Optional<Expr> predicate,
            Optional<Name> constraint,
            List<Assignment> assignments,
            Optional<Expr> where) {
        /** Of a statement without the clause. */
        public static OnConflict of(ConflictAction action) {
            return new OnConflict(
                    action,
                    List.of(),
                    Optional.empty(),
                    Optional.empty(),
                    List.of(),
                    Optional.empty());
        }
    }

    /** What happens to a row whose key exists. */
    enum ConflictAction {
        FAIL,
        DO_NOTHING,
        /** UPSERT. */
        OVERWRITE,
        /** ON CONFLICT DO UPDATE. */
        UPDATE
    }

    /** Where inserted rows come from. */
    sealed interface InsertSource {}

    enum DefaultValues implements InsertSource {
        DEFAULT_VALUES
    }

    /** Also VALUES, where DEFAULT may stand for a value. */
    record FromSelect(Select select) implements InsertSource {}

    record Update(
            TableName table,
            Optional<Name> index,
            Optional<String> alias,
            List<Assignment> assignments,
            Optional<Query.Source> from,
            Optional<Expr> where,
            Ordering ordering,
            List<Item> returning)
            implements Plannable {}

    /** @param value a subquery if there are several columns */
    record Assignment(List<Name> columns, Expr value) {}

    record Delete(
            TableName table,
            Optional<Name> index,
            Optional<String> alias,
            Optional<Query.Source> using,
            Optional<Expr> where,
            Ordering ordering,
            List<Item> returning)
            implements Plannable {}

    /** A WITH at the top level that precedes or contains a change. */
    record WithChanges(boolean isRecursive, List<WithPart> parts, Plannable body)
            implements Plannable {
        @Override
        public List<Plannable> statements() {
            return Stream.concat(parts.stream().map(WithPart::statement), Stream.of(body))
                    .toList();
        }
    }

    /** A query or a change that WITH names. */
    record WithPart(Name name, List<Name> columns, Plannable statement) {}

    /**
     * The query within SPLIT AT or UNSPLIT AT. Its rows hold values of the first key columns of an
     * index, and then the expiration or NULL.
     *
     * @param position where {@code rows} begins
     */
    record SplitPoints(
            RangeStatement.Relation relation, Select rows, Optional<Expr> expiration, int position)
            implements Plannable {}

    /** Statements that read or change the catalog. */
    sealed interface Schema extends Statement
            permits CreateTable,
                    TableChange,
                    DropTable,
                    ShowTables,
                    DatabaseChange,
                    ShowDatabases,
                    ShowCreateTable,
                    ShowColumns,
                    ObjectStatement,
                    ShowConstraints,
                    ShowDefinitions,
                    PrivilegeStatement {}

    /**
     * A table as written.
     *
     * @param constraints all but the unique ones, which are among {@code indexes}
     * @param ignored names of storage parameters that have no meaning here
     * @param parameters the others
     */
    record CreateTable(
            boolean isIfNotExists,
            TableName name,
            List<ColumnDefinition> columns,
            List<ConstraintDefinition> constraints,
            List<IndexDefinition> indexes,
            List<Name> ignored,
            List<StorageParameter> parameters,
            Optional<LocalityClause> locality)
            implements Schema {
        public Optional<ConstraintDefinition.PrimaryKey> primaryKey() {
            return constraints.stream()
                    .filter(ConstraintDefinition.PrimaryKey.class::isInstance)
                    .map(ConstraintDefinition.PrimaryKey.class::cast)
                    .findFirst();
        }
    }

    /**
     * An index as written.
     *
     * @param name absent if one is to be made up
     * @param where which rows have entries; absent for all
     * @param position where it stands
     */
    record IndexDefinition(
            Optional<Name> name,
            boolean isUnique,
            List<IndexColumn> columns,
            List<Name> storing,
            Optional<Expr> where,
            IndexOptions options,
            int position) {
        public IndexDefinition named(Optional<Name> newName) {
            return new IndexDefinition(
                    newName, isUnique, columns, storing, where, options, position);
        }
    }

    /** @param name for an expression, the word that stands for it in a generated index name */
    record IndexColumn(Name name, Optional<Expr> expression, boolean isDescending) {}

    record CreateIndex(boolean isIfNotExists, TableName table, IndexDefinition index)
            implements TableChange {
        @Override
        public String tag() {
            return "CREATE INDEX";
        }
    }

    record DropIndex(boolean isIfExists, TableChange.IndexName index, boolean isCascade)
            implements TableChange {
        @Override
        public String tag() {
            return "DROP INDEX";
        }
    }

    record ColumnDefinition(
            Name name,
            Expr.TypeName type,
            boolean isNotNull,
            Optional<Expr> defaultValue,
            Optional<Identity> identity,
            Optional<Generation> generation,
            Optional<Expr> onUpdate,
            boolean isHidden,
            Optional<Family> family) {
        public ColumnDefinition in(Family newFamily) {
            return new ColumnDefinition(
                    name,
                    type,
                    isNotNull,
                    defaultValue,
                    identity,
                    generation,
                    onUpdate,
                    isHidden,
                    Optional.of(newFamily));
        }
    }

    /** {@code AS (expr) STORED | VIRTUAL}. */
    record Generation(Expr expr, boolean isVirtual) {}

    /**
     * The FAMILY clause of a column.
     *
     * @param mayExist false after CREATE without IF NOT EXISTS
     * @param mayBeNew true after CREATE
     */
    record Family(Name name, boolean mayExist, boolean mayBeNew) {}

    /** {@code GENERATED ALWAYS | BY DEFAULT AS IDENTITY}. */
    record Identity(boolean isAlways, List<ObjectStatement.SequenceOption> options, int position) {}

    record DropTable(boolean isIfExists, List<TableName> names, boolean isCascade)
            implements Schema {}

    /** @param from a database, a schema, or both */
    record ShowTables(Optional<TableName> from) implements Schema {}

    /** Creates or drops a database. */
    sealed interface DatabaseChange extends Schema {
        /** The command tag. */
        default String tag() {
            return this instanceof CreateDatabase ? "CREATE DATABASE" : "DROP DATABASE";
        }
    }

    record CreateDatabase(boolean isIfNotExists, Name name, RegionOptions regions)
            implements DatabaseChange {}

    record DropDatabase(boolean isIfExists, Name name, DropBehavior behavior)
            implements DatabaseChange {}

    /** What happens to the tables of a dropped database. */
    enum DropBehavior {
        /** As CASCADE, unless {@code sql_safe_updates} is on. */
        DEFAULT,
        CASCADE,
        RESTRICT
    }

    enum ShowDatabases implements Schema {
        SHOW_DATABASES
    }

    record ShowCreateTable(TableName name) implements Schema {}

    record ShowColumns(TableName name) implements Schema {}

    record ShowConstraints(TableName name) implements Schema {}

    /** Statements on the session itself. */
    sealed interface Session extends Statement {}

    /** Statements that change session variables or the modes of a transaction. */
    sealed interface Setting extends Session {}

    record Begin(TransactionModes modes) implements Session {}

    /** What BEGIN or SET TRANSACTION specifies; each is absent if it is not written. */
    record TransactionModes(
            Optional<Isolation> isolation,
            Optional<TxnPriority> priority,
            Optional<Boolean> isReadOnly,
            Optional<Expr> asOf) {}

    record Savepoint(SavepointAction action, Name name) implements Session {}

    /** What a statement does with a savepoint. */
    enum SavepointAction {
        CREATE("SAVEPOINT"),
        RELEASE("RELEASE SAVEPOINT"),
        ROLL_BACK("ROLLBACK TO SAVEPOINT");

        private final String text;

        SavepointAction(String text) {
            this.text = text;
        }

        /** The words before the name. */
        public String text() {
            return text;
        }
    }

    enum Commit implements Session {
        COMMIT
    }

    enum Rollback implements Session {
        ROLLBACK
    }

    /**
     * {@code value} is empty for DEFAULT and RESET; {@code isLocal} if it ends with the
     * transaction.
     */
    record SetVariable(Name variable, Optional<String> value, boolean isLocal) implements Setting {}

    /** {@code SET variable = $number}. It runs as the {@link SetVariable} with that value. */
    record SetFromParameter(Name variable, int number, boolean isLocal) implements Session {}

    enum ResetAll implements Setting {
        RESET_ALL
    }

    /**
     * {@code SET TRANSACTION}, or {@code SET SESSION CHARACTERISTICS} for all transactions to come.
     */
    record SetTransaction(boolean isForSession, TransactionModes modes, int position)
            implements Setting {}

    /** {@code variable} is empty for ALL. */
    record ShowVariable(Optional<Name> variable) implements Session {}

    /** {@code SHOW TRANSACTION STATUS} and {@code SHOW SAVEPOINT STATUS}. */
    enum ShowStatus implements Session {
        TRANSACTION,
        SAVEPOINT
    }

    record Prepare(Name name, List<Expr.TypeName> types, Statement statement) implements Session {}

    record Execute(Name name, List<Expr> arguments) implements Session {}

    /** {@code name} is empty for ALL. */
    record Deallocate(Optional<Name> name) implements Session {}

    /** DECLARE, FETCH, MOVE or CLOSE. */
    sealed interface OnCursor extends Session {
        Name cursor();
    }

    /** @param isHeld WITH HOLD: the cursor stays open after its transaction commits */
    record Declare(Name cursor, boolean isHeld, Select query) implements OnCursor {}

    /** @param isMove the rows are skipped and not returned */
    record Fetch(Name cursor, boolean isMove, Direction direction, long count)
            implements OnCursor {}

    /** What the count of a {@link Fetch} means. */
    enum Direction {
        /** That many rows; {@link Long#MAX_VALUE} for ALL. */
        FORWARD,
        /** The row that far after the current one. */
        RELATIVE,
        /** The row with that number, from 1. */
        ABSOLUTE
    }

    record Close(Name cursor) implements OnCursor {}

    /** What DISCARD throws away. */
    enum Discard implements Session {
        ALL,
        PLANS,
        SEQUENCES,
        TEMP
    }

    /** Accepted for the tools that send it; there is nothing for it to do. */
    enum Maintenance implements Session {
        ANALYZE
    }

    /** Changes nothing: as in CockroachDB, the functions of an extension are always there. */
    record CreateExtension(String name) implements Session {}

    /** What connection pools send to reset features that a session here cannot have used. */
    enum PoolReset implements Session {
        SESSION_AUTHORIZATION("SET SESSION AUTHORIZATION DEFAULT", "SET"),
        /** Closes all cursors; the wire protocol closes its portals when it sees the tag. */
        CLOSE_ALL("CLOSE ALL", "CLOSE CURSOR ALL"),
        UNLISTEN_ALL("UNLISTEN *", "UNLISTEN");

        private final String text;
        private final String tag;

        PoolReset(String text, String tag) {
            this.text = text;
            this.tag = tag;
        }

        /** The whole statement, with one space between tokens. */
        public String text() {
            return text;
        }

        public String tag() {
            return tag;
        }
    }

    record Explain(List<ExplainOption> options, Statement statement) implements Session {}

    /** What EXPLAIN shows beside the plan. */
    enum ExplainOption {
        /** What each node did; the statement runs. */
        ANALYZE,
        /** The columns of each node. */
        VERBOSE,
        /** Which instances would help. */
        DISTSQL
    }
}
