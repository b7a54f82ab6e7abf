package io.biplane.sql.ast;

import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Query.TableName;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/** A statement on sequences, views, enums, schemas, comments or regions, or CREATE TABLE AS. */
@NullMarked
public sealed interface ObjectStatement extends Statement.Schema {
    /** One that changes descriptors. */
    sealed interface Change extends ObjectStatement {
        /** The command tag. */
        String tag();
    }

    /** One that adds an object to a schema. */
    sealed interface Create extends Change {
        TableName name();

        boolean isIfNotExists();
    }

    /** An option of a sequence, as written. */
    sealed interface SequenceOption {
        int position();
    }

    record OfType(Expr.TypeName type, int position) implements SequenceOption {}

    /** @param column empty for NONE */
    record OwnedBy(Optional<TableName> column, int position) implements SequenceOption {}

    /** @param value empty after NO, and for CYCLE and a bare RESTART */
    record Numeric(Word word, boolean isNo, Optional<Long> value, int position)
            implements SequenceOption {}

    /** The first word of a {@link Numeric} option. */
    enum Word {
        INCREMENT,
        MINVALUE,
        MAXVALUE,
        START,
        RESTART,
        CACHE,
        CYCLE
    }

    record CreateSequence(boolean isIfNotExists, TableName name, List<SequenceOption> options)
            implements Create {
        @Override
        public String tag() {
            return "CREATE SEQUENCE";
        }
    }

    record AlterSequence(boolean isIfExists, TableName name, List<SequenceOption> options)
            implements Change {
        @Override
        public String tag() {
            return "ALTER SEQUENCE";
        }
    }

    /** @param columns names for the first columns of the query */
    record CreateView(
            boolean isOrReplace,
            boolean isIfNotExists,
            TableName name,
            List<Name> columns,
            Statement.Select query)
            implements Create {
        @Override
        public String tag() {
            return "CREATE VIEW";
        }
    }

    /** @param columns names for the first columns of the query */
    record CreateTableAs(
            boolean isIfNotExists,
            TableName name,
            List<Name> columns,
            Optional<ConstraintDefinition.PrimaryKey> key,
            List<Family> families,
            Statement.Select query,
            boolean hasData)
            implements Create {
        public record Family(Name name, List<Name> columns) {}

        @Override
        public String tag() {
            return "CREATE TABLE AS";
        }
    }

    record CreateEnum(boolean isIfNotExists, TableName name, List<String> labels)
            implements Create {
        @Override
        public String tag() {
            return "CREATE TYPE";
        }
    }

    /** @param neighbor the label after BEFORE or AFTER */
    record AddValue(
            TableName name,
            boolean isIfNotExists,
            String label,
            Optional<String> neighbor,
            boolean isBefore)
            implements Change {
        @Override
        public String tag() {
            return "ALTER TYPE";
        }
    }

    record CreateSchema(boolean isIfNotExists, TableName name, Optional<String> owner)
            implements Change {
        @Override
        public String tag() {
            return "CREATE SCHEMA";
        }
    }

    record RenameValue(TableName name, String label, String newLabel) implements Change {
        @Override
        public String tag() {
            return "ALTER TYPE";
        }
    }

    record RenameDatabase(Name name, Name newName) implements Change {
        @Override
        public String tag() {
            return "ALTER DATABASE";
        }
    }

    record AlterRegions(Name database, RegionAction action) implements Change {
        @Override
        public String tag() {
            return "ALTER DATABASE " + action.tag();
        }
    }

    /** Of a sequence, a view, an enum or a schema. */
    record Rename(ObjectType type, boolean isIfExists, TableName name, Name newName)
            implements Change {
        @Override
        public String tag() {
            return "ALTER " + type;
        }
    }

    record Drop(ObjectType type, boolean isIfExists, List<TableName> names, boolean isCascade)
            implements Change {
        @Override
        public String tag() {
            return "DROP " + type;
        }
    }

    /**
     * @param table of a constraint, and of an index that is written as {@code table@index}
     * @param text empty for NULL
     */
    record Comment(
            Commented target, Optional<TableName> table, TableName name, Optional<String> text)
            implements Change {
        @Override
        public String tag() {
            return "COMMENT";
        }
    }

    /** What can have a comment. */
    enum Commented {
        COLUMN,
        CONSTRAINT,
        DATABASE,
        INDEX,
        SCHEMA,
        TABLE,
        TYPE
    }

    /** @param from a database */
    record Show(Listed listed, Optional<Name> from) implements ObjectStatement {}

    /** The word after SHOW. */
    enum Listed {
        ENUMS,
        SCHEMAS,
        SEQUENCES
    }
}
