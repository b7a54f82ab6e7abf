package io.biplane.sql.plan;

import io.biplane.base.key.Key;
import io.biplane.sql.bind.BoundConstraints;
import io.biplane.sql.bind.BoundStatement;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.rewrite.Rewriter;
import io.biplane.sql.scalar.Scalar;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Plans INSERT, UPSERT, UPDATE and DELETE.
 *
 * @param planner plans a rewritten relation
 * @param counted notes a scalar that becomes part of the plan
 */
@NullMarked
record ChangePlanner(
        Key tenantPrefix,
        Rewriter rewriter,
        Function<Rel, PlanNode> planner,
        UnaryOperator<Scalar> counted) {
    /**
     * {@code named}, and the tables that foreign keys lead to: the plan depends on their versions
     * too.
     */
    static List<TableDescriptor> tables(BoundStatement statement, List<TableDescriptor> named) {
        List<TableDescriptor> all = new ArrayList<>(named);
        statement.changes().stream()
                .flatMap(change -> change.constraints().tables().stream())
                .filter(table -> all.stream().noneMatch(known -> known.id() == table.id()))
                .forEachOrdered(all::add);
        return List.copyOf(all);
    }

    PhysicalPlan.Change plan(BoundStatement.Change change) {
        PhysicalPlan.Target target = target(change.table());
        List<Scalar> returning =
                change.returning().columns().stream().map(counted).toList();
        PhysicalPlan.Rules rules = rules(change.constraints());
        return switch (change) {
            case BoundStatement.Insert insert ->
                new PhysicalPlan.Insert(
                        target,
                        planner.apply(rewriter.rewrite(insert.source())),
                        insert.onConflict(),
                        insert.arbiters(),
                        insert.given(),
                        insert.update().map(update -> {
                            BoundStatement.Assigned assigned = rewriter.rewrite(update.assigned());
                            return new PhysicalPlan.ConflictUpdate(
                                    update.id(), planner.apply(assigned.source()), sets(assigned));
                        }),
                        returning,
                        rules);
            case BoundStatement.Update update -> {
                BoundStatement.Assigned assigned = rewriter.rewrite(update.assigned());
                yield new PhysicalPlan.Update(
                        target, planner.apply(assigned.source()), sets(assigned), returning, rules);
            }
            case BoundStatement.Delete delete -> {
                Rel source = delete.source();
                yield new PhysicalPlan.Delete(
                        target, planner.apply(rewriter.rewrite(source)), returning, rules);
            }
        };
    }

    private List<PhysicalPlan.Set> sets(BoundStatement.Assigned assigned) {
        return assigned.sets().stream()
                .map(set -> new PhysicalPlan.Set(set.ordinal(), counted.apply(set.value())))
                .toList();
    }

    private PhysicalPlan.Target target(TableDescriptor table) {
        return new PhysicalPlan.Target(
                new StoredTable(tenantPrefix, table),
                PartialIndexes.of(table),
                DerivedColumns.of(table));
    }

    private PhysicalPlan.Rules rules(BoundConstraints constraints) {
        return new PhysicalPlan.Rules(
                constraints.checks().stream()
                        .map(check -> new BoundConstraints.Check(
                                check.tableId(), check.name(), counted.apply(check.condition())))
                        .toList(),
                constraints.foreignKeys(),
                constraints.tables().stream().map(this::target).toList());
    }
}
