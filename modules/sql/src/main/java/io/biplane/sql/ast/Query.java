package io.biplane.sql.ast;

import io.biplane.sql.exec.RowLock;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The parts of a query. */
public final class Query {
    private Query() {}

    /** What a query's rows come from; ORDER BY and LIMIT stand outside. */
    public sealed interface Body {}

    /** {@code SELECT … FROM … AS OF SYSTEM TIME … WHERE … GROUP BY … HAVING …}. */
    public record Block(
            Projection projection,
            Optional<Source> from,
            Optional<Expr> asOf,
            Optional<Expr> where,
            Grouping grouping,
            int position)
            implements Body {}

    /** @param distinctOn the keys of DISTINCT ON; {@code isDistinct} is false if there are any */
    public record Projection(boolean isDistinct, List<Expr> distinctOn, List<Item> items) {
        public Projection(boolean isDistinct, List<Item> items) {
            this(isDistinct, List.of(), items);
        }
    }

    /** {@code VALUES …}: at least one row. */
    public record Values(List<List<Expr>> rows, int position) implements Body {}

    /** {@code position} is the operator's. */
    public record SetOperation(Combination kind, Arm left, Arm right, int position)
            implements Body {}

    /** One side of a set operation; {@code position} is where its text begins. */
    public record Arm(Statement.Select query, int position) {}

    public record Combination(SetOperator operator, boolean isAll) {}

    /** How two queries' rows are combined. */
    public enum SetOperator {
        UNION,
        INTERSECT,
        EXCEPT
    }

    /** One query of a WITH. */
    public record CommonTable(
            Name name, List<Name> columns, Statement.Select query, boolean isRecursive) {
        public CommonTable(Name name, List<Name> columns, Statement.Select query) {
            this(name, columns, query, false);
        }
    }

    /** One entry of the select list. */
    public sealed interface Item {}

    /** {@code *} or {@code table.*}. */
    public record Star(Optional<String> table, int position) implements Item {}

    public record Value(Expr expr, Optional<String> alias) implements Item {}

    /** What FROM names; a comma is a cross join. */
    public sealed interface Source {}

    /** @param index that of a hint: {@code t@index} */
    public record Table(TableName name, Optional<Name> index, Optional<Alias> alias)
            implements Source {
        public Table(TableName name, Optional<Alias> alias) {
            this(name, Optional.empty(), alias);
        }
    }

    /** A query in FROM. */
    public record Derived(
            Statement.Select query, boolean isLateral, Optional<Alias> alias, int position)
            implements Source {}

    /**
     * A SHOW statement in brackets.
     *
     * @param text the canonical text of the statement, with the brackets
     */
    public record Shown(Statement statement, String text, Optional<Alias> alias, int position)
            implements Source {}

    /** A function in FROM, which sees the tables before it, LATERAL or not. */
    public record Function(Expr.FunctionCall call, boolean hasOrdinality, Optional<Alias> alias)
            implements Source {}

    /** {@code columns} renames the first columns; possibly none. */
    public record Alias(String name, List<Name> columns) {}

    /**
     * {@code using} is empty when {@code on} is present; both are absent for a cross join and a
     * natural one.
     */
    public record Join(
            JoinKind kind,
            Source left,
            Source right,
            Optional<Expr> on,
            List<Name> using,
            boolean isNatural)
            implements Source {}

    /** Which rows without a match a join keeps. */
    public enum JoinKind {
        CROSS,
        INNER,
        LEFT,
        RIGHT,
        FULL
    }

    /** Parts as written, last is the table's own name. */
    public record TableName(List<String> parts, int position) {
        public String table() {
            return parts.get(parts.size() - 1);
        }

        /** All parts but the last. */
        public TableName qualifier() {
            return new TableName(parts.subList(0, parts.size() - 1), position);
        }
    }

    public record Name(String text, int position) {}

    public record Grouping(List<Expr> keys, Optional<Expr> having) {}

    /** What follows the body of a query. */
    public record Ordering(
            List<Sort> keys, Optional<Expr> limit, Optional<Expr> offset, List<Locking> locking) {
        public static final Ordering NONE =
                new Ordering(List.of(), Optional.empty(), Optional.empty());

        /** Without a locking clause. */
        public Ordering(List<Sort> keys, Optional<Expr> limit, Optional<Expr> offset) {
            this(keys, limit, offset, List.of());
        }

        /** The same with further locking clauses. */
        public Ordering with(List<Locking> more) {
            return new Ordering(
                    keys,
                    limit,
                    offset,
                    Stream.concat(locking.stream(), more.stream()).toList());
        }
    }

    /**
     * FOR UPDATE or FOR SHARE.
     *
     * @param tables the names behind OF; none for all tables in FROM
     */
    public record Locking(RowLock lock, List<Name> tables, int position) {}

    /** {@code isNullsFirst} is empty when not written: NULLs first ascending, last descending. */
    public record Sort(Expr expr, boolean isDescending, Optional<Boolean> isNullsFirst) {}
}
