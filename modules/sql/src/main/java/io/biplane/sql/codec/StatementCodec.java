package io.biplane.sql.codec;

import static io.biplane.sql.codec.Forms.form;

import io.biplane.sql.ast.Statement.ConflictAction;
import io.biplane.sql.bind.BoundConstraints;
import io.biplane.sql.bind.BoundStatement.Output;
import io.biplane.sql.plan.DerivedColumns;
import io.biplane.sql.plan.PhysicalPlan;
import io.biplane.sql.plan.PhysicalPlan.Action;

import java.util.List;
import java.util.Optional;

/** Plans of whole statements as bytes. */
final class StatementCodec {
    private static final ConflictAction[] CONFLICTS = ConflictAction.values();

    private static final PhysicalPlan.Rules NO_RULES =
            new PhysicalPlan.Rules(List.of(), List.of(), List.of());

    private static final List<Forms.Form<? extends Action>> PLAIN = List.of(
            form(
                    1,
                    PhysicalPlan.Read.class,
                    (read, out) -> out.node(read.root()),
                    in -> PhysicalPlan.Read.of(in.node())),
            form(
                    2,
                    PhysicalPlan.Insert.class,
                    (insert, out) -> target(insert.target(), out)
                            .node(insert.source())
                            .constant(insert.onConflict())
                            .list(insert.arbiters(), (index, to) -> to.number(index + 1))
                            .list(insert.given(), (ordinal, to) -> to.number(ordinal))
                            .maybe(
                                    insert.update(),
                                    (update, to) -> to.number(update.id())
                                            .node(update.source())
                                            .list(update.sets(), StatementCodec::set))
                            .scalars(insert.returning())
                            .maybe(rules(insert), StatementCodec::rules),
                    in -> new PhysicalPlan.Insert(
                            target(in),
                            in.node(),
                            in.constant(CONFLICTS),
                            in.list(from -> from.number() - 1),
                            in.list(PlanReader::number),
                            in.maybe(from -> new PhysicalPlan.ConflictUpdate(
                                    from.number(), from.node(), sets(from))),
                            in.scalars(),
                            rules(in))),
            form(
                    3,
                    PhysicalPlan.Update.class,
                    (update, out) -> target(update.target(), out)
                            .node(update.source())
                            .list(update.sets(), StatementCodec::set)
                            .scalars(update.returning())
                            .maybe(rules(update), StatementCodec::rules),
                    in -> new PhysicalPlan.Update(
                            target(in), in.node(), sets(in), in.scalars(), rules(in))),
            form(
                    4,
                    PhysicalPlan.Delete.class,
                    (delete, out) -> target(delete.target(), out)
                            .node(delete.source())
                            .scalars(delete.returning())
                            .maybe(rules(delete), StatementCodec::rules),
                    in -> new PhysicalPlan.Delete(target(in), in.node(), in.scalars(), rules(in))));

    /** What WITH holds; it does not nest. */
    private static final Forms<Action> PARTS = new Forms<>(PLAIN);

    private static final Forms<Action> ACTIONS = new Forms<>(
            PLAIN,
            List.of(form(
                    5,
                    PhysicalPlan.With.class,
                    (with, out) -> PARTS.write(
                            with.body(),
                            out.list(
                                    with.steps(),
                                    (step, to) ->
                                            PARTS.write(step.action(), to.number(step.id())))),
                    in -> new PhysicalPlan.With(
                            in.list(from -> new PhysicalPlan.Step(from.number(), PARTS.read(from))),
                            PARTS.read(in)))));

    private StatementCodec() {}

    private static PlanWriter target(PhysicalPlan.Target target, PlanWriter out) {
        return out.table(target.table().descriptor())
                .list(
                        target.partial(),
                        (partial, to) -> to.number(partial.index()).scalar(partial.predicate()))
                .list(target.derived().computed(), StatementCodec::set)
                .list(target.derived().onUpdate(), StatementCodec::set);
    }

    private static PhysicalPlan.Target target(PlanReader in) {
        return new PhysicalPlan.Target(
                in.stored(), partial(in), new DerivedColumns(sets(in), sets(in)));
    }

    private static void set(PhysicalPlan.Set set, PlanWriter out) {
        out.number(set.ordinal()).scalar(set.value());
    }

    private static List<PhysicalPlan.Set> sets(PlanReader in) {
        return in.list(from -> new PhysicalPlan.Set(from.number(), from.scalar()));
    }

    private static Optional<PhysicalPlan.Rules> rules(PhysicalPlan.Change change) {
        return Optional.of(change.rules()).filter(rules -> !rules.equals(NO_RULES));
    }

    private static void rules(PhysicalPlan.Rules rules, PlanWriter out) {
        out.list(
                        rules.checks(),
                        (check, to) -> to.number(check.tableId())
                                .text(check.name())
                                .scalar(check.condition()))
                .list(
                        rules.foreignKeys(),
                        (key, to) -> to.number(key.childId())
                                .number(key.number())
                                .number(key.parentId())
                                .scalars(key.onDelete())
                                .scalars(key.onUpdate()))
                .list(rules.targets(), StatementCodec::target);
    }

    private static PhysicalPlan.Rules rules(PlanReader in) {
        return in.maybe(rules -> new PhysicalPlan.Rules(
                        rules.list(from -> new BoundConstraints.Check(
                                from.longNumber(), from.text(), from.scalar())),
                        rules.list(from -> new BoundConstraints.ForeignKey(
                                from.longNumber(),
                                from.number(),
                                from.longNumber(),
                                from.scalars(),
                                from.scalars())),
                        rules.list(StatementCodec::target)))
                .orElse(NO_RULES);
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
