package io.biplane.sql.session;

import io.biplane.sql.bind.BoundStatement;
import io.biplane.sql.bind.ObjectUses;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.exec.RowLock;
import io.biplane.sql.pgcatalog.CatalogTables;
import io.biplane.sql.plan.PhysicalPlan;
import io.biplane.sql.plan.PlanNode;
import io.biplane.sql.relation.ColumnOrigin;
import io.biplane.sql.scalar.Evaluators;
import io.biplane.sql.scalar.SessionInfo;
import io.biplane.sql.scalar.SessionNeed;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A plan and, beside it, what is made of it once for all runs.
 *
 * @param columns of its result
 * @param evaluators what running it has compiled
 * @param need what it asks of the session
 * @param uses the privileges that it needs
 * @param locks those of its locking clauses
 * @param constants of its text, which it takes as parameters; for a text without placeholders
 */
record CompiledPlan(
        PhysicalPlan plan,
        List<ResultColumn> columns,
        Evaluators evaluators,
        SessionNeed need,
        List<TableUse> uses,
        ObjectUses objects,
        List<RowLock> locks,
        Restrictions restrictions,
        Optional<Object[]> constants) {
    /** A plan that has not run yet, of that statement. */
    static CompiledPlan of(
            PhysicalPlan plan,
            BoundStatement statement,
            List<TableUse> uses,
            ObjectUses objects,
            Restrictions restrictions) {
        List<Optional<ColumnOrigin>> origins = statement.origins();
        List<ResultColumn> columns = new ArrayList<>(origins.size());
        for (int i = 0; i < plan.outputs().size(); i++) {
            BoundStatement.Output output = plan.outputs().get(i);
            columns.add(new ResultColumn(output.name(), output.type(), origins.get(i)));
        }
        List<PlanNode.Locked> locked = plan.locked();
        return new CompiledPlan(
                plan,
                Collections.unmodifiableList(columns),
                Evaluators.create(),
                need(plan),
                Stream.concat(uses.stream(), locked.stream().map(TableUse::of)).toList(),
                objects,
                locked.stream().map(PlanNode.Locked::lock).toList(),
                restrictions,
                Optional.empty());
    }

    /** The same for texts that have values of their own in place of the parameters. */
    CompiledPlan withoutParameters() {
        PhysicalPlan same = new PhysicalPlan(
                plan.action(), plan.outputs(), List.of(), plan.tables(), plan.nodeCount());
        return new CompiledPlan(
                same, columns, evaluators, need, uses, objects, locks, restrictions, constants);
    }

    /** The plan of a text that has {@code values} where this one takes parameters. */
    CompiledPlan with(Object[] values) {
        return new CompiledPlan(
                plan,
                columns,
                evaluators,
                need,
                uses,
                objects,
                locks,
                restrictions,
                Optional.of(values));
    }

    /** What it runs with when the client sent {@code values}, which may not be any. */
    Object[] parameters(List<?> values, SessionInfo session) {
        Object[] sent = ParameterValues.convert(values, plan.parameterTypes(), session);
        return constants.orElse(sent);
    }

    /** Whether it has SKIP LOCKED. */
    boolean skipsLocked() {
        return !locks.isEmpty()
                && locks.stream().anyMatch(lock -> lock.policy() == RowLock.Wait.SKIP_LOCKED);
    }

    private static SessionNeed need(PhysicalPlan plan) {
        if (!plan.isOfSession()) {
            return SessionNeed.NONE;
        }
        return plan.tables().stream()
                        .filter(TableDescriptor::isSystem)
                        .allMatch(CatalogTables.settings()::equals)
                ? SessionNeed.SESSION
                : SessionNeed.CATALOG;
    }
}
