package io.biplane.scenario.language.schema;

import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.source.SourcePosition;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A section that was read: values by key. Made by {@link SectionShape}. */
public final class Fields {
    private final SourcePosition position;
    private final Map<String, SourcePosition> positions;
    private final Map<String, Object> values;
    private final ReadContext context;

    /** Keys under which something failed to read; an empty name stands for the section itself. */
    private final List<String> broken;

    Fields(
            SourcePosition position,
            Map<String, SourcePosition> positions,
            Map<String, Object> values,
            List<String> broken,
            ReadContext context) {
        this.position = position;
        this.positions = positions;
        this.values = values;
        this.broken = broken;
        this.context = context;
    }

    /** Whether anything in the section failed to read, so that its meaning cannot be judged. */
    public boolean isBroken() {
        return !broken.isEmpty();
    }

    /** Whether anything under the key failed to read. */
    public boolean isBroken(SchemaKey<?> key) {
        return broken.contains(key.name());
    }

    /**
     * Whether {@link #value} is what the writer means: read without problems, or left out where no
     * other key can be this one misspelt.
     */
    public boolean isSure(SchemaKey<?> key) {
        return has(key) ? !isBroken(key) : positions.keySet().containsAll(broken);
    }

    /** Where the section begins. */
    public SourcePosition position() {
        return position;
    }

    /** Whether the key was written. */
    public boolean has(SchemaKey<?> key) {
        return positions.containsKey(key.name());
    }

    /**
     * Whether the key was written with another value than its default. The expanded copy of a
     * scenario writes every default out, so what may be left out may be written, too.
     */
    public boolean isChanged(SchemaKey<?> key) {
        return has(key) && (key.defaultText().isEmpty() || !value(key).equals(defaultOf(key)));
    }

    /** Where the key's value stands; the section's position when it was left out. */
    public SourcePosition position(SchemaKey<?> key) {
        return positions.getOrDefault(key.name(), position);
    }

    /** Value of a required or defaulted key; a sample when it had a problem. */
    public <T> T value(SchemaKey<T> key) {
        Optional<T> written = optional(key);
        if (written.isPresent()) {
            return written.get();
        }
        if (has(key) || key.defaultText().isEmpty()) {
            return key.shape().sample();
        }
        return defaultOf(key);
    }

    /** What a defaulted key says when it is left out. */
    public <T> T defaultOf(SchemaKey<T> key) {
        Tree text = new Tree.Scalar(key.defaultText().orElseThrow(), true, position);
        return key.shape()
                .read(text, context)
                .orElseThrow(() -> new IllegalStateException(
                        "the default of key " + key.name() + " is not valid"));
    }

    /** Value of a key that was written without problems. */
    @SuppressWarnings("unchecked") // SectionShape put it there by reading this very key's shape
    public <T> Optional<T> optional(SchemaKey<T> key) {
        return Optional.ofNullable((T) values.get(key.name()));
    }
}
