package io.biplane.sql.ddl;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.TableChange;
import io.biplane.sql.bind.CheckExpressions;
import io.biplane.sql.bind.ComputedColumns;
import io.biplane.sql.bind.StoredSql;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.Computed;
import io.biplane.sql.catalog.Constraint;
import io.biplane.sql.catalog.ElementState;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.ObjectLinks;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.parse.AlterSyntax;
import io.biplane.sql.parse.Unparser;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.Types;
import io.biplane.sql.types.style.TextSettings;
import io.biplane.sql.typing.TypeNames;
import io.biplane.sql.typing.UserTypes;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/**
 * ALTER COLUMN TYPE of one column. Pure.
 *
 * <p>A rewrite adds a column that is computed from the old one, and swaps the two when the change
 * is published. The old column cannot be kept up to date afterwards, so no lease covers the table
 * until then: see {@link TableDescriptor#isConverting}.
 */
@NullMarked
record TypeChange(TableDescriptor table, TableChange.SetType set, SqlType to) {
    private static final Kind CHAR = Types.named("bpchar").orElseThrow();

    /** What the stored values need. */
    enum Method {
        NOTHING,
        /** They stay if all of them fit. A CHECK constraint shows that, and is then dropped. */
        CHECK,
        REWRITE
    }

    ColumnDescriptor column() {
        return TableEditor.column(table, set.column());
    }

    Method method() {
        Method plain = method(column().type(), to);
        return set.using().isEmpty()
                        || (plain == Method.NOTHING && isColumn(set.using().get()))
                ? plain
                : Method.REWRITE;
    }

    private static Method method(SqlType from, SqlType to) {
        if (!isStoredAs(from.kind(), to.kind())) {
            boolean isInteger = from.kind().equals(Kind.INT8) || from.kind().equals(Kind.INT4);
            return isInteger && isStoredAs(to.kind(), from.kind()) ? Method.CHECK : Method.REWRITE;
        }
        // CHAR(n) is stored with its padding.
        if (to.width() > 0
                && to.width() != from.width()
                && to.kind().element().orElse(to.kind()).equals(CHAR)) {
            return Method.REWRITE;
        }
        boolean hasSameScale = from.width() > 0 && to.scale() == from.scale();
        if (to.width() == 0 || (hasSameScale && to.width() >= from.width())) {
            return Method.NOTHING;
        }
        return to.kind().category() == Kind.Category.STRING
                        || (to.kind().equals(Kind.DECIMAL) && hasSameScale)
                ? Method.CHECK
                : Method.REWRITE;
    }

    private static boolean isStoredAs(Kind from, Kind to) {
        return from.equals(to) || (from.category() == to.category() && Types.isSame(from, to));
    }

    /** Whether USING only names the column, or casts it to the new type. */
    private boolean isColumn(Expr using) {
        return using instanceof Expr.Cast cast
                ? TypeNames.resolve(cast.type(), UserTypes.among(List.of(to))).equals(to)
                        && isColumn(cast.operand())
                : using instanceof Expr.ColumnName name && name.column().equals(column().name());
    }

    private String checkName() {
        return column().name() + " fits " + to;
    }

    /** The constraint of {@link Method#CHECK}. */
    TableChange.AddConstraint check() {
        String name = Unparser.name(column().name());
        return (TableChange.AddConstraint)
                AlterSyntax.parse("ADD CONSTRAINT " + Unparser.name(checkName()) + " CHECK (" + name
                        + " = CAST(" + name + " AS " + to + "))");
    }

    /** The table with the new type. Fails with 0A000 unless its values are known to fit. */
    TableDescriptor inPlace() {
        ColumnDescriptor column = column();
        boolean isChecked = table.constraints()
                .named(checkName())
                .filter(check -> check.columnIds().equals(List.of(column.id())))
                .isPresent();
        if (method() != Method.NOTHING && !isChecked) {
            throw notAlone();
        }
        return table.withColumn(column.withType(to)).toBuilder()
                .constraints(table.constraints().without(checkName()))
                .build();
    }

    SqlException notAlone() {
        return refused(
                "is combined with other actions", "Give it an ALTER TABLE statement of its own.");
    }

    /**
     * The table with the column that a rewrite fills. Fails with 0A000 where CockroachDB does
     * ("ALTER TABLE", known limitations), and with 42804 if the values or the default need a cast.
     */
    TableDescriptor withConversion(CatalogSnapshot catalog, TextSettings settings) {
        ColumnDescriptor column = column();
        checkUnused(catalog, column);
        ColumnDescriptor next = new ColumnDescriptor(
                table.nextColumnId(), column.name() + " (new)", to, true, true, Optional.empty());
        String sql = StoredSql.conversion(
                table.withColumn(next),
                column.withType(to),
                set.using(),
                settings,
                set.column().position());
        return table.withColumn(
                next.withComputed(Optional.of(new Computed(Computed.Form.CONVERSION, sql))));
    }

    private void checkUnused(CatalogSnapshot catalog, ColumnDescriptor column) {
        int ordinal = table.ordinalOfId(column.id()).orElseThrow();
        String again = " before the change, and add it again afterwards.";
        if (column.isComputed() || !ComputedColumns.readers(table, ordinal).isEmpty()) {
            throw refused(
                    "is part of a computed column or an index expression", "Drop that" + again);
        }
        if (table.isKeyColumn(ordinal)) {
            throw refused(
                    "is part of the primary key",
                    "Add a column of the new type, fill it, and use ALTER PRIMARY KEY.");
        }
        for (IndexDescriptor index : table.indexes()) {
            if (index.ordinals().contains(ordinal)
                    || index.stored().contains(ordinal)
                    || index.predicateSql()
                            .filter(sql -> CheckExpressions.ordinals(table, sql).contains(ordinal))
                            .isPresent()) {
                throw refused("is part of index " + index.name(), "Drop the index" + again);
            }
        }
        for (Constraint constraint : table.constraints().all()) {
            if (constraint.columnIds().contains(column.id())) {
                throw refused("has constraint " + constraint.name(), "Drop the constraint" + again);
            }
        }
        if (!ObjectLinks.ownedBy(catalog, table, column.id()).isEmpty()) {
            throw refused(
                    "owns a sequence", "Add a column of the new type, and fill it with UPDATE.");
        }
    }

    private SqlException refused(String reason, String remedy) {
        return SqlError.unsupported(
                        "a change of column \"" + column().name() + "\" from " + column().type()
                                + " to " + to + " that rewrites or checks its values and " + reason,
                        remedy,
                        set.column().position())
                .toException();
    }

    /** The published table, in which {@code old} has the converted values. */
    static TableDescriptor swapped(TableDescriptor table, ColumnDescriptor old) {
        ColumnDescriptor filled = table.columns().stream()
                .filter(ColumnDescriptor::isConversion)
                .findFirst()
                .orElseThrow();
        ColumnDescriptor leaving = new ColumnDescriptor(
                        filled.id(),
                        old.name() + " (old)",
                        old.type(),
                        true,
                        true,
                        Optional.empty())
                .withValueId(old.valueId())
                .withState(ElementState.WRITE_ONLY);
        return table.withColumn(old.withValueId(filled.valueId()).withType(filled.type()))
                .withColumn(leaving);
    }
}
