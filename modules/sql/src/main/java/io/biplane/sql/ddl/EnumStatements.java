package io.biplane.sql.ddl;

import io.biplane.base.async.Promise;
import io.biplane.sql.ast.ObjectStatement;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.ObjectInfo;
import io.biplane.sql.catalog.ObjectLinks;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.enums.EnumType;
import io.biplane.sql.types.enums.EnumValue;
import io.biplane.sql.types.registry.Types;

import org.jspecify.annotations.NullMarked;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs CREATE TYPE … AS ENUM and ALTER TYPE … ADD VALUE. */
@NullMarked
final class EnumStatements {
    /** Source: PostgreSQL's {@code NAMEDATALEN}. */
    private static final int LABEL_BYTES_MAX = 63;

    /** Our choice: every column of the type holds a copy of the labels. */
    private static final int VALUES_MAX = 1_000;

    private final CatalogEdit edit;

    EnumStatements(CatalogEdit edit) {
        this.edit = edit;
    }

    Promise<?> create(ObjectStatement.CreateEnum create) {
        String name = create.name().table();
        if (Types.named(name).isPresent()) {
            throw NewObject.taken(ObjectType.TYPE, name, create.name().position());
        }
        List<EnumValue> values = new ArrayList<>();
        create.labels().forEach(label -> add(values, new EnumValue(values.size() + 1, label)));
        return edit.place(ObjectType.TYPE, create)
                .then(place -> place.ifPresent(free -> edit.create(free, describe(free, values))));
    }

    static TableDescriptor describe(NewObject place, List<EnumValue> values) {
        String name = place.name().table();
        SqlType type =
                SqlType.of(new EnumType(place.id(), place.name().schema(), name, values).kind());
        return place.describing(
                ObjectInfo.of(ObjectType.TYPE),
                List.of(new ColumnDescriptor(1, name, type, true, false, Optional.empty())));
    }

    void addValue(ObjectStatement.AddValue add) {
        TableDescriptor type = edit.get(ObjectType.TYPE, add.name());
        EnumType old = ObjectLinks.enumOf(type);
        if (add.isIfNotExists() && old.value(add.label()).isPresent()) {
            return;
        }
        List<EnumValue> values = new ArrayList<>(old.values());
        add(values, new EnumValue(order(old, add), add.label()));
        replace(type, old.with(old.id(), values));
    }

    /**
     * Gives the new version to every descriptor that has the type, which invalidates their plans.
     */
    void replace(TableDescriptor type, EnumType next) {
        Stream.concat(Stream.of(type), ObjectLinks.dependents(edit.catalog(), type).stream())
                .forEach(object -> edit.change(ObjectLinks.withTypes(
                        object, kind -> kind.id() == next.id() ? next : kind)));
    }

    static EnumType renamed(EnumType kind, String label, String newLabel) {
        EnumValue old = existing(kind, label);
        checkLabel(kind.values(), newLabel);
        return kind.renamed(old, newLabel);
    }

    private static EnumValue existing(EnumType kind, String label) {
        return kind.value(label)
                .orElseThrow(() -> new SqlException(
                        SqlState.INVALID_PARAMETER_VALUE,
                        "\"" + label + "\" is not an existing enum label"));
    }

    private static double order(EnumType kind, ObjectStatement.AddValue add) {
        List<EnumValue> values = kind.values();
        if (add.neighbor().isEmpty()) {
            return values.isEmpty() ? 1 : values.get(values.size() - 1).order() + 1;
        }
        EnumValue neighbor = existing(kind, add.neighbor().get());
        int step = add.isBefore() ? -1 : 1;
        int other = values.indexOf(neighbor) + step;
        if (other < 0 || other == values.size()) {
            return neighbor.order() + step;
        }
        double between = (neighbor.order() + values.get(other).order()) / 2;
        if (between == neighbor.order() || between == values.get(other).order()) {
            throw SqlError.of(
                            SqlState.PROGRAM_LIMIT_EXCEEDED,
                            "too many values were added next to \"" + neighbor.label() + "\"")
                    .hint("Add the value at another position.")
                    .toException();
        }
        return between;
    }

    private static void checkLabel(List<EnumValue> values, String label) {
        if (label.getBytes(StandardCharsets.UTF_8).length > LABEL_BYTES_MAX) {
            throw SqlError.of(SqlState.INVALID_NAME, "invalid enum label \"" + label + "\"")
                    .detail("Labels must be " + LABEL_BYTES_MAX + " bytes or less.")
                    .toException();
        }
        if (values.stream().anyMatch(other -> other.label().equals(label))) {
            throw new SqlException(
                    SqlState.DUPLICATE_OBJECT, "enum label \"" + label + "\" already exists");
        }
    }

    private static void add(List<EnumValue> values, EnumValue value) {
        checkLabel(values, value.label());
        if (values.size() == VALUES_MAX) {
            throw new SqlException(
                    SqlState.PROGRAM_LIMIT_EXCEEDED,
                    "an enum can have at most " + VALUES_MAX + " values");
        }
        values.add(value);
    }
}
