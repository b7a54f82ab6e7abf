package io.biplane.recovery.restore;

import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.ObjectLinks;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.SequenceNames;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.catalog.ViewDefinition;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/** The links among restored tables, views, sequences, types and schemas. */
@NullMarked
final class RestoredObjects {
    private RestoredObjects() {}

    /** Fails if a view among {@code ids}, which are those of the backup, reads something else. */
    static void checkComplete(CatalogSnapshot backup, Set<Long> ids) {
        for (long id : ids) {
            TableDescriptor view = backup.table(id).orElseThrow();
            for (ViewDefinition.Source source :
                    view.info().view().map(ViewDefinition::sources).orElse(List.of())) {
                if (source.id() > 0 && !ids.contains(source.id())) {
                    throw SqlError.of(
                                    SqlState.UNCATEGORIZED,
                                    "cannot restore view \"" + view.name()
                                            + "\" without referenced table \""
                                            + String.join(".", source.written()) + "\"")
                            .hint("Restore both, or leave the view out.")
                            .toException();
                }
            }
        }
    }

    /**
     * Fails if a view, or unless they are skipped a default, calls a sequence outside {@code ids}.
     */
    static void checkSequences(CatalogSnapshot backup, Set<Long> ids, boolean skipsDefaults) {
        for (long id : ids) {
            TableDescriptor object = backup.table(id).orElseThrow();
            Stream.concat(
                            object.info().view().map(ViewDefinition::sql).stream(),
                            object.columns().stream()
                                    .filter(_ -> !skipsDefaults)
                                    .flatMap(column -> column.defaultSql().stream()))
                    .flatMap(sql -> missingSequence(sql, backup, ids).stream())
                    .findFirst()
                    .ifPresent(sequence -> {
                        throw SqlError.of(
                                        SqlState.UNCATEGORIZED,
                                        "cannot restore table \"" + object.name()
                                                + "\" without referenced sequence \""
                                                + sequence.table() + "\"")
                                .hint("Back up and restore both, or drop the table's defaults"
                                        + " WITH skip_missing_sequences.")
                                .toException();
                    });
        }
    }

    /** The table without the defaults that call a sequence outside {@code ids}. */
    static TableDescriptor withoutMissingSequences(
            TableDescriptor table, CatalogSnapshot backup, Set<Long> ids) {
        return table.toBuilder()
                .columns(table.columns().stream()
                        .map(column -> column.withDefault(column.defaultSql()
                                .filter(sql -> missingSequence(sql, backup, ids).isEmpty())))
                        .toList())
                .build();
    }

    private static Optional<QualifiedName> missingSequence(
            String sql, CatalogSnapshot backup, Set<Long> ids) {
        return SequenceNames.in(sql).stream()
                .filter(name -> backup.table(name)
                        .filter(found -> ids.contains(found.id()))
                        .isEmpty())
                .findFirst();
    }

    /**
     * Whether RESTORE TABLE uses an object that has the name of one in the backup: a schema, an
     * enum that has all its values at their positions, or a sequence that no table owns.
     */
    static boolean standsFor(TableDescriptor existing, TableDescriptor restored) {
        ObjectType type = restored.info().type();
        return existing.info().type() == type
                && switch (type) {
                    case SCHEMA -> true;
                    case TYPE ->
                        ObjectLinks.enumOf(existing).includes(ObjectLinks.enumOf(restored));
                    case SEQUENCE ->
                        restored.info().sequence().orElseThrow().owner().isEmpty();
                    case TABLE, VIEW -> false;
                };
    }

    /**
     * @param ids the new id of each restored object, by its id in the backup
     * @param existing the objects that stand for restored ones, likewise
     * @param database the name of the one that takes {@code object}
     */
    static TableDescriptor rewrite(
            TableDescriptor object,
            Map<Long, Long> ids,
            Map<Long, TableDescriptor> existing,
            String database) {
        LongUnaryOperator newId =
                id -> existing.containsKey(id) ? existing.get(id).id() : ids.getOrDefault(id, 0L);
        TableDescriptor typed = ObjectLinks.withTypes(
                object.toBuilder().info(object.info().withIds(newId)).build(),
                kind -> Optional.ofNullable(existing.get(kind.id()))
                        .map(ObjectLinks::enumOf)
                        .orElseGet(() -> kind.with(newId.applyAsLong(kind.id()), kind.values())));
        return SequenceNames.renamed(
                typed, name -> new QualifiedName(database, name.schema(), name.table()));
    }
}
