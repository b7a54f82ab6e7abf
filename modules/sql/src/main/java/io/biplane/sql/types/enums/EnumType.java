package io.biplane.sql.types.enums;

import io.biplane.sql.types.Kind;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The definition of one version of an enum.
 *
 * @param id of its descriptor
 * @param values in their order
 */
public record EnumType(long id, String schema, String name, List<EnumValue> values) {
    public EnumType {
        values = values.stream()
                .sorted(Comparator.comparingDouble(EnumValue::order))
                .toList();
    }

    /** The enum that {@code kind} is, or is an array of. */
    public static Optional<EnumType> within(Kind kind) {
        return kind.element().orElse(kind) instanceof EnumKind found
                ? Optional.of(found.definition())
                : Optional.empty();
    }

    /** A name in quotes, unless it is a word in lower case. */
    public static String quoted(String name) {
        return name.matches("[a-z_][a-z_0-9$]*") ? name : '"' + name.replace("\"", "\"\"") + '"';
    }

    /** The kinds of all versions of an enum are equal. */
    public Kind kind() {
        return new EnumKind(this);
    }

    public Optional<EnumValue> value(String label) {
        return values.stream().filter(value -> value.label().equals(label)).findFirst();
    }

    public EnumType with(long newId, List<EnumValue> newValues) {
        return new EnumType(newId, schema, name, newValues);
    }
}
