package io.biplane.sql.ast;

import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Query.TableName;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/** A statement that shows or changes the ranges of tables. */
@NullMarked
public sealed interface RangeStatement extends Statement
        permits FingerprintStatement,
                RangeStatement.Relocate,
                RangeStatement.Scatter,
                RangeStatement.Show,
                RangeStatement.Split,
                RangeStatement.Unsplit,
                RangeStatement.UnsplitAll,
                ZoneStatement {
    /** The command tag, without a row count. */
    String tag();

    /** Whether it changes ranges, and so is refused in transactions. */
    default boolean isChange() {
        return true;
    }

    /** Whose ranges a statement means. */
    sealed interface Target {}

    /** A table or one of its indexes. */
    sealed interface Relation extends Target {}

    /** A table. Split values refer to its primary index. */
    record OfTable(TableName name) implements Relation {}

    /** @param table absent where the index's name has to be enough */
    record OfIndex(Optional<TableName> table, Name index) implements Relation {}

    /** @param name absent for the session's database */
    record OfDatabase(Optional<Name> name) implements Target {}

    /** {@code RANGE meta}, {@code liveness} or {@code system}. Only zone statements name one. */
    record OfNamedRange(String name) implements Target {}

    /** {@code ALTER TABLE|INDEX … SPLIT AT rows [WITH EXPIRATION time]}. */
    record Split(Statement.SplitPoints points) implements RangeStatement {
        @Override
        public String tag() {
            return "SPLIT";
        }
    }

    /** {@code ALTER TABLE|INDEX … UNSPLIT AT rows}. */
    record Unsplit(Statement.SplitPoints points) implements RangeStatement {
        @Override
        public String tag() {
            return "UNSPLIT";
        }
    }

    /** {@code ALTER TABLE|INDEX … UNSPLIT ALL}. */
    record UnsplitAll(Relation relation) implements RangeStatement {
        @Override
        public String tag() {
            return "UNSPLIT";
        }
    }

    /** {@code ALTER TABLE|INDEX … SCATTER}. */
    record Scatter(Relation relation) implements RangeStatement {
        @Override
        public String tag() {
            return "SCATTER";
        }
    }

    /**
     * {@code ALTER RANGE … RELOCATE FROM store TO store}.
     *
     * @param from absent for {@code RELOCATE LEASE}
     */
    record Relocate(int range, Optional<Integer> from, int to) implements RangeStatement {
        @Override
        public String tag() {
            return "RELOCATE RANGE";
        }
    }

    /** {@code SHOW RANGES [FROM TABLE|INDEX|DATABASE name] [WITH DETAILS]}. */
    record Show(Target target, boolean hasDetails) implements RangeStatement {
        @Override
        public String tag() {
            return "SHOW RANGES";
        }

        @Override
        public boolean isChange() {
            return false;
        }
    }
}
