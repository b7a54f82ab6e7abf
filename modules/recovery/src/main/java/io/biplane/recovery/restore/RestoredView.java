package io.biplane.recovery.restore;

import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.catalog.ViewDefinition;
import io.biplane.sql.parse.DottedNames;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Makes the query of a view name the database into which the view is restored. A single qualifier
 * is either a schema or a database; the object that it resolved to shows which.
 */
@NullMarked
final class RestoredView {
    private final CatalogSnapshot backup;
    private final ViewDefinition definition;
    private final String database;

    /** The names by which the query refers to its own database. */
    private final TreeSet<String> oldNames = new TreeSet<>();

    private RestoredView(CatalogSnapshot backup, TableDescriptor view, String database) {
        this.backup = backup;
        this.definition = view.info().view().orElseThrow();
        this.database = database;
        oldNames.add(backup.qualifiedName(view).database());
        for (ViewDefinition.Source source : definition.sources()) {
            if (source.id() > 0 && source.written().size() == 3) {
                oldNames.add(source.written().getFirst());
            }
        }
    }

    /** @param object a descriptor of the backup; any but a view is returned unchanged */
    static TableDescriptor in(String database, TableDescriptor object, CatalogSnapshot backup) {
        if (object.info().view().isEmpty()) {
            return object;
        }
        return object.toBuilder()
                .info(object.info().with(new RestoredView(backup, object, database).renamed()))
                .build();
    }

    private ViewDefinition renamed() {
        oldNames.remove(database);
        return definition
                .withSql(DottedNames.rewrite(definition.sql(), this::objectName, this::columnName))
                .withSources(definition.sources().stream()
                        .map(source -> new ViewDefinition.Source(
                                objectName(source.written()), source.id(), source.columns()))
                        .toList());
    }

    /** {@code db.t} gets its schema, since the new name may also be that of a schema. */
    private List<String> objectName(List<String> parts) {
        if (parts.size() < 2 || !oldNames.contains(parts.getFirst())) {
            return parts;
        }
        if (parts.size() == 3) {
            return withDatabase(parts);
        }
        return definition
                .source(parts)
                .flatMap(this::objectOf)
                .filter(object -> !object.info().schema().equals(parts.getFirst()))
                .map(object -> object.info().type() == ObjectType.TYPE
                        ? List.of(object.info().schema(), parts.getLast())
                        : List.of(database, object.info().schema(), parts.getLast()))
                .orElse(parts);
    }

    private List<String> columnName(List<String> parts) {
        boolean hasDatabase =
                parts.size() == 4 || parts.size() == 3 && !readsFrom(parts.get(0), parts.get(1));
        return hasDatabase && oldNames.contains(parts.getFirst()) ? withDatabase(parts) : parts;
    }

    private boolean readsFrom(String schema, String table) {
        return definition.sources().stream()
                .filter(source -> source.written().getLast().equals(table))
                .flatMap(source -> objectOf(source).stream())
                .anyMatch(object -> object.info().schema().equals(schema));
    }

    private Optional<TableDescriptor> objectOf(ViewDefinition.Source source) {
        return backup.table(source.id());
    }

    private List<String> withDatabase(List<String> parts) {
        List<String> renamed = new ArrayList<>(parts);
        renamed.set(0, database);
        return List.copyOf(renamed);
    }
}
