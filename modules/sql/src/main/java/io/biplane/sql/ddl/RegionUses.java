package io.biplane.sql.ddl;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.bind.StoredSql;
import io.biplane.sql.catalog.Computed;
import io.biplane.sql.catalog.Constraint;
import io.biplane.sql.catalog.ObjectLinks;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.catalog.TableLocality;
import io.biplane.sql.catalog.ViewDefinition;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.ScanPage;
import io.biplane.sql.parse.Unparser;
import io.biplane.sql.types.KeyWriter;
import io.biplane.sql.types.array.SqlArray;
import io.biplane.sql.types.enums.EnumType;
import io.biplane.sql.types.enums.EnumValue;

import org.jspecify.annotations.NullMarked;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds what still uses a region that is being dropped: a table's home, stored SQL, or a row. */
@NullMarked
final class RegionUses {
    private static final int PAGE_ROWS = 1_000;

    private final CatalogEdit edit;
    private final TableDescriptor type;
    private final EnumValue region;

    /** @param type the database's enum of regions */
    RegionUses(CatalogEdit edit, TableDescriptor type, EnumValue region) {
        this.edit = edit;
        this.type = type;
        this.region = region;
    }

    /** Fails with 2BP01. The transaction reads the rows, so it conflicts with a write of one. */
    Promise<Unit> checkNone() {
        Collection<TableDescriptor> objects = edit.catalog().tables(type.databaseId());
        objects.forEach(this::checkDefinition);
        return Async.each(
                objects.stream()
                        .filter(object -> object.info().type() == ObjectType.TABLE
                                && !ordinals(object).isEmpty())
                        .toList(),
                this::checkRows);
    }

    private void checkDefinition(TableDescriptor object) {
        if (object.locality().equals(new TableLocality.ByTable(Optional.of(region.label())))) {
            throw used("is the home region for", object, "Give the table another locality.");
        }
        String literal = Unparser.unparse(new Expr.StringLiteral(region.label(), 0));
        if (storedSql(object).anyMatch(sql -> sql.contains(literal))
                && (object.info().view().isPresent()
                        ? namesRegion(object)
                        : !ordinals(object).isEmpty())) {
            throw used(
                    "is used in the definition of",
                    object,
                    "Change or drop what names the region.");
        }
    }

    /** A view can compare regions without returning one. Its text then changes with the label. */
    private boolean namesRegion(TableDescriptor view) {
        EnumType kind = ObjectLinks.enumOf(type);
        EnumType relabeled = kind.with(
                kind.id(),
                kind.values().stream()
                        .map(value -> value.equals(region)
                                ? new EnumValue(value.order(), value.label() + "'")
                                : value)
                        .toList());
        return !StoredSql.withLabels(edit.catalog(), view, relabeled).equals(view);
    }

    private static Stream<String> storedSql(TableDescriptor object) {
        return Stream.of(
                        object.columns().stream()
                                .flatMap(column -> Stream.of(
                                        column.defaultSql(),
                                        column.onUpdateSql(),
                                        column.computed().map(Computed::sql)))
                                .flatMap(Optional::stream),
                        object.indexes().stream().flatMap(index -> index.predicateSql().stream()),
                        object.constraints().checks().stream().map(Constraint.Check::sql),
                        object.info().view().map(ViewDefinition::sql).stream())
                .flatMap(sql -> sql);
    }

    /** The columns that hold regions, or arrays of them. */
    private List<Integer> ordinals(TableDescriptor table) {
        return IntStream.range(0, table.columns().size())
                .filter(ordinal -> EnumType.within(table.column(ordinal).type().kind())
                        .filter(kind -> kind.id() == type.id())
                        .isPresent())
                .boxed()
                .toList();
    }

    private Promise<?> checkRows(TableDescriptor table) {
        StoredIndex rows = edit.store().stored(table).primary();
        List<Integer> ordinals = ordinals(table);
        return Async.pages(
                span(rows, ordinals),
                span -> edit.transaction().scan(span, PAGE_ROWS, false).map(page -> {
                    for (ScanPage.Pair pair : page.rows()) {
                        Object[] row = rows.row(pair.key(), pair.value());
                        if (ordinals.stream().anyMatch(ordinal -> holdsRegion(row[ordinal]))) {
                            throw used(
                                    "is being used by a row of",
                                    table,
                                    "Move the region's rows with UPDATE, or delete them.");
                        }
                    }
                    return page.resume();
                }));
    }

    /** One partition is enough where the key begins with the only column of regions. */
    private Span span(StoredIndex rows, List<Integer> ordinals) {
        int first = rows.keyOrdinal(0);
        if (!ordinals.equals(List.of(first))
                || rows.table().column(first).type().kind().element().isPresent()) {
            return rows.span();
        }
        KeyWriter writer = new KeyWriter(rows.prefix());
        rows.append(writer, 0, region);
        Key partition = writer.toKey();
        return new Span(partition, partition.prefixEnd());
    }

    private boolean holdsRegion(Object value) {
        return value instanceof SqlArray array
                ? array.elements().contains(region)
                : value.equals(region);
    }

    private SqlException used(String how, TableDescriptor object, String hint) {
        return SqlError.of(
                        SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
                        "could not remove region \"" + region.label() + "\" as it " + how + " "
                                + object.info().type().word() + " \"" + object.name() + "\"")
                .hint(hint)
                .toException();
    }
}
