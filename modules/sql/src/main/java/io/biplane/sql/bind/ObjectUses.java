package io.biplane.sql.bind;

import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.TableDescriptor;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/**
 * What a plan depends on beside the relations that its statement names.
 *
 * @param indirect the types that it names, and what it reads through views
 * @param passedOver names that must stay free: an object there would hide one that it uses
 */
@NullMarked
public record ObjectUses(List<Indirect> indirect, List<QualifiedName> passedOver) {
    public static final ObjectUses NONE = new ObjectUses(List.of(), List.of());

    /** @param view whose owner must be allowed to read {@code object}; empty for a type */
    public record Indirect(TableDescriptor object, Optional<TableDescriptor> view) {}

    /** Whether the statement's names still mean what they meant. */
    public boolean fits(CatalogSnapshot catalog) {
        for (int i = 0; i < passedOver.size(); i++) {
            if (catalog.table(passedOver.get(i)).isPresent()) {
                return false;
            }
        }
        return true;
    }
}
