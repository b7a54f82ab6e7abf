package io.biplane.sql.relation;

import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.scalar.Scalar;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The stored column whose values a query's column has, unchanged. Clients are told of it. Source:
 * PostgreSQL 15 manual §55.7, RowDescription.
 */
public record ColumnOrigin(TableDescriptor table, ColumnDescriptor column) {
    /** Of each of the relation's columns, as far as it is one. */
    public static List<Optional<ColumnOrigin>> of(Rel rel) {
        List<Optional<ColumnOrigin>> origins = new ArrayList<>();
        if (rel instanceof Rel.Table table) {
            table.table()
                    .columns()
                    .forEach(column ->
                            origins.add(Optional.of(new ColumnOrigin(table.table(), column))));
        } else if (rel instanceof Rel.Project project) {
            return of(project.columns(), of(project.input()));
        } else if (rel instanceof Rel.Group group) {
            origins.addAll(of(group.keys(), of(group.input())));
        } else if (rel instanceof Rel.Join join) {
            origins.addAll(of(join.left()));
            origins.addAll(join.kind().isWide() ? of(join.right()) : List.of());
        } else if (rel instanceof Rel.Apply apply) {
            origins.addAll(of(apply.left()));
            origins.addAll(apply.kind().isWide() ? of(apply.right()) : List.of());
        } else if (rel instanceof Rel.With with) {
            return of(with.body());
        } else if (!(rel instanceof Rel.SetOperation || rel instanceof Rel.Recursion)
                && !Rels.inputs(rel).isEmpty()) {
            origins.addAll(of(Rels.inputs(rel).get(0)));
        }
        int unknown = Rels.types(rel).size() - origins.size();
        origins.addAll(Collections.nCopies(unknown, Optional.empty()));
        return origins;
    }

    /** Of each scalar over columns with these origins. */
    public static List<Optional<ColumnOrigin>> of(
            List<Scalar> scalars, List<Optional<ColumnOrigin>> columns) {
        return scalars.stream()
                .map(scalar -> scalar instanceof Scalar.Column column
                        ? columns.get(column.index())
                        : Optional.<ColumnOrigin>empty())
                .toList();
    }
}
