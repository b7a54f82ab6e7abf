package io.biplane.sql.ddl;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.bind.Views;
import io.biplane.sql.catalog.CatalogSnapshot;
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
import java.util.stream.Stream;

/**
 * The objects that column definitions need: enums, the sequences of SERIAL and identity columns,
 * and sequences in defaults. Plain columns need no catalog, and none is read for them.
 */
@NullMarked
final class ColumnObjects {
    private final Optional<CatalogEdit> edit;
    private final IntegerTypes integers;

    private ColumnObjects(Optional<CatalogEdit> edit, SchemaSession session) {
        this.edit = edit;
        this.integers = session.integers();
    }

    static ColumnObjects of(CatalogEdit edit) {
        return new ColumnObjects(Optional.of(edit), edit.session());
    }

    /** For definitions that refer to no other object. */
    static ColumnObjects none(SchemaSession session) {
        return new ColumnObjects(Optional.empty(), session);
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

    /** Fails unless the catalog was read. */
    CatalogSnapshot catalog() {
        return edit.orElseThrow().catalog();
    }

    /** Whether it is a SERIAL or identity column. Such a column is NOT NULL. */
    boolean isNumbered(Statement.ColumnDefinition column) {
        return column.identity().isPresent() || integers.serial(column.type()).isPresent();
    }

    /** The DEFAULT of a SERIAL column that needs no sequence. */
    Optional<String> serialDefault(Statement.ColumnDefinition column) {
        return integers.serial(column.type()).flatMap(_ -> integers.serialDefault(column.type()));
    }

    private boolean hasSequence(Statement.ColumnDefinition column) {
        return isNumbered(column) && serialDefault(column).isEmpty();
    }

    SqlType type(Statement.ColumnDefinition column) {
        Optional<Kind> serial = integers.serial(column.type());
        SqlType type = serial.map(SqlType::of).orElseGet(() -> type(column.type()));
        if (Stream.of(serial, column.identity(), column.defaultValue(), column.generation())
                        .filter(Optional::isPresent)
                        .count()
                > 1) {
            throw new SqlException(
                    SqlState.SYNTAX_ERROR,
                    "column \"" + column.name().text()
                            + "\" can have only one of DEFAULT, SERIAL, AS and GENERATED AS IDENTITY",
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
                integers.sized(name),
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
        SequenceOptions options = new SequenceOptions(definition
                .identity()
                .map(Statement.Identity::options)
                .orElseGet(integers::sequenceOptions));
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
