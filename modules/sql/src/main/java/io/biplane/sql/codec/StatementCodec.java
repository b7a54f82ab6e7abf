package io.biplane.sql.codec;

import static io.biplane.sql.codec.Forms.form;

import io.biplane.sql.ast.Statement.ConflictAction;
import io.biplane.sql.bind.BoundStatement.Output;
import io.biplane.sql.plan.PhysicalPlan;
import io.biplane.sql.plan.PhysicalPlan.Action;

import java.util.List;

/** Plans of whole statements as bytes. */
final class StatementCodec {
    private static final ConflictAction[] CONFLICTS = ConflictAction.values();

    private static final Forms<Action> ACTIONS = new Forms<>(List.of(
            form(
                    1,
                    PhysicalPlan.Read.class,
                    (read, out) -> out.node(read.root()),
                    in -> PhysicalPlan.Read.of(in.node())),
            form(
                    2,
                    PhysicalPlan.Insert.class,
                    (insert, out) -> target(insert, out)
                            .node(insert.source())
                            .constant(insert.onConflict())
                            .list(insert.conflictTarget(), (ordinal, to) -> to.number(ordinal))
                            .list(insert.given(), (ordinal, to) -> to.number(ordinal))
                            .scalars(insert.returning()),
                    in -> new PhysicalPlan.Insert(
                            in.stored(),
                            partial(in),
                            in.node(),
                            in.constant(CONFLICTS),
                            in.list(PlanReader::number),
                            in.list(PlanReader::number),
                            in.scalars())),
            form(
                    3,
                    PhysicalPlan.Update.class,
                    (update, out) -> target(update, out)
                            .node(update.source())
                            .list(
                                    update.sets(),
                                    (set, to) -> to.number(set.ordinal()).scalar(set.value()))
                            .scalars(update.returning()),
                    in -> new PhysicalPlan.Update(
                            in.stored(),
                            partial(in),
                            in.node(),
                            in.list(from -> new PhysicalPlan.Set(from.number(), from.scalar())),
                            in.scalars())),
            form(
                    4,
                    PhysicalPlan.Delete.class,
                    (delete, out) ->
                            target(delete, out).node(delete.source()).scalars(delete.returning()),
                    in -> new PhysicalPlan.Delete(
                            in.stored(), partial(in), in.node(), in.scalars()))));

    private StatementCodec() {}

    private static PlanWriter target(PhysicalPlan.Change change, PlanWriter out) {
        return out.table(change.table().descriptor())
                .list(
                        change.partial(),
                        (partial, to) -> to.number(partial.index()).scalar(partial.predicate()));
    }

    private static List<PhysicalPlan.Partial> partial(PlanReader in) {
        return in.list(from -> new PhysicalPlan.Partial(from.number(), from.scalar()));
    }

    static void write(PhysicalPlan plan, PlanWriter out) {
        ACTIONS.write(plan.action(), out);
        out.list(plan.outputs(), (output, to) -> to.text(output.name()).type(output.type()))
                .list(plan.parameterTypes(), (type, to) -> to.type(type))
                .list(plan.tables(), (table, to) -> to.table(table))
                .number(plan.nodeCount());
    }

    static PhysicalPlan read(PlanReader in) {
        return new PhysicalPlan(
                ACTIONS.read(in),
                in.list(from -> new Output(from.text(), from.type())),
                in.list(PlanReader::type),
                in.list(PlanReader::table),
                in.number());
    }
}
