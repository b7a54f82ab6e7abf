package io.biplane.sql.ddl;

import io.biplane.sql.ast.LocalityClause;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.RegionConfig;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.catalog.TableLocality;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.parse.RegionSyntax;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/** Checks, applies and prints the LOCALITY of tables. */
@NullMarked
final class Localities {
    private Localities() {}

    /** The regions of the table's database; 42P16 if it has none. */
    static RegionConfig regions(
            CatalogSnapshot catalog, TableDescriptor table, LocalityClause clause) {
        DatabaseDescriptor database = catalog.database(table.databaseId()).orElseThrow();
        return database.regions()
                .orElseThrow(() -> RegionRules.notMultiRegion(
                        database, SqlState.INVALID_TABLE_DEFINITION, clause.position()));
    }

    /** A new table, which is in its database, with the locality. */
    static TableDescriptor created(
            CatalogSnapshot catalog, TableDescriptor table, LocalityClause clause) {
        regions(catalog, table, clause);
        return applied(
                catalog,
                clause instanceof LocalityClause.ByRow row
                        ? RowRegions.created(catalog, table, row)
                        : table,
                clause);
    }

    /** {@code table} with the locality, which its partitions must fit already. */
    static TableDescriptor applied(
            CatalogSnapshot catalog, TableDescriptor table, LocalityClause clause) {
        RegionConfig regions = regions(catalog, table, clause);
        return table.toBuilder()
                .locality(
                        switch (clause) {
                            case LocalityClause.Global _ -> new TableLocality.Global();
                            case LocalityClause.ByTable home -> {
                                home.region()
                                        .ifPresent(
                                                region -> RegionRules.checkAdded(regions, region));
                                yield new TableLocality.ByTable(home.region().map(Name::text));
                            }
                            case LocalityClause.ByRow row ->
                                new TableLocality.ByRow(
                                        table.column(table.regionOrdinal().orElseThrow())
                                                .id(),
                                        row.column().isPresent());
                        })
                .build();
    }

    /** The words after LOCALITY; empty unless it is a table of a multi-region database. */
    static Optional<String> text(CatalogSnapshot catalog, TableDescriptor table) {
        return catalog.regions(table.databaseId())
                .filter(_ -> table.info().type().isRelation())
                .map(_ -> RegionSyntax.unparse(
                        switch (table.locality()) {
                            case TableLocality.Global _ -> new LocalityClause.Global(0);
                            case TableLocality.ByTable home ->
                                new LocalityClause.ByTable(
                                        home.region().map(region -> new Name(region, 0)), 0);
                            case TableLocality.ByRow row ->
                                new LocalityClause.ByRow(
                                        Optional.of(new Name(
                                                        table.column(table.ordinalOfId(
                                                                                row.columnId())
                                                                        .orElseThrow())
                                                                .name(),
                                                        0))
                                                .filter(name -> row.isNamed()
                                                        || !name.text().equals(RowRegions.COLUMN)),
                                        0);
                        }));
    }
}
