package io.biplane.sql.bind;

import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.RowLock;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.scalar.Scalar;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Applies the locking clauses of one SELECT block to the items of its FROM. They reach into
 * subqueries in FROM, but not into WITH queries. Source: PostgreSQL 15 manual, "The Locking
 * Clause".
 */
@NullMarked
final class LockingClauses {
    /** A table to lock, whose columns begin at {@code offset} among those of FROM. */
    record Target(TableDescriptor table, int offset, RowLock lock) {
        Target shifted(int columns) {
            return new Target(table, offset + columns, lock);
        }

        /** Adds the columns of the primary key to {@code columns}, unless they are there. */
        Rel.Locked keyedIn(List<Scalar> columns) {
            List<Integer> key = new ArrayList<>();
            for (int ordinal : table.keyOrdinals()) {
                ColumnDescriptor stored = table.column(ordinal);
                Scalar column =
                        new Scalar.Column(offset + ordinal, stored.type().base(), stored.name());
                if (!columns.contains(column)) {
                    columns.add(column);
                }
                key.add(columns.indexOf(column));
            }
            return new Rel.Locked(table, List.copyOf(key), lock);
        }
    }

    private final List<Query.Locking> clauses;
    /** The names of the tables and subqueries that FROM has had so far. */
    private final Set<String> seen = new TreeSet<>();

    LockingClauses(List<Query.Locking> clauses) {
        this.clauses = clauses;
    }

    /** The target for a table that FROM calls {@code name}; none if no clause applies. */
    List<Target> of(TableDescriptor table, String name) {
        return clausesOn(name).stream()
                .filter(clause -> !table.isSystem())
                .map(Query.Locking::lock)
                .reduce(LockingClauses::stronger)
                .map(lock -> List.of(new Target(table, 0, checked(lock, table))))
                .orElse(List.of());
    }

    /** Source: CockroachDB "FOR UPDATE and FOR SHARE", known limitations. */
    private RowLock checked(RowLock lock, TableDescriptor table) {
        if (lock.policy() == RowLock.Wait.SKIP_LOCKED && table.familyCount() > 1) {
            throw SqlError.of(
                            SqlState.FEATURE_NOT_SUPPORTED,
                            "SKIP LOCKED cannot be used for tables with multiple column families")
                    .at(clauses.getFirst().position())
                    .hint("Keep the columns of table " + table.name() + " in one family.")
                    .toException();
        }
        return lock;
    }

    /** A subquery in FROM, with the clauses that apply to it. */
    Statement.Select into(Statement.Select query, String name) {
        List<Query.Locking> inherited = clausesOn(name).stream()
                .map(clause -> new Query.Locking(clause.lock(), List.of(), clause.position()))
                .toList();
        return inherited.isEmpty() || query.body() instanceof Query.Values
                ? query
                : new Statement.Select(
                        query.with(), query.body(), query.ordering().with(inherited));
    }

    private List<Query.Locking> clausesOn(String name) {
        seen.add(name);
        return clauses.stream()
                .filter(clause -> clause.tables().isEmpty()
                        || clause.tables().stream()
                                .anyMatch(table -> table.text().equals(name)))
                .toList();
    }

    private static RowLock stronger(RowLock one, RowLock other) {
        return new RowLock(
                one.strength() == RowLock.Strength.EXCLUSIVE ? one.strength() : other.strength(),
                one.policy() == RowLock.Wait.NOWAIT || other.policy() == RowLock.Wait.BLOCK
                        ? one.policy()
                        : other.policy());
    }

    /** After FROM is bound: 42P01 for a name behind OF that it does not have. */
    void checkNames() {
        for (Query.Locking clause : clauses) {
            for (Query.Name table : clause.tables()) {
                if (!seen.contains(table.text())) {
                    throw new SqlException(
                            SqlState.UNDEFINED_TABLE,
                            "relation \"" + table.text() + "\" in "
                                    + clause.lock().clause() + " clause not found in FROM clause",
                            table.position());
                }
            }
        }
    }

    /** 0A000 if there is a clause, because {@code construct} returns no stored rows. */
    void forbidWith(String construct) {
        if (!clauses.isEmpty()) {
            Query.Locking first = clauses.get(0);
            throw SqlError.of(
                            SqlState.FEATURE_NOT_SUPPORTED,
                            first.lock().clause() + " is not allowed with " + construct)
                    .at(first.position())
                    .hint(
                            "Lock the rows in a subquery: SELECT count(*) FROM (SELECT * FROM t FOR UPDATE).")
                    .toException();
        }
    }
}
