package io.biplane.sql.parse;

import io.biplane.sql.ast.ObjectStatement;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Statement;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;

/** The canonical text of each {@link ObjectStatement}. */
@NullMarked
final class ObjectUnparser {
    private ObjectUnparser() {}

    static String unparse(ObjectStatement statement) {
        return switch (statement) {
            case ObjectStatement.CreateSequence create ->
                created("SEQUENCE", create) + options(create.options());
            case ObjectStatement.AlterSequence alter ->
                alter.tag()
                        + ifExists(alter.isIfExists())
                        + Unparser.table(alter.name())
                        + options(alter.options());
            case ObjectStatement.Rename rename ->
                rename.tag() + ifExists(rename.isIfExists()) + Unparser.table(rename.name())
                        + " RENAME TO " + Unparser.name(rename.newName().text());
            case ObjectStatement.RenameDatabase rename ->
                "ALTER DATABASE " + Unparser.name(rename.name().text()) + " RENAME TO "
                        + Unparser.name(rename.newName().text());
            case ObjectStatement.AlterRegions alter -> RegionSyntax.unparse(alter);
            case ObjectStatement.RenameValue rename ->
                "ALTER TYPE " + Unparser.table(rename.name()) + " RENAME VALUE "
                        + ExprUnparser.quoted(rename.label()) + " TO "
                        + ExprUnparser.quoted(rename.newLabel());
            case ObjectStatement.CreateView create ->
                created(create.isOrReplace() ? "OR REPLACE VIEW" : "VIEW", create)
                        + query(create.columns(), create.query());
            case ObjectStatement.CreateTableAs create ->
                created("TABLE", create)
                        + elements(create)
                        + query(List.of(), create.query())
                        + (create.hasData() ? "" : " WITH NO DATA");
            case ObjectStatement.CreateEnum create ->
                created("TYPE", create) + " AS ENUM ("
                        + Unparser.list(create.labels(), ExprUnparser::quoted) + ")";
            case ObjectStatement.AddValue add ->
                "ALTER TYPE " + Unparser.table(add.name()) + " ADD VALUE"
                        + ifNotExists(add.isIfNotExists())
                        + ExprUnparser.quoted(add.label())
                        + add.neighbor()
                                .map(label -> (add.isBefore() ? " BEFORE " : " AFTER ")
                                        + ExprUnparser.quoted(label))
                                .orElse("");
            case ObjectStatement.CreateSchema create ->
                create.tag()
                        + ifNotExists(create.isIfNotExists())
                        + Unparser.table(create.name())
                        + create.owner()
                                .map(owner -> " AUTHORIZATION " + Unparser.name(owner))
                                .orElse("");
            case ObjectStatement.Drop drop ->
                drop.tag()
                        + ifExists(drop.isIfExists())
                        + Unparser.list(drop.names(), Unparser::table)
                        + (drop.isCascade() ? " CASCADE" : "");
            case ObjectStatement.Comment comment ->
                "COMMENT ON " + comment.target() + " " + commented(comment) + " IS "
                        + comment.text().map(ExprUnparser::quoted).orElse("NULL");
            case ObjectStatement.Show show ->
                "SHOW " + show.listed()
                        + show.from()
                                .map(name -> " FROM " + Unparser.name(name.text()))
                                .orElse("");
        };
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

    private static String elements(ObjectStatement.CreateTableAs create) {
        List<String> elements = new ArrayList<>();
        create.columns().forEach(column -> elements.add(Unparser.name(column.text())));
        create.key().ifPresent(key -> elements.add("PRIMARY KEY" + Unparser.columns(key.index())));
        create.families()
                .forEach(family ->
                        elements.add("FAMILY " + Unparser.name(family.name().text()) + " "
                                + Unparser.names(family.columns())));
        return elements.isEmpty() ? "" : " (" + String.join(", ", elements) + ")";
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
        return switch (option) {
            case ObjectStatement.OfType of -> "AS " + ExprUnparser.type(of.type());
            case ObjectStatement.OwnedBy owned ->
                "OWNED BY " + owned.column().map(Unparser::table).orElse("NONE");
            case ObjectStatement.Numeric numeric ->
                (numeric.isNo() ? "NO " : "")
                        + numeric.word()
                        + numeric.value().map(value -> " " + value).orElse("");
        };
    }
}
