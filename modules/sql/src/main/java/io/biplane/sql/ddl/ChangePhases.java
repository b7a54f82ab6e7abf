package io.biplane.sql.ddl;

import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.Constraints;
import io.biplane.sql.catalog.ElementState;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.PendingChange;
import io.biplane.sql.catalog.PendingChange.OtherKey;
import io.biplane.sql.catalog.PendingChange.Phase;
import io.biplane.sql.catalog.TableDescriptor;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;

/** The descriptor of a table in each phase of its pending change. Pure. */
@NullMarked
final class ChangePhases {
    private ChangePhases() {}

    static boolean isAllPublic(TableDescriptor table) {
        return table.columns().stream().allMatch(ColumnDescriptor::isPublic)
                && table.indexes().stream().allMatch(IndexDescriptor::isReadable);
    }

    /** @param state of the columns and indexes that are not public */
    static TableDescriptor in(TableDescriptor table, Phase phase, ElementState state) {
        return table.toBuilder()
                .columns(table.columns().stream()
                        .map(column -> column.isPublic() ? column : column.withState(state))
                        .toList())
                .indexes(table.indexes().stream()
                        .map(index -> index.isReadable() ? index : index.withState(state))
                        .toList())
                .change(table.change().map(change -> change.in(phase)))
                .build();
    }

    /** The next version after a failure or cancellation: all that was added is on its way out. */
    static TableDescriptor rolledBack(TableDescriptor table) {
        PendingChange change = table.change().orElseThrow();
        return in(table, Phase.CLEARING, ElementState.DELETE_ONLY)
                .next()
                .constraints(table.constraints()
                        .without(one -> change.added().stream()
                                .anyMatch(added -> added.name().equals(one.name()))))
                .change(Optional.of(PendingChange.removing(
                        change.jobId(), Phase.CLEARING, List.of(), change.otherKey())))
                .build();
    }

    /** All that was added is public, and the phase is DROPPING. */
    static TableDescriptor published(TableDescriptor table) {
        PendingChange change = table.change().orElseThrow();
        Constraints constraints = table.constraints();
        for (String name : change.validated()) {
            constraints = constraints.validated(name);
        }
        TableDescriptor published = revealed(table);
        published = published.toBuilder()
                .columns(published.columns().stream()
                        .map(column -> change.notNull().contains(column.id())
                                ? column.withNullable(false)
                                : column)
                        .toList())
                .constraints(constraints)
                .change(Optional.of(PendingChange.removing(
                        change.jobId(), Phase.DROPPING, List.of(), Optional.empty())))
                .build();
        if (change.otherKey().isEmpty()) {
            return published;
        }
        TreeMap<Long, Long> ids = new TreeMap<>(copies(table));
        ids.put(table.primaryIndexId(), change.otherKey().get().indexId());
        return rekeyed(
                published.toBuilder()
                        .info(table.info().with(table.info().comments().withIndexIds(ids)))
                        .build(),
                change.otherKey().get(),
                change.jobId());
    }

    /** With the columns and indexes that its change adds as public ones. */
    static TableDescriptor revealed(TableDescriptor table) {
        PendingChange.Dropped dropped = table.change().orElseThrow().dropped();
        return table.toBuilder()
                .columns(table.columns().stream()
                        .map(column -> dropped.columns().contains(column.id())
                                ? column
                                : column.withState(ElementState.PUBLIC))
                        .toList())
                .indexes(table.indexes().stream()
                        .map(index -> dropped.indexes().contains(index.id())
                                ? index
                                : index.withState(ElementState.PUBLIC))
                        .toList())
                .build();
    }

    /** The two primary keys swap roles, and so do the indexes that lead to them. */
    private static TableDescriptor rekeyed(TableDescriptor table, OtherKey key, long jobId) {
        List<IndexDescriptor> indexes = new ArrayList<>();
        List<Long> old = new ArrayList<>();
        TableDescriptor.Builder next = table.toBuilder();
        for (IndexDescriptor index : table.indexes()) {
            if (index.id() == key.indexId()) {
                next.primaryIndexId(index.id())
                        .primaryKeyName(index.name())
                        .key(index.columns(), index.options());
            } else if (key.secondaryIds().contains(index.id())) {
                indexes.add(index);
            } else {
                indexes.add(index.withState(ElementState.WRITE_ONLY));
                old.add(index.id());
            }
        }
        indexes.add(table.primaryIndex().withState(ElementState.WRITE_ONLY));
        return next.indexes(indexes)
                .change(Optional.of(PendingChange.removing(
                        jobId,
                        Phase.DROPPING,
                        List.of(),
                        Optional.of(new OtherKey(table.primaryIndexId(), old)))))
                .build();
    }

    /** The ids of the indexes that are being built again, by the ids of their originals. */
    static Map<Long, Long> copies(TableDescriptor table) {
        TreeMap<Long, Long> ids = new TreeMap<>();
        for (IndexDescriptor copy : table.indexes()) {
            if (!copy.isReadable()) {
                table.index(copy.name()).ifPresent(original -> ids.put(original.id(), copy.id()));
            }
        }
        return ids;
    }

    /** Without the change and the columns and indexes that are not public. */
    static TableDescriptor finished(TableDescriptor table) {
        List<ColumnDescriptor> columns =
                table.columns().stream().filter(ColumnDescriptor::isPublic).toList();
        IntUnaryOperator moved = ordinal -> columns.indexOf(table.column(ordinal));
        return table.toBuilder()
                .columns(columns)
                .keyOrdinals(table.keyOrdinals().stream().map(moved::applyAsInt).toList())
                .indexes(table.indexes().stream()
                        .filter(IndexDescriptor::isReadable)
                        .map(index -> index.withOrdinals(moved))
                        .toList())
                .change(Optional.empty())
                .build();
    }
}
