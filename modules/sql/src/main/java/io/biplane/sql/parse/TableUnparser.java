package io.biplane.sql.parse;

import io.biplane.sql.ast.ConstraintDefinition;
import io.biplane.sql.ast.ShowDefinitions;
import io.biplane.sql.ast.ShowRegions;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.ast.StorageParameter;

import org.jspecify.annotations.NullMarked;

/** The canonical text of column and constraint definitions. */
@NullMarked
final class TableUnparser {
    private TableUnparser() {}

    static String column(Statement.ColumnDefinition column) {
        return Unparser.name(column.name().text()) + " " + ExprUnparser.type(column.type())
                + (column.isHidden() ? " NOT VISIBLE" : "")
                + (column.isNotNull() ? " NOT NULL" : "")
                + Unparser.clause(" DEFAULT ", column.defaultValue())
                + column.identity().map(TableUnparser::identity).orElse("")
                + column.generation()
                        .map(how -> " AS (" + ExprUnparser.unparse(how.expr())
                                + (how.isVirtual() ? ") VIRTUAL" : ") STORED"))
                        .orElse("")
                + Unparser.clause(" ON UPDATE ", column.onUpdate())
                + column.family().map(TableUnparser::family).orElse("");
    }

    private static String family(Statement.Family family) {
        return (family.mayBeNew() ? " CREATE" : "")
                + (family.mayBeNew() && family.mayExist() ? " IF NOT EXISTS" : "") + " FAMILY "
                + Unparser.name(family.name().text());
    }

    static String show(ShowDefinitions show) {
        return switch (show) {
            case ShowDefinitions.TableIndexes of ->
                "SHOW INDEXES FROM " + Unparser.table(of.table())
                        + (of.hasComments() ? " WITH COMMENT" : "");
            case ShowDefinitions.DatabaseIndexes of ->
                "SHOW INDEXES FROM DATABASE " + Unparser.name(of.database().text())
                        + (of.hasComments() ? " WITH COMMENT" : "");
            case ShowRegions regions -> RegionSyntax.unparse(regions);
            case ShowDefinitions.CreateAll all -> "SHOW CREATE ALL " + all;
        };
    }

    private static String identity(Statement.Identity identity) {
        return " GENERATED " + (identity.isAlways() ? "ALWAYS" : "BY DEFAULT") + " AS IDENTITY"
                + (identity.options().isEmpty()
                        ? ""
                        : " (" + ObjectUnparser.options(identity.options()).strip() + ")");
    }

    static String constraint(ConstraintDefinition constraint, boolean isIfNotExists) {
        return constraint
                        .name()
                        .map(name -> "CONSTRAINT " + (isIfNotExists ? "IF NOT EXISTS " : "")
                                + Unparser.name(name.text()) + " ")
                        .orElse("")
                + body(constraint);
    }

    private static String body(ConstraintDefinition constraint) {
        return switch (constraint) {
            case ConstraintDefinition.PrimaryKey key ->
                "PRIMARY KEY" + Unparser.columns(key.index());
            case ConstraintDefinition.Unique unique -> "UNIQUE" + Unparser.columns(unique.index());
            case ConstraintDefinition.Check check ->
                "CHECK (" + ExprUnparser.unparse(check.condition()) + ")";
            case ConstraintDefinition.ForeignKey key ->
                "FOREIGN KEY " + Unparser.names(key.columns())
                        + " REFERENCES " + Unparser.table(key.table())
                        + (key.referenced().isEmpty() ? "" : " " + Unparser.names(key.referenced()))
                        + (key.isMatchFull() ? " MATCH FULL" : "")
                        + " ON DELETE " + key.onDelete().text()
                        + " ON UPDATE " + key.onUpdate().text();
        };
    }

    static String parameter(StorageParameter parameter) {
        return Unparser.name(parameter.name().text()) + " = " + Unparser.unparse(parameter.value());
    }
}
