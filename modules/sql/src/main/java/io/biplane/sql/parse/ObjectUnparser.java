package io.biplane.sql.parse;

import io.biplane.sql.ast.ObjectStatement;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Statement;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/** The canonical text of each {@link ObjectStatement}. */
@NullMarked
final class ObjectUnparser {
    private ObjectUnparser() {}

    static String unparse(ObjectStatement statement) {
        if (statement instanceof ObjectStatement.CreateSequence create) {
            return created("SEQUENCE", create) + options(create.options());
        }
        if (statement instanceof ObjectStatement.AlterSequence alter) {
            return alter.tag()
                    + ifExists(alter.isIfExists())
                    + Unparser.table(alter.name())
                    + options(alter.options());
        }
        if (statement instanceof ObjectStatement.Rename rename) {
            return rename.tag() + ifExists(rename.isIfExists()) + Unparser.table(rename.name())
                    + " RENAME TO " + Unparser.name(rename.newName().text());
        }
        if (statement instanceof ObjectStatement.CreateView create) {
            return created(create.isOrReplace() ? "OR REPLACE VIEW" : "VIEW", create)
                    + query(create.columns(), create.query());
        }
        if (statement instanceof ObjectStatement.CreateTableAs create) {
            return created("TABLE", create)
                    + query(create.columns(), create.query())
                    + (create.hasData() ? "" : " WITH NO DATA");
        }
        if (statement instanceof ObjectStatement.CreateEnum create) {
            return created("TYPE", create) + " AS ENUM ("
                    + Unparser.list(create.labels(), ExprUnparser::quoted) + ")";
        }
        if (statement instanceof ObjectStatement.AddValue add) {
            return "ALTER TYPE " + Unparser.table(add.name()) + " ADD VALUE"
                    + ifNotExists(add.isIfNotExists())
                    + ExprUnparser.quoted(add.label())
                    + add.neighbor()
                            .map(label -> (add.isBefore() ? " BEFORE " : " AFTER ")
                                    + ExprUnparser.quoted(label))
                            .orElse("");
        }
        if (statement instanceof ObjectStatement.CreateSchema create) {
            return create.tag()
                    + ifNotExists(create.isIfNotExists())
                    + Unparser.table(create.name())
                    + create.owner()
                            .map(owner -> " AUTHORIZATION " + Unparser.name(owner))
                            .orElse("");
        }
        if (statement instanceof ObjectStatement.Drop drop) {
            return drop.tag()
                    + ifExists(drop.isIfExists())
                    + Unparser.list(drop.names(), Unparser::table)
                    + (drop.isCascade() ? " CASCADE" : "");
        }
        if (statement instanceof ObjectStatement.Comment comment) {
            return "COMMENT ON " + comment.target() + " " + commented(comment) + " IS "
                    + comment.text().map(ExprUnparser::quoted).orElse("NULL");
        }
        ObjectStatement.Show show = (ObjectStatement.Show) statement;
        return "SHOW " + show.listed()
                + show.from().map(name -> " FROM " + Unparser.name(name.text())).orElse("");
    }

    private static String commented(ObjectStatement.Comment comment) {
        String name = Unparser.table(comment.name());
        return comment.table()
                .map(Unparser::table)
                .map(table -> comment.target() == ObjectStatement.Commented.CONSTRAINT
                        ? name + " ON " + table
                        : table + "@" + name)
                .orElse(name);
    }

    private static String created(String what, ObjectStatement.Create create) {
        return "CREATE " + what + ifNotExists(create.isIfNotExists())
                + Unparser.table(create.name());
    }

    private static String ifExists(boolean isWritten) {
        return isWritten ? " IF EXISTS " : " ";
    }

    private static String ifNotExists(boolean isWritten) {
        return isWritten ? " IF NOT EXISTS " : " ";
    }

    private static String query(List<Name> columns, Statement.Select query) {
        return (columns.isEmpty() ? "" : " " + Unparser.names(columns)) + " AS "
                + QueryUnparser.unparse(query);
    }

    /** Each option after a space. */
    static String options(List<ObjectStatement.SequenceOption> options) {
        return String.join(
                "", options.stream().map(option -> " " + option(option)).toList());
    }

    private static String option(ObjectStatement.SequenceOption option) {
        if (option instanceof ObjectStatement.OfType of) {
            return "AS " + ExprUnparser.type(of.type());
        }
        if (option instanceof ObjectStatement.OwnedBy owned) {
            return "OWNED BY " + owned.column().map(Unparser::table).orElse("NONE");
        }
        ObjectStatement.Numeric numeric = (ObjectStatement.Numeric) option;
        return (numeric.isNo() ? "NO " : "")
                + numeric.word()
                + numeric.value().map(value -> " " + value).orElse("");
    }
}
