package io.biplane.sql.types.enums;

import io.biplane.sql.types.Kind;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The definition of one version of an enum.
 *
 * @param id of its descriptor
 * @param values in their order
 * @param storedLabels by order, the first label of each renamed value. Rows and keys keep it.
 */
public record EnumType(
        long id,
        String schema,
        String name,
        List<EnumValue> values,
        SortedMap<Double, String> storedLabels) {
    public EnumType {
        values = values.stream()
                .sorted(Comparator.comparingDouble(EnumValue::order))
                .toList();
        storedLabels = Collections.unmodifiableSortedMap(new TreeMap<>(storedLabels));
    }

    /** One without renamed values. */
    public EnumType(long id, String schema, String name, List<EnumValue> values) {
        this(id, schema, name, values, new TreeMap<>());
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
        return new EnumType(newId, schema, name, newValues, storedLabels);
    }

    public Optional<EnumValue> at(double order) {
        return values.stream().filter(value -> value.order() == order).findFirst();
    }

    public EnumType named(String newSchema, String newName) {
        return new EnumType(id, newSchema, newName, values, storedLabels);
    }

    public EnumType renamed(EnumValue old, String label) {
        TreeMap<Double, String> stored = new TreeMap<>(storedLabels);
        stored.putIfAbsent(old.order(), old.label());
        return new EnumType(
                id,
                schema,
                name,
                values.stream()
                        .map(value -> value.equals(old) ? new EnumValue(old.order(), label) : value)
                        .toList(),
                stored);
    }

    String storedLabel(EnumValue value) {
        return storedLabels.getOrDefault(value.order(), value.label());
    }

    /** Whether it has all values of {@code other}, and stores them in the same bytes. */
    public boolean includes(EnumType other) {
        return other.values.stream()
                .allMatch(value -> values.contains(value)
                        && storedLabel(value).equals(other.storedLabel(value)));
    }
}
