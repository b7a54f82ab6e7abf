package io.biplane.sql.change;

import io.biplane.base.key.Key;
import io.biplane.sql.bind.BoundConstraints;
import io.biplane.sql.catalog.Reference;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.exec.RowPart;
import io.biplane.sql.plan.PhysicalPlan;
import io.biplane.sql.plan.PlanNode;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The column families that an UPDATE of rows by their primary keys reads or writes. Source:
 * CockroachDB "Column Families".
 *
 * @param ordinals the columns of those families
 */
@NullMarked
record UpdatedFamilies(StoredTable table, long bits, List<Integer> ordinals) implements RowPart {
    /** Empty if the statement needs whole rows. */
    static Optional<RowPart> of(PhysicalPlan.Update update) {
        StoredTable table = update.table();
        TableDescriptor descriptor = table.descriptor();
        List<String> families = descriptor.columns().stream()
                .flatMap(column -> column.family().stream())
                .distinct()
                .toList();
        if (families.size() < 2
                || families.size() > FAMILIES_MAX
                || !(update.source() instanceof PlanNode.Scan scan)
                || !scan.index().equals(table.primary())
                || !scan.constraint().isPoints(scan.index().keyLength())
                || descriptor.change().isPresent()) {
            return Optional.empty();
        }
        List<Integer> assigned = UpdateRun.ordinals(update.sets());
        if (assigned.stream().anyMatch(descriptor::isKeyColumn)
                || !assigned.containsAll(update.target().derived().changedBy(assigned))) {
            return Optional.empty();
        }
        List<String> used = used(update, scan, assigned)
                .filter(ordinal -> !descriptor.isKeyColumn(ordinal))
                .flatMap(ordinal -> descriptor.column(ordinal).family().stream())
                .distinct()
                .toList();
        return used.isEmpty() || used.size() == families.size()
                ? Optional.empty()
                : Optional.of(new UpdatedFamilies(
                        table,
                        used.stream()
                                .mapToLong(name -> 1L << families.indexOf(name))
                                .sum(),
                        columns(
                                descriptor,
                                ordinal -> descriptor
                                        .column(ordinal)
                                        .family()
                                        .filter(used::contains)
                                        .isPresent())));
    }

    /** The statement's own columns, and those of each index and constraint that it affects. */
    private static Stream<Integer> used(
            PhysicalPlan.Update update, PlanNode.Scan scan, List<Integer> assigned) {
        TableDescriptor table = update.table().descriptor();
        List<List<Integer>> groups = new ArrayList<>();
        for (int i = 0; i < table.indexes().size(); i++) {
            List<Integer> group =
                    new ArrayList<>(columns(table, update.table().secondary().get(i)::holds));
            for (PhysicalPlan.Partial partial : update.target().partial()) {
                if (partial.index() == i) {
                    group.addAll(columns(table, partial.predicate()));
                }
            }
            groups.add(group);
        }
        for (BoundConstraints.Check check : update.rules().checks()) {
            if (check.tableId() == table.id()) {
                groups.add(columns(table, check.condition()));
            }
        }
        for (BoundConstraints.ForeignKey key : update.rules().foreignKeys()) {
            if (key.childId() == table.id()) {
                groups.add(new Reference(
                                table,
                                table.constraints().foreignKeys().get(key.number()),
                                update.rules().target(key.parentId()).table().descriptor())
                        .childOrdinals());
            }
        }
        groups.removeIf(group -> Collections.disjoint(group, assigned));
        groups.add(assigned);
        update.sets().forEach(set -> groups.add(columns(table, set.value())));
        update.returning().forEach(value -> groups.add(columns(table, value)));
        scan.filter().ifPresent(filter -> groups.add(columns(table, filter)));
        return groups.stream().flatMap(List::stream);
    }

    private static List<Integer> columns(TableDescriptor table, Scalar scalar) {
        return columns(
                table,
                ordinal -> Scalars.any(
                        scalar,
                        node -> node instanceof Scalar.Column column && column.index() == ordinal));
    }

    private static List<Integer> columns(TableDescriptor table, IntPredicate test) {
        return IntStream.range(0, table.columns().size()).filter(test).boxed().toList();
    }

    @Override
    public boolean isOf(Key key) {
        return key.startsWith(table.primary().prefix());
    }

    @Override
    public byte[] copy(Key key, byte[] from, byte[] onto) {
        Object[] source = table.row(key, from);
        Object[] row = table.row(key, onto);
        ordinals.forEach(ordinal -> row[ordinal] = source[ordinal]);
        return table.value(row);
    }
}
