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
        switch (rel) {
            case Rel.Table(TableDescriptor table, var _) ->
                table.columns()
                        .forEach(column ->
                                origins.add(Optional.of(new ColumnOrigin(table, column))));
            case Rel.Project(Rel input, List<Scalar> columns) -> {
                return of(columns, of(input));
            }
            case Rel.Group group -> origins.addAll(of(group.keys(), of(group.input())));
            case Rel.Join join -> {
                origins.addAll(of(join.left()));
                origins.addAll(join.kind().isWide() ? of(join.right()) : List.of());
            }
            case Rel.Apply apply -> {
                origins.addAll(of(apply.left()));
                origins.addAll(apply.kind().isWide() ? of(apply.right()) : List.of());
            }
            case Rel.With with -> {
                return of(with.body());
            }
            case Rel.Filter _,
                    Rel.Distinct _,
                    Rel.Sort _,
                    Rel.Limit _,
                    Rel.Lock _,
                    Rel.Single _,
                    Rel.WriteTimes _,
                    Rel.Once _,
                    Rel.ProjectSet _,
                    Rel.Window _ -> origins.addAll(of(Rels.inputs(rel).get(0)));
            case Rel.Values _, Rel.WithScan _, Rel.SetOperation _, Rel.Recursion _ -> {}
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
