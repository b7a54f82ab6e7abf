package io.biplane.sql.catalog;

import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.sql.types.enums.EnumValue;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/**
 * The entries of one index for the rows of one region.
 *
 * @param prefix of their keys
 */
@NullMarked
public record Partition(EnumValue region, Key prefix) {
    public Span span() {
        return new Span(prefix, prefix.prefixEnd());
    }

    public boolean isIn(Optional<String> label) {
        return label.filter(region.label()::equals).isPresent();
    }
}
