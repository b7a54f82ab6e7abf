package io.biplane.sql.bind;

import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.relation.Rels;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The source of UPDATE … FROM and DELETE … USING: the changed table's columns, then the others.
 * Joins run in the order that they are given in, so this chooses one.
 */
@NullMarked
final class JoinedTarget {
    private JoinedTarget() {}

    /** @param where over {@code scope}, which has the columns of both */
    static Rel of(Rel.Table target, Rel others, Scope scope, Optional<Scalar> where) {
        int width = target.table().columns().size();
        if (where.isEmpty() || !givesKey(where.get(), target.table()) || hasCrossJoin(others)) {
            return leftDeep(target, others, where);
        }
        // With the table on the right, its rows can be looked up by key.
        int otherWidth = scope.width() - width;
        List<Scalar> columns = new ArrayList<>();
        for (int i = 0; i < scope.width(); i++) {
            columns.add(Scalars.shift(scope.column(i), i < width ? otherWidth : -width));
        }
        return new Rel.Filter(new Rel.Project(cross(others, target), columns), where.get());
    }

    private static Rel leftDeep(Rel target, Rel others, Optional<Scalar> where) {
        Rel joined = append(target, others);
        return where.isPresent() ? new Rel.Filter(joined, where.get()) : joined;
    }

    /** The tables of a list may be related only through the changed one. */
    private static Rel append(Rel left, Rel others) {
        return others instanceof Rel.Join join && hasCrossJoin(join)
                ? cross(append(left, join.left()), join.right())
                : cross(left, others);
    }

    private static boolean hasCrossJoin(Rel rel) {
        return rel instanceof Rel.Join join && join.kind() == Rel.JoinKind.CROSS;
    }

    private static Rel cross(Rel left, Rel right) {
        return new Rel.Join(
                Rel.JoinKind.CROSS, left, right, Rels.types(left).size(), Optional.empty());
    }

    /** Whether each key column is compared with a value of the other tables. */
    private static boolean givesKey(Scalar where, TableDescriptor table) {
        int width = table.columns().size();
        return table.keyOrdinals().stream()
                .allMatch(ordinal -> Scalars.conjuncts(where).stream()
                        .anyMatch(conjunct -> conjunct instanceof Scalar.Call call
                                && call.function().name().equals("=")
                                && call.arguments().stream()
                                        .anyMatch(side -> side instanceof Scalar.Column column
                                                && column.index() == ordinal)
                                && Scalars.any(
                                        call,
                                        node -> node instanceof Scalar.Column column
                                                && column.index() >= width)));
    }
}
