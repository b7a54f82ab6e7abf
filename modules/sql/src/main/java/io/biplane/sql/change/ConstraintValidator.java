package io.biplane.sql.change;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.key.Key;
import io.biplane.sql.bind.CheckExpressions;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.Constraint;
import io.biplane.sql.catalog.Reference;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.plan.DerivedColumns;
import io.biplane.sql.scalar.EvalContext;
import io.biplane.sql.scalar.Evaluator;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.TreeMap;

/**
 * Checks the rows that a table had before a CHECK or foreign key was added. It takes no locks: all
 * writers enforce the constraint by then, so a row that passes stays valid.
 */
@NullMarked
public final class ConstraintValidator {
    private final Key tenantPrefix;
    private final CatalogSnapshot catalog;
    private final TableDescriptor table;
    private final Constraint constraint;

    public ConstraintValidator(
            Key tenantPrefix, CatalogSnapshot catalog, TableDescriptor table, String name) {
        this.tenantPrefix = tenantPrefix;
        this.catalog = catalog;
        this.table = table;
        this.constraint = table.constraints().named(name).orElseThrow();
    }

    /**
     * Fails with 23514 or 23503.
     *
     * @param rows a page of whole rows that {@code transaction} has read
     */
    public Promise<Unit> check(List<Object[]> rows, KvTransaction transaction, EvalContext eval) {
        return Promise.ready(constraint).flatMap(one -> switch (one) {
            case Constraint.ForeignKey key ->
                check(Reference.of(catalog, table, key), rows, transaction, eval);
            case Constraint.Check check -> check(check, rows, eval);
        });
    }

    private Promise<Unit> check(Constraint.Check check, List<Object[]> rows, EvalContext eval) {
        Evaluator condition = Evaluator.of(CheckExpressions.bind(table, check.sql()));
        return rows.stream().anyMatch(row -> condition.evaluate(row, eval).equals(false))
                ? Promise.failed(Violations.checkOfOldRow(table, check.name()))
                : Promise.done();
    }

    private Promise<Unit> check(
            Reference reference, List<Object[]> rows, KvTransaction transaction, EvalContext eval) {
        ReferencedRows parents = new ReferencedRows(
                reference,
                new StoredTable(tenantPrefix, reference.parent()),
                DerivedColumns.of(reference.parent()),
                eval);
        TreeMap<Key, Object[]> required = new TreeMap<>();
        rows.forEach(
                row -> parents.requiredBy(row).ifPresent(key -> required.putIfAbsent(key, row)));
        return parents.values().find(required.keySet(), transaction::get).map(found -> {
            found.keySet().forEach(required::remove);
            if (!required.isEmpty()) {
                throw Violations.missingParent(reference, required.firstEntry().getValue())
                        .toException();
            }
            return Unit.UNIT;
        });
    }
}
