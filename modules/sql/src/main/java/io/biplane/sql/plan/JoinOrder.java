package io.biplane.sql.plan;

import io.biplane.sql.relation.Rel;
import io.biplane.sql.relation.Rels;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Orders the tables of {@code FROM a, b, c}. They keep their written order, except that one which
 * an equality ties to those before it goes ahead of one that would make a cross product.
 */
@NullMarked
final class JoinOrder {
    private JoinOrder() {}

    /** The same columns from joins in a better order; empty if there is none. */
    static Optional<Rel> improved(Rel.Join join, List<Scalar> conditions) {
        List<Rel> tables = new ArrayList<>();
        Rel rest = join;
        while (rest instanceof Rel.Join cross
                && cross.kind() == Rel.JoinKind.CROSS
                && cross.on().isEmpty()) {
            tables.addFirst(cross.right());
            rest = cross.left();
        }
        tables.addFirst(rest);
        if (tables.size() < 3) {
            return Optional.empty();
        }
        List<Integer> tableOfColumn = new ArrayList<>();
        for (int table = 0; table < tables.size(); table++) {
            tableOfColumn.addAll(
                    Collections.nCopies(Rels.types(tables.get(table)).size(), table));
        }
        List<BitSet> links = conditions.stream()
                .filter(condition -> JoinPlanner.isComparison(condition, "="))
                .map(condition -> tablesOf(condition, tableOfColumn))
                .filter(link -> link.cardinality() > 1)
                .toList();
        List<Integer> order = order(tables.size(), links);
        return IntStream.range(0, order.size()).allMatch(place -> order.get(place) == place)
                ? Optional.empty()
                : Optional.of(joined(tables, order));
    }

    private static BitSet tablesOf(Scalar scalar, List<Integer> tableOfColumn) {
        BitSet tables = new BitSet();
        if (scalar instanceof Scalar.Column column) {
            tables.set(tableOfColumn.get(column.index()));
        }
        Scalars.children(scalar).forEach(child -> tables.or(tablesOf(child, tableOfColumn)));
        return tables;
    }

    /** @param links the tables that each equality reads */
    private static List<Integer> order(int count, List<BitSet> links) {
        List<Integer> order = new ArrayList<>();
        BitSet placed = new BitSet();
        while (order.size() < count) {
            int next = count;
            for (BitSet link : links) {
                BitSet missing = (BitSet) link.clone();
                missing.andNot(placed);
                next = missing.cardinality() == 1 ? Math.min(next, missing.nextSetBit(0)) : next;
            }
            order.add(next < count ? next : placed.nextClearBit(0));
            placed.set(order.getLast());
        }
        return order;
    }

    private static Rel joined(List<Rel> tables, List<Integer> order) {
        int[] offsets = new int[tables.size()];
        Rel joined = tables.get(order.getFirst());
        int width = Rels.types(joined).size();
        for (int table : order.subList(1, order.size())) {
            offsets[table] = width;
            joined = new Rel.Join(
                    Rel.JoinKind.CROSS, joined, tables.get(table), width, Optional.empty());
            width += Rels.types(tables.get(table)).size();
        }
        List<Scalar> columns = new ArrayList<>();
        for (int table = 0; table < tables.size(); table++) {
            for (Scalar column : Rels.columns(tables.get(table))) {
                columns.add(Scalars.shift(column, offsets[table]));
            }
        }
        return new Rel.Project(joined, columns);
    }
}
