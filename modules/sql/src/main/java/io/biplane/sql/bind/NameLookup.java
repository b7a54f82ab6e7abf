package io.biplane.sql.bind;

import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.ast.Query.TableName;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.ObjectLinks;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.SearchPath;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.catalog.ViewDefinition;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.pgcatalog.CatalogTables;
import io.biplane.sql.types.enums.EnumType;
import io.biplane.sql.typing.UserTypes;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Resolves the names of relations and types in one statement: by the search path, and within a view
 * by what they meant when the view was created. It records what it finds.
 */
@NullMarked
final class NameLookup implements UserTypes {
    /** Our choice: a view may read another twice, so their number can double with each level. */
    private static final int READS_MAX = 256;

    private final CatalogSnapshot catalog;
    private final SearchPath path;

    /** The views whose queries are being bound, innermost first. */
    private final ArrayDeque<TableDescriptor> views = new ArrayDeque<>();

    private final List<ObjectUses.Indirect> indirect = new ArrayList<>();
    private final List<QualifiedName> passedOver = new ArrayList<>();
    private final LinkedHashMap<List<String>, TableDescriptor> named = new LinkedHashMap<>();

    NameLookup(CatalogSnapshot catalog, SearchPath path) {
        this.catalog = catalog;
        this.path = path;
    }

    ObjectUses uses() {
        return indirect.isEmpty() && passedOver.isEmpty()
                ? ObjectUses.NONE
                : new ObjectUses(List.copyOf(indirect), List.copyOf(passedOver));
    }

    /** The objects that the statement itself names, by the names as written. */
    Map<List<String>, TableDescriptor> named() {
        return named;
    }

    boolean isInView() {
        return !views.isEmpty();
    }

    <T> T within(TableDescriptor view, Supplier<T> binding) {
        views.push(view);
        try {
            return binding.get();
        } finally {
            views.pop();
        }
    }

    private Optional<ViewDefinition.Source> source(List<String> written) {
        return views.element().info().view().orElseThrow().source(written);
    }

    TableDescriptor relation(TableName name) {
        if (!isInView()) {
            TableDescriptor found = TableNames.resolve(catalog, path, name, passedOver::add);
            named.put(name.parts(), found);
            return found;
        }
        if (indirect.size() >= READS_MAX) {
            throw new SqlException(
                    SqlState.STATEMENT_TOO_COMPLEX,
                    "the views of one statement read more than " + READS_MAX + " tables");
        }
        TableDescriptor view = views.element();
        TableDescriptor found = source(name.parts())
                .flatMap(source -> source.id() < 0
                        ? CatalogTables.withId(source.id())
                                .map(table -> table.in(view.databaseId()))
                        : catalog.table(source.id()))
                .orElseThrow(() -> TableNames.undefined(name));
        indirect.add(new ObjectUses.Indirect(found, Optional.of(view)));
        return found;
    }

    /** {@code relation} with the columns that {@code name} can see, each at its position. */
    TableDescriptor asSeen(TableName name, TableDescriptor relation) {
        if (!isInView() || relation.isSystem()) {
            return relation;
        }
        Map<Integer, String> then = source(name.parts()).orElseThrow().columns();
        return relation.toBuilder()
                .columns(relation.columns().stream()
                        .map(column -> then.containsKey(column.id())
                                ? column.withName(then.get(column.id()))
                                : new ColumnDescriptor(
                                        column.id(),
                                        "",
                                        column.type(),
                                        true,
                                        true,
                                        Optional.empty()))
                        .toList())
                .build();
    }

    /** The qualifiers by which columns can name {@code relation}. */
    List<String> qualifiers(TableName name, TableDescriptor relation) {
        String database = isInView() && name.parts().size() == 3
                ? name.parts().get(0)
                : catalog.database(relation.databaseId())
                        .map(DatabaseDescriptor::name)
                        .orElse(path.database());
        return List.of(
                database,
                relation.isSystem()
                        ? CatalogTables.schemaOf(relation)
                        : relation.info().schema());
    }

    @Override
    public Optional<EnumType> find(String name) {
        List<String> parts = List.of(name.split("\\.", 3));
        Optional<TableDescriptor> type = (isInView()
                        ? source(parts).flatMap(source -> catalog.table(source.id()))
                        : TableNames.find(catalog, path, new TableName(parts, 0), passedOver::add))
                .filter(found -> found.info().type() == ObjectType.TYPE);
        type.ifPresent(found -> {
            ObjectUses.Indirect use = new ObjectUses.Indirect(found, Optional.empty());
            if (!indirect.contains(use)) {
                indirect.add(use);
            }
            if (!isInView()) {
                named.put(parts, found);
            }
        });
        return type.map(ObjectLinks::enumOf);
    }
}
