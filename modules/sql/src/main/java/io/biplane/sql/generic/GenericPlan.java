package io.biplane.sql.generic;

import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.plan.KeyConstraint;
import io.biplane.sql.plan.PhysicalPlan;
import io.biplane.sql.plan.PlanNode;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.types.SqlType;

import java.util.List;
import java.util.Optional;

/** Whether a plan that knows no constants is the one that any constants would get. Stateless. */
public final class GenericPlan {
    private GenericPlan() {}

    /**
     * Whether there may be such a plan in place of {@code planned}, which gets one row by its key.
     *
     * <p>Of a comparison of a column with an integer the planner looks at the integer only to see
     * if a partial index has such rows, so there must be none.
     */
    public static boolean mayBeForAll(PhysicalPlan planned) {
        return planned.action() instanceof PhysicalPlan.Read read
                && read.point().isPresent()
                && planned.tables().stream().noneMatch(GenericPlan::hasPartialIndex);
    }

    /**
     * Whether {@code generic}, of a {@link GenericStatement#parameterized} statement, is such a
     * plan: with {@code values} in place of the parameters it is what was {@code planned} for them.
     */
    public static boolean isForAll(PhysicalPlan generic, PhysicalPlan planned, Object[] values) {
        return generic.action() instanceof PhysicalPlan.Read read
                && read.point().isPresent()
                && new PhysicalPlan(
                                PhysicalPlan.Read.of(with(read.point().get(), values)),
                                generic.outputs(),
                                List.of(),
                                generic.tables(),
                                generic.nodeCount())
                        .equals(planned);
    }

    private static boolean hasPartialIndex(TableDescriptor table) {
        return table.indexes().stream().anyMatch(index -> index.predicateSql().isPresent());
    }

    private static PlanNode with(PhysicalPlan.PointGet get, Object[] values) {
        PlanNode.Scan scan = get.scan();
        return new PlanNode.Project(
                new PlanNode.Scan(
                        scan.index(),
                        with(scan.constraint(), values),
                        scan.filter().map(filter -> with(filter, values)),
                        scan.isReverse(),
                        scan.limit(),
                        scan.isMerged()),
                get.columns());
    }

    /** One point has neither bounds nor others beside it. */
    private static KeyConstraint with(KeyConstraint constraint, Object[] values) {
        return new KeyConstraint(
                constraint.equalities().stream()
                        .map(alternatives -> new KeyConstraint.Alternatives(
                                alternatives.scalars().stream()
                                        .map(scalar -> with(scalar, values))
                                        .toList(),
                                alternatives.hasNull()))
                        .toList(),
                Optional.empty(),
                Optional.empty(),
                List.of());
    }

    private static Scalar with(Scalar scalar, Object[] values) {
        return scalar instanceof Scalar.Parameter parameter
                ? new Scalar.Constant(values[parameter.index()], SqlType.INT8)
                : Scalars.mapChildren(scalar, child -> with(child, values));
    }
}
