package io.biplane.sql.ddl;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.LocalityClause;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.bind.Binder;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.RegionConfig;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.parse.SqlParser;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.style.TextSettings;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;
import java.util.OptionalInt;

/**
 * The region column and the partitions of a table that is regional by row. Pure. Source:
 * CockroachDB "ALTER TABLE", REGIONAL BY ROW.
 */
@NullMarked
final class RowRegions {
    static final String COLUMN = "crdb_region";

    private static final String DEFAULT =
            "default_to_database_primary_region(gateway_region())::" + RegionConfig.TYPE_NAME;

    private RowRegions() {}

    static Name name(LocalityClause.ByRow clause) {
        return clause.column().orElse(new Name(COLUMN, clause.position()));
    }

    /** The hidden column that a table gets unless it has one or the clause names another. */
    static Optional<ColumnDescriptor> newColumn(
            CatalogSnapshot catalog, TableDescriptor table, LocalityClause.ByRow clause) {
        if (clause.column().isPresent() || table.ordinal(COLUMN).isPresent()) {
            return Optional.empty();
        }
        TableDefinitions.checkColumnCount(table.columns().size() + 1, clause.position());
        ColumnDescriptor column = new ColumnDescriptor(
                table.nextColumnId(), COLUMN, type(catalog, table), false, true, Optional.empty());
        return Optional.of(ColumnFamilies.added(
                table,
                column.withDefault(Binder.defaultSql(defaultValue(), column, TextSettings.DEFAULT)),
                Optional.empty()));
    }

    static Expr defaultValue() {
        return SqlParser.expression(DEFAULT);
    }

    private static SqlType type(CatalogSnapshot catalog, TableDescriptor table) {
        return catalog.regionType(table.databaseId()).orElseThrow().column(0).type();
    }

    /** The position of the clause's column; 42703 or 42P16 if it cannot hold a row's region. */
    static int ordinal(
            CatalogSnapshot catalog, TableDescriptor table, LocalityClause.ByRow clause) {
        Name name = name(clause);
        ColumnDescriptor column = TableEditor.column(table, name);
        if (!column.type().kind().equals(type(catalog, table).kind())) {
            throw unfit(
                    name,
                    "it does not have the " + RegionConfig.TYPE_NAME + " type",
                    "Name a column of that type with REGIONAL BY ROW AS.");
        }
        if (column.isNullable()) {
            throw unfit(name, "it may contain NULL values", "Make the column NOT NULL first.");
        }
        if (column.isVirtual()) {
            throw unfit(name, "it is a virtual column", "Make the column STORED.");
        }
        return table.ordinalOfId(column.id()).orElseThrow();
    }

    private static SqlException unfit(Name column, String reason, String hint) {
        return SqlError.of(
                        SqlState.INVALID_TABLE_DEFINITION,
                        "cannot use column " + column.text() + " for REGIONAL BY ROW table as "
                                + reason)
                .at(column.position())
                .hint(hint)
                .toException();
    }

    /** A new table with its region column, and with all its indexes partitioned. */
    static TableDescriptor created(
            CatalogSnapshot catalog, TableDescriptor plain, LocalityClause.ByRow clause) {
        TableDescriptor table =
                newColumn(catalog, plain, clause).map(plain::withColumn).orElse(plain);
        OptionalInt region = OptionalInt.of(ordinal(catalog, table, clause));
        IndexDescriptor key = partitioned(table, table.primaryIndex(), region, clause.position());
        return table.toBuilder()
                .key(key.columns(), key.options())
                .indexes(table.indexes().stream()
                        .map(index -> partitioned(table, index, region, clause.position()))
                        .toList())
                .build();
    }

    /** Fails with 0A000 if the index is hash-sharded over the region. */
    static IndexDescriptor partitioned(
            TableDescriptor table, IndexDescriptor index, OptionalInt region, int position) {
        if (region.isPresent()
                && index.options().bucketCount() > 0
                && index.declaredOrdinals().contains(region.getAsInt())) {
            throw SqlError.of(
                            SqlState.FEATURE_NOT_SUPPORTED,
                            "hash sharded indexes cannot include implicit partitioning columns from \"LOCALITY REGIONAL BY ROW\"")
                    .at(position)
                    .hint("Leave " + table.column(region.getAsInt()).name() + " out of "
                            + index.name() + ", which is partitioned by it anyway.")
                    .toException();
        }
        return index.partitionedBy(region);
    }
}
