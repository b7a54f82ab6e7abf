package io.biplane.sql.ddl;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.ObjectStatement;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.bind.BoundStatement;
import io.biplane.sql.bind.TableNames;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.Comments;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.ObjectLinks;
import io.biplane.sql.catalog.Securable;
import io.biplane.sql.catalog.SequenceDefinition;
import io.biplane.sql.catalog.SequenceNames;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.catalog.ViewDefinition;
import io.biplane.sql.parse.Unparser;
import io.biplane.sql.pgcatalog.CatalogTables;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.array.SqlArray;
import io.biplane.sql.types.enums.EnumType;
import io.biplane.sql.types.registry.Types;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The rows of SHOW SCHEMAS, SEQUENCES and ENUMS, and the text of SHOW CREATE for other objects than
 * tables.
 */
@NullMarked
final class ObjectListing {
    private ObjectListing() {}

    static SchemaStatements.Table show(
            ObjectStatement.Show show, CatalogSnapshot catalog, String current) {
        DatabaseDescriptor database =
                TableNames.database(catalog, show.from().orElse(new Name(current, 0)));
        List<Object[]> rows = new ArrayList<>();
        List<String> names = switch (show.listed()) {
            case SCHEMAS -> {
                TreeMap<String, Object> owners = new TreeMap<>();
                List.of(
                                CatalogTables.CATALOG_SCHEMA,
                                CatalogTables.INFORMATION_SCHEMA,
                                CatalogTables.COCKROACH_SCHEMA)
                        .forEach(name -> owners.put(name, Null.NULL));
                owners.put(Securable.SCHEMA, database.access().schema().owner());
                catalog.objects(database.id(), ObjectType.SCHEMA)
                        .forEach(
                                schema -> owners.put(schema.name(), schema.acl().owner()));
                owners.forEach((name, owner) -> rows.add(new Object[] {name, owner}));
                yield List.of("schema_name", "owner");
            }
            case SEQUENCES -> {
                catalog.objects(database.id(), ObjectType.SEQUENCE)
                        .forEach(one -> rows.add(new Object[] {one.info().schema(), one.name()}));
                yield List.of("sequence_schema", "sequence_name");
            }
            case ENUMS -> {
                for (TableDescriptor type : catalog.objects(database.id(), ObjectType.TYPE)) {
                    EnumType kind = ObjectLinks.enumOf(type);
                    String labels =
                            Types.arrayOf(kind).format(new SqlArray(List.copyOf(kind.values())));
                    rows.add(new Object[] {
                        kind.schema(), type.name(), labels, type.acl().owner()
                    });
                }
                yield List.of("schema", "name", "values", "owner");
            }
        };
        return new SchemaStatements.Table(
                names.stream()
                        .map(name -> new BoundStatement.Output(name, SqlType.STRING))
                        .toList(),
                rows);
    }

    /** Text that creates the same table, view or sequence, followed by its comments. */
    static String createStatement(
            TableDescriptor object, CatalogSnapshot catalog, Supplier<String> ofTable) {
        String text = object.info()
                .view()
                .map(view -> view(object, view))
                .or(() -> object.info()
                        .sequence()
                        .map(sequence -> sequence(object, sequence, catalog)))
                .orElseGet(ofTable);
        return text + comments(object);
    }

    static String name(TableDescriptor object) {
        return Unparser.schema(object.info().schema()) + "." + Unparser.name(object.name());
    }

    private static String view(TableDescriptor object, ViewDefinition view) {
        List<String> columns = object.visibleOrdinals().stream()
                .map(ordinal -> Unparser.name(object.column(ordinal).name()))
                .toList();
        return "CREATE VIEW " + name(object) + " (\n\t" + String.join(",\n\t", columns) + "\n) AS "
                + SequenceNames.shown(view.sql());
    }

    private static String sequence(
            TableDescriptor object, SequenceDefinition sequence, CatalogSnapshot catalog) {
        return "CREATE SEQUENCE " + name(object)
                + (sequence.type().equals(SequenceOptions.USUAL_TYPE)
                        ? ""
                        : " AS " + sequence.type())
                + " "
                + options(sequence)
                + ownedBy(sequence, catalog).orElse("");
    }

    /** The OWNED BY clause, after a space. */
    static Optional<String> ownedBy(SequenceDefinition sequence, CatalogSnapshot catalog) {
        return sequence.owner()
                .flatMap(owner -> catalog.table(owner.table())
                        .flatMap(table -> table.ordinalOfId(owner.column()).stream()
                                .mapToObj(ordinal -> " OWNED BY " + name(table) + "."
                                        + Unparser.name(table.column(ordinal).name()))
                                .findFirst()));
    }

    private static String options(SequenceDefinition sequence) {
        return "MINVALUE " + sequence.min() + " MAXVALUE " + sequence.max() + " INCREMENT "
                + sequence.increment() + " START " + sequence.start()
                + (sequence.cache() == 1 ? "" : " CACHE " + sequence.cache())
                + (sequence.isCycle() ? " CYCLE" : "");
    }

    /** The DEFAULT or identity clause of a column, after a space; empty if it has neither. */
    static String source(TableDescriptor table, ColumnDescriptor column, CatalogSnapshot catalog) {
        if (!table.info().isIdentity(column.id())) {
            return column.defaultSql()
                    .map(sql -> " DEFAULT " + SequenceNames.shown(sql))
                    .orElse("");
        }
        return " GENERATED "
                + (table.info().isAlwaysIdentity(column.id()) ? "ALWAYS" : "BY DEFAULT")
                + " AS IDENTITY"
                + ObjectLinks.ownedBy(catalog, table, column.id()).stream()
                        .map(sequence -> sequence.info().sequence().orElseThrow())
                        .filter(sequence -> !sequence.ownedBy(Optional.empty())
                                .equals(new SequenceOptions(List.of()).define(sequence.type())))
                        .map(sequence -> " (" + options(sequence) + ")")
                        .findFirst()
                        .orElse("");
    }

    private static String comments(TableDescriptor object) {
        LinkedHashMap<String, String> parts = new LinkedHashMap<>();
        parts.put(Comments.SELF, object.info().type() + " " + name(object));
        for (ColumnDescriptor column :
                object.columns().stream().filter(ColumnDescriptor::isNamed).toList()) {
            parts.put(
                    Comments.column(column.id()),
                    "COLUMN " + name(object) + "." + Unparser.name(column.name()));
        }
        parts.put(
                Comments.index(object.primaryIndexId()),
                "INDEX " + name(object) + "@" + Unparser.name(object.primaryKeyName()));
        object.indexes()
                .forEach(index -> parts.put(
                        Comments.index(index.id()),
                        "INDEX " + name(object) + "@" + Unparser.name(index.name())));
        StringBuilder text = new StringBuilder();
        parts.forEach((part, named) -> object.info()
                .comments()
                .on(part)
                .ifPresent(comment -> text.append(";\nCOMMENT ON ")
                        .append(named)
                        .append(" IS ")
                        .append(Unparser.unparse(new Expr.StringLiteral(comment, 0)))));
        return text.toString();
    }
}
