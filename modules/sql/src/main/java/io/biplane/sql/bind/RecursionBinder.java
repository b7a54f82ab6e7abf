package io.biplane.sql.bind;

import io.biplane.sql.ast.Query;
import io.biplane.sql.bind.BoundStatement.Output;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.relation.Rels;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.Types;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Binds a UNION in WITH RECURSIVE, whose right side may read the query's own name. Source:
 * PostgreSQL 15 manual §7.8.2.
 */
@NullMarked
final class RecursionBinder {
    private final BindingContext context;
    private final Query.CommonTable table;
    private final int id;

    RecursionBinder(BindingContext context, Query.CommonTable table) {
        this.context = context;
        this.table = table;
        this.id = context.nextId();
    }

    /**
     * {@code context} where the names of {@code table} and of the {@code later} queries do not mean
     * stored tables.
     */
    static BindingContext reserve(
            BindingContext context, Query.CommonTable table, List<Query.CommonTable> later) {
        BindingContext reserved = context;
        for (Query.CommonTable other : later) {
            reserved = reserved.with(BindingContext.CommonTable.refused(
                    other.name().text(), Unsupported.LATER_COMMON_TABLE.at(0)));
        }
        return reserved.with(BindingContext.CommonTable.refused(
                table.name().text(), misplaced(table, "outside the right side of its UNION")));
    }

    BoundStatement.Select bind(Query.SetOperation union) {
        SetOperationBinder sets = new SetOperationBinder(context);
        BoundStatement.Select initial = sets.arm(union.left());
        List<Output> outputs = initial.outputs().stream()
                .map(output -> output.type().kind() == Kind.UNKNOWN
                        ? new Output(output.name(), SqlType.STRING)
                        : output)
                .toList();
        BoundStatement.Select step = new SetOperationBinder(
                        context.with(QueryBinder.named(table, id, outputs)))
                .arm(union.right());
        int references = references(step.rel());
        if (references == 0) {
            return sets.combine(union, initial, step);
        }
        if (references > 1) {
            throw misplaced(table, "more than once").toException();
        }
        if (!table.query().ordering().equals(Query.Ordering.NONE)) {
            throw Unsupported.ORDERED_RECURSION.at(table.name().position()).toException();
        }
        Rel first = sets.converted(initial, outputs, union.left().position());
        BoundStatement.Select both =
                sets.combine(union, new BoundStatement.Select(first, outputs), step);
        Rel next = narrowed(((Rel.SetOperation) both.rel()).right(), outputs, union.right());
        return new BoundStatement.Select(
                new Rel.Recursion(id, first, next, union.kind().isAll()), outputs);
    }

    /**
     * The step with the types of the first rows. Arithmetic on any integer gives INT8 here, so a
     * type of the same family is converted where PostgreSQL would need no conversion.
     */
    private Rel narrowed(Rel step, List<Output> outputs, Query.Arm arm) {
        List<Scalar> original = Rels.columns(step);
        List<Scalar> columns = new ArrayList<>(original);
        for (int i = 0; i < columns.size(); i++) {
            SqlType wanted = outputs.get(i).type();
            Kind found = columns.get(i).type().kind();
            if (!family(found).equals(family(wanted.kind()))) {
                throw SqlError.of(
                                SqlState.DATATYPE_MISMATCH,
                                "recursive query \"" + table.name().text() + "\" column " + (i + 1)
                                        + " has type " + wanted.kind().sqlName()
                                        + " in non-recursive term but type " + found.sqlName()
                                        + " overall")
                        .at(Positions.column(arm, i))
                        .hint("Cast the output of the non-recursive term to the correct type.")
                        .toException();
            }
            if (found != wanted.kind()) {
                columns.set(i, new Scalar.Cast(columns.get(i), wanted.base(), true));
            }
        }
        return columns.equals(original) ? step : new Rel.Project(step, columns);
    }

    /**
     * How often {@code rel} reads the previous round; 42P19 where one round's rows are not enough.
     */
    private int references(Rel rel) {
        if (rel instanceof Rel.WithScan scan) {
            return scan.id() == id ? 1 : 0;
        }
        for (Scalar scalar : Rels.scalars(rel)) {
            if (Scalars.any(
                    scalar,
                    node -> node instanceof Scalar.Subquery subquery
                            && references((Rel) subquery.relation()) > 0)) {
                throw misplaced(table, "within a subquery").toException();
            }
        }
        List<Rel> inputs = Rels.inputs(rel);
        int count = 0;
        for (int i = 0; i < inputs.size(); i++) {
            int below = references(inputs.get(i));
            Optional<String> forbidden = forbidden(rel, i == 1);
            if (below > 0 && forbidden.isPresent()) {
                throw misplaced(table, "within " + forbidden.get()).toException();
            }
            count += below;
        }
        return count;
    }

    private static Optional<String> forbidden(Rel rel, boolean isRight) {
        Rel.JoinKind join = rel instanceof Rel.Join plain
                ? plain.kind()
                : rel instanceof Rel.Apply apply ? apply.kind() : Rel.JoinKind.INNER;
        if (join == Rel.JoinKind.FULL || (join == Rel.JoinKind.LEFT && isRight)) {
            return Optional.of("an outer join");
        }
        if (rel instanceof Rel.SetOperation operation) {
            Query.SetOperator operator = operation.kind().operator();
            boolean needsAllRows = operation.kind().isAll()
                    ? operator != Query.SetOperator.UNION
                    : operator == Query.SetOperator.EXCEPT && isRight;
            return needsAllRows ? Optional.of(operator.name()) : Optional.empty();
        }
        return rel instanceof Rel.Group group && !group.aggregates().isEmpty()
                ? Optional.of("an aggregation")
                : Optional.empty();
    }

    private static SqlError misplaced(Query.CommonTable table, String where) {
        return SqlError.of(
                        SqlState.INVALID_RECURSION,
                        "recursive reference to query \"" + table.name().text()
                                + "\" must not appear " + where)
                .at(table.name().position());
    }

    private static Kind family(Kind kind) {
        return kind.element()
                .flatMap(element -> Types.arrayOf(element.general()))
                .orElse(kind.general());
    }
}
