package io.biplane.sql.codec;

import static io.biplane.sql.codec.Forms.form;

import io.biplane.sql.ast.Query.Combination;
import io.biplane.sql.ast.Query.SetOperator;
import io.biplane.sql.exec.RowLock;
import io.biplane.sql.relation.Rel;

import java.util.List;
import java.util.Optional;

/** Relational trees, the logical plans, as bytes. */
final class RelCodec {
    private static final Rel.JoinKind[] JOINS = Rel.JoinKind.values();
    private static final SetOperator[] SET_OPERATORS = SetOperator.values();

    private static final List<Forms.Form<? extends Rel>> SIMPLE = List.of(
            form(
                    1,
                    Rel.Table.class,
                    (table, out) -> out.table(table.table()).text(table.index().orElse("")),
                    in -> new Rel.Table(
                            in.table(), Optional.of(in.text()).filter(name -> !name.isEmpty()))),
            form(
                    2,
                    Rel.Values.class,
                    (values, out) -> out.list(values.rows(), (row, to) -> to.scalars(row)),
                    in -> new Rel.Values(in.list(PlanReader::scalars))),
            form(
                    3,
                    Rel.Filter.class,
                    (filter, out) -> out.rel(filter.input()).scalar(filter.predicate()),
                    in -> new Rel.Filter(in.rel(), in.scalar())),
            form(
                    4,
                    Rel.Project.class,
                    (project, out) -> out.rel(project.input()).scalars(project.columns()),
                    in -> new Rel.Project(in.rel(), in.scalars())),
            form(
                    5,
                    Rel.Group.class,
                    (group, out) -> out.rel(group.input())
                            .scalars(group.keys())
                            .list(group.aggregates(), ScalarCodec::write),
                    in -> new Rel.Group(in.rel(), in.scalars(), in.list(ScalarCodec::aggregate))),
            form(
                    6,
                    Rel.Distinct.class,
                    (distinct, out) -> out.rel(distinct.input()),
                    in -> new Rel.Distinct(in.rel())),
            form(
                    7,
                    Rel.Sort.class,
                    (sort, out) -> out.rel(sort.input()).list(sort.keys(), RelCodec::write),
                    in -> new Rel.Sort(in.rel(), in.list(RelCodec::sortKey))),
            form(
                    8,
                    Rel.Limit.class,
                    (limit, out) -> out.rel(limit.input())
                            .maybeScalar(limit.limit())
                            .maybeScalar(limit.offset()),
                    in -> new Rel.Limit(in.rel(), in.maybeScalar(), in.maybeScalar())),
            form(
                    9,
                    Rel.Single.class,
                    (single, out) -> out.rel(single.input()),
                    in -> new Rel.Single(in.rel())),
            form(
                    32,
                    Rel.WriteTimes.class,
                    (times, out) -> out.rel(times.input()).table(times.table()),
                    in -> new Rel.WriteTimes(in.rel(), in.table())),
            form(
                    17,
                    Rel.Lock.class,
                    (lock, out) -> out.rel(lock.input()).list(lock.tables(), RelCodec::write),
                    in -> new Rel.Lock(
                            in.rel(),
                            in.list(of -> new Rel.Locked(
                                    of.table(), of.list(PlanReader::number), rowLock(of))))));

    private static final List<Forms.Form<? extends Rel>> NESTED = List.of(
            form(
                    10,
                    Rel.Join.class,
                    (join, out) -> out.constant(join.kind())
                            .rel(join.left())
                            .rel(join.right())
                            .number(join.leftWidth())
                            .maybeScalar(join.on()),
                    in -> new Rel.Join(
                            in.constant(JOINS), in.rel(), in.rel(), in.number(), in.maybeScalar())),
            form(
                    11,
                    Rel.Apply.class,
                    (apply, out) -> out.constant(apply.kind())
                            .rel(apply.left())
                            .rel(apply.right())
                            .number(apply.passing().leftWidth())
                            .scalars(apply.passing().arguments())
                            .maybeScalar(apply.on()),
                    in -> new Rel.Apply(
                            in.constant(JOINS),
                            in.rel(),
                            in.rel(),
                            new Rel.Passing(in.number(), in.scalars()),
                            in.maybeScalar())),
            form(
                    12,
                    Rel.SetOperation.class,
                    (operation, out) -> {
                        write(operation.kind(), out);
                        out.rel(operation.left()).rel(operation.right());
                    },
                    in -> new Rel.SetOperation(combination(in), in.rel(), in.rel())),
            form(
                    13,
                    Rel.With.class,
                    (with, out) -> out.number(with.id()).rel(with.definition()).rel(with.body()),
                    in -> new Rel.With(in.number(), in.rel(), in.rel())),
            form(
                    14,
                    Rel.WithScan.class,
                    (scan, out) ->
                            out.number(scan.id()).list(scan.types(), (type, to) -> to.type(type)),
                    in -> new Rel.WithScan(in.number(), in.list(PlanReader::type))),
            form(
                    15,
                    Rel.ProjectSet.class,
                    (set, out) -> {
                        ScalarCodec.write(set.call().function(), out.rel(set.input()));
                        out.scalars(set.call().arguments()).flag(set.hasOrdinality());
                    },
                    in -> new Rel.ProjectSet(
                            in.rel(),
                            new Rel.SetCall(ScalarCodec.setFunction(in), in.scalars()),
                            in.flag())),
            form(
                    30,
                    Rel.Recursion.class,
                    (recursion, out) -> out.number(recursion.id())
                            .rel(recursion.initial())
                            .rel(recursion.step())
                            .flag(recursion.isAll()),
                    in -> new Rel.Recursion(in.number(), in.rel(), in.rel(), in.flag())),
            form(
                    31,
                    Rel.Once.class,
                    (once, out) -> out.rel(once.input()),
                    in -> new Rel.Once(in.rel())),
            form(
                    16,
                    Rel.Window.class,
                    (window, out) ->
                            out.rel(window.input()).list(window.calls(), ScalarCodec::write),
                    in -> new Rel.Window(in.rel(), in.list(ScalarCodec::windowCall))));

    static final Forms<Rel> ALL = new Forms<>(SIMPLE, NESTED);

    private RelCodec() {}

    static void write(Rel.Locked locked, PlanWriter out) {
        out.table(locked.table()).list(locked.key(), (column, to) -> to.number(column));
        out.constant(locked.lock().strength()).constant(locked.lock().policy());
    }

    static RowLock rowLock(PlanReader in) {
        return new RowLock(
                in.constant(RowLock.Strength.values()), in.constant(RowLock.Wait.values()));
    }

    static void write(Rel.SortKey key, PlanWriter out) {
        out.number(key.index()).flag(key.isDescending()).flag(key.isNullsFirst());
    }

    static Rel.SortKey sortKey(PlanReader in) {
        return new Rel.SortKey(in.number(), in.flag(), in.flag());
    }

    static void write(Combination kind, PlanWriter out) {
        out.constant(kind.operator()).flag(kind.isAll());
    }

    static Combination combination(PlanReader in) {
        return new Combination(in.constant(SET_OPERATORS), in.flag());
    }
}
