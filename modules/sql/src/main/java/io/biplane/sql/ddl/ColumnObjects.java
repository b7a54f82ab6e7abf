package io.biplane.sql.ddl;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.bind.Views;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.ObjectLinks;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.SequenceDefinition;
import io.biplane.sql.catalog.SequenceNames;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.parse.Unparser;
import io.biplane.sql.privilege.Acl;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.typing.TypeNames;
import io.biplane.sql.typing.UserTypes;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The objects that column definitions need: enums, the sequences of SERIAL and identity columns,
 * and sequences in defaults. Plain columns need no catalog, and none is read for them.
 */
@NullMarked
final class ColumnObjects {
    static final ColumnObjects NONE = new ColumnObjects(Optional.empty());

    private final Optional<CatalogEdit> edit;

    private ColumnObjects(Optional<CatalogEdit> edit) {
        this.edit = edit;
    }

    static ColumnObjects of(CatalogEdit edit) {
        return new ColumnObjects(Optional.of(edit));
    }

    /** Whether the definitions refer to other objects. */
    static boolean areNeeded(List<Statement.ColumnDefinition> columns) {
        return columns.stream()
                .anyMatch(column -> column.identity().isPresent()
                        || !TypeNames.isBuiltIn(column.type())
                        || column.defaultValue()
                                .filter(value -> Unparser.unparse(value).contains("val("))
                                .isPresent());
    }

    private static Optional<Kind> serial(Expr.TypeName type) {
        return Optional.ofNullable(
                        switch (type.name()) {
                            case "smallserial", "serial2" -> Kind.INT2;
                            case "serial", "serial4" -> Kind.INT4;
                            case "bigserial", "serial8" -> Kind.INT8;
                            default -> null;
                        })
                .filter(kind -> !type.isArray() && type.arguments().isEmpty());
    }

    /** Whether the column gets a sequence of its own. Such a column is NOT NULL. */
    static boolean hasSequence(Statement.ColumnDefinition column) {
        return column.identity().isPresent() || serial(column.type()).isPresent();
    }

    SqlType type(Statement.ColumnDefinition column) {
        SqlType type = serial(column.type()).map(SqlType::of).orElseGet(() -> type(column.type()));
        int sources = (serial(column.type()).isPresent() ? 1 : 0)
                + (column.identity().isPresent() ? 1 : 0)
                + (column.defaultValue().isPresent() ? 1 : 0);
        if (sources > 1) {
            throw new SqlException(
                    SqlState.SYNTAX_ERROR,
                    "column \"" + column.name().text()
                            + "\" can have only one of DEFAULT, SERIAL and GENERATED AS IDENTITY",
                    column.name().position());
        }
        if (column.identity().isPresent() && !SequenceOptions.isSequenceType(type.kind())) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE,
                    "identity column type must be smallint, integer, or bigint",
                    column.type().position());
        }
        return type;
    }

    SqlType type(Expr.TypeName name) {
        return TypeNames.resolve(
                name,
                edit.map(some -> Views.types(some.catalog(), some.session().path()))
                        .orElse(UserTypes.NONE));
    }

    /**
     * Creates the sequences of the new columns of {@code table}, which has its id and its place.
     * The result has their defaults, and the same version.
     */
    Promise<TableDescriptor> link(TableDescriptor table, List<Statement.ColumnDefinition> columns) {
        if (edit.isEmpty()) {
            return Promise.ready(table);
        }
        return Async.fold(
                columns,
                resolved(table),
                (last, column) ->
                        hasSequence(column) ? withSequence(last, column) : Promise.ready(last));
    }

    /** {@code table} with the full names of the sequences in its defaults. */
    TableDescriptor resolved(TableDescriptor table) {
        CatalogEdit with = edit.orElseThrow();
        ObjectLinks.needs(with.catalog(), table).stream()
                .filter(needed -> needed.info().type() == ObjectType.TYPE)
                .forEach(type -> CatalogEdit.checkSameDatabase(type, table.databaseId()));
        return table.toBuilder()
                .columns(table.columns().stream()
                        .map(column -> column.defaultSql()
                                .map(sql -> column.withDefault(
                                        with.withSequencesResolved(sql, table.databaseId())))
                                .orElse(column))
                        .toList())
                .build();
    }

    private Promise<TableDescriptor> withSequence(
            TableDescriptor table, Statement.ColumnDefinition definition) {
        CatalogEdit with = edit.orElseThrow();
        List<ColumnDescriptor> columns = new ArrayList<>(table.columns());
        int ordinal = columns.stream()
                .map(ColumnDescriptor::name)
                .toList()
                .lastIndexOf(definition.name().text());
        ColumnDescriptor column = columns.get(ordinal);
        SequenceOptions options = new SequenceOptions(
                definition.identity().map(Statement.Identity::options).orElse(List.of()));
        SequenceDefinition sequence = options.define(column.type().kind())
                .ownedBy(Optional.of(new SequenceDefinition.Owner(table.id(), column.id())));
        return freeName(
                        with.catalog().qualifiedName(table),
                        table.name() + "_" + column.name() + "_seq",
                        0)
                .flatMap(entry -> NewObject.at(
                        entry,
                        with.store(),
                        with.transaction(),
                        with.session(),
                        ObjectType.SEQUENCE))
                .map(place -> {
                    new SequenceStatements(with)
                            .create(
                                    new NewObject(
                                            place.name(),
                                            place.databaseId(),
                                            place.id(),
                                            Acl.of(table.acl().owner())),
                                    sequence,
                                    options);
                    columns.set(ordinal, column.withDefault(SequenceNames.nextval(place.name())));
                    return table.toBuilder()
                            .columns(columns)
                            .info(table.info()
                                    .withIdentity(
                                            column.id(),
                                            definition
                                                    .identity()
                                                    .map(Statement.Identity::isAlways)))
                            .build();
                });
    }

    /** Source: PostgreSQL appends a number to a name that is taken. */
    private Promise<CatalogStore.NameEntry> freeName(
            QualifiedName beside, String name, int number) {
        CatalogEdit with = edit.orElseThrow();
        return with.store()
                .name(with.transaction(), beside.withTable(number == 0 ? name : name + number))
                .flatMap(entry -> entry.tableId().isEmpty()
                        ? Promise.ready(entry)
                        : freeName(beside, name, number + 1));
    }
}
