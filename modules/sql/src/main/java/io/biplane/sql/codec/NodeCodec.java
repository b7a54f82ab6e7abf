package io.biplane.sql.codec;

import static io.biplane.sql.codec.Forms.form;

import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.plan.KeyConstraint;
import io.biplane.sql.plan.PlanNode;
import io.biplane.sql.relation.Rel;

import java.util.List;

/** Nodes of physical plans as bytes. */
final class NodeCodec {
    private static final Rel.JoinKind[] JOINS = Rel.JoinKind.values();

    private static final List<Forms.Form<? extends PlanNode>> SIMPLE = List.of(
            form(
                    1,
                    PlanNode.Values.class,
                    (values, out) -> out.list(values.rows(), (row, to) -> to.scalars(row)),
                    in -> new PlanNode.Values(in.list(PlanReader::scalars))),
            form(
                    2,
                    PlanNode.Scan.class,
                    (scan, out) -> {
                        write(scan.constraint(), out.index(scan.index()));
                        out.maybeScalar(scan.filter())
                                .flag(scan.isReverse())
                                .maybe(scan.limit(), NodeCodec::write);
                        if (!scan.index().partitions().isEmpty()) {
                            out.flag(scan.isMerged());
                        }
                    },
                    in -> {
                        StoredIndex index = in.index();
                        return new PlanNode.Scan(
                                index,
                                constraint(in),
                                in.maybeScalar(),
                                in.flag(),
                                in.maybe(NodeCodec::limit),
                                !index.partitions().isEmpty() && in.flag());
                    }),
            form(
                    3,
                    PlanNode.IndexJoin.class,
                    (join, out) -> out.node(join.input())
                            .table(join.table().descriptor())
                            .maybeScalar(join.filter()),
                    in -> new PlanNode.IndexJoin(in.node(), in.stored(), in.maybeScalar())),
            form(
                    4,
                    PlanNode.Filter.class,
                    (filter, out) -> out.node(filter.input()).scalar(filter.condition()),
                    in -> new PlanNode.Filter(in.node(), in.scalar())),
            form(
                    5,
                    PlanNode.Project.class,
                    (project, out) -> out.node(project.input()).scalars(project.columns()),
                    in -> new PlanNode.Project(in.node(), in.scalars())),
            form(
                    6,
                    PlanNode.Group.class,
                    (group, out) -> out.node(group.input())
                            .scalars(group.keys())
                            .list(group.aggregates(), ScalarCodec::write),
                    in -> new PlanNode.Group(
                            in.node(), in.scalars(), in.list(ScalarCodec::aggregate))),
            form(
                    7,
                    PlanNode.Distinct.class,
                    (distinct, out) -> out.node(distinct.input()),
                    in -> new PlanNode.Distinct(in.node())),
            form(
                    8,
                    PlanNode.Sort.class,
                    (sort, out) -> out.node(sort.input())
                            .list(sort.keys(), RelCodec::write)
                            .list(sort.kinds(), (kind, to) -> to.kind(kind)),
                    in -> new PlanNode.Sort(
                            in.node(), in.list(RelCodec::sortKey), in.list(PlanReader::kind))),
            form(
                    9,
                    PlanNode.Take.class,
                    (take, out) -> write(take.limit(), out.node(take.input())),
                    in -> new PlanNode.Take(in.node(), limit(in))));

    private static final List<Forms.Form<? extends PlanNode>> NESTED = List.of(
            form(
                    10,
                    PlanNode.Single.class,
                    (single, out) -> out.node(single.input()),
                    in -> new PlanNode.Single(in.node())),
            form(
                    33,
                    PlanNode.WriteTimes.class,
                    (times, out) -> out.node(times.input()).table(times.table().descriptor()),
                    in -> new PlanNode.WriteTimes(in.node(), in.stored())),
            form(
                    11,
                    PlanNode.Append.class,
                    (append, out) -> out.node(append.left()).node(append.right()),
                    in -> new PlanNode.Append(in.node(), in.node())),
            form(
                    12,
                    PlanNode.Match.class,
                    (match, out) -> {
                        RelCodec.write(match.kind(), out);
                        out.node(match.left()).node(match.right());
                    },
                    in -> new PlanNode.Match(RelCodec.combination(in), in.node(), in.node())),
            form(
                    13,
                    PlanNode.With.class,
                    (with, out) -> out.number(with.id()).node(with.definition()).node(with.body()),
                    in -> new PlanNode.With(in.number(), in.node(), in.node())),
            form(
                    14,
                    PlanNode.WithScan.class,
                    (scan, out) -> out.number(scan.id()),
                    in -> new PlanNode.WithScan(in.number())),
            form(15, PlanNode.Apply.class, NodeCodec::write, NodeCodec::apply),
            form(
                    16,
                    PlanNode.ProjectSet.class,
                    (set, out) -> {
                        ScalarCodec.write(set.function(), out.node(set.input()));
                        out.scalars(set.arguments()).flag(set.hasOrdinality());
                    },
                    in -> new PlanNode.ProjectSet(
                            in.node(), ScalarCodec.setFunction(in), in.scalars(), in.flag())),
            form(
                    17,
                    PlanNode.Window.class,
                    (window, out) ->
                            out.node(window.input()).list(window.calls(), ScalarCodec::write),
                    in -> new PlanNode.Window(in.node(), in.list(ScalarCodec::windowCall))),
            form(
                    30,
                    PlanNode.Recursion.class,
                    (recursion, out) -> out.number(recursion.id())
                            .node(recursion.initial())
                            .node(recursion.step())
                            .flag(recursion.isAll()),
                    in -> new PlanNode.Recursion(in.number(), in.node(), in.node(), in.flag())),
            form(
                    31,
                    PlanNode.WorkScan.class,
                    (scan, out) -> out.number(scan.id()),
                    in -> new PlanNode.WorkScan(in.number())),
            form(
                    32,
                    PlanNode.Once.class,
                    (once, out) -> out.node(once.input()),
                    in -> new PlanNode.Once(in.node())),
            form(18, PlanNode.Join.class, NodeCodec::write, NodeCodec::join),
            form(
                    19,
                    PlanNode.LookupJoin.class,
                    (lookup, out) -> out.node(lookup.join()),
                    in -> new PlanNode.LookupJoin(in.node(PlanNode.Join.class))),
            form(
                    20,
                    PlanNode.SystemScan.class,
                    (scan, out) -> out.table(scan.table()).maybeScalar(scan.filter()),
                    in -> new PlanNode.SystemScan(in.table(), in.maybeScalar())),
            form(
                    21,
                    PlanNode.Lock.class,
                    (lock, out) -> out.node(lock.input())
                            .list(
                                    lock.tables(),
                                    (of, to) -> RelCodec.write(
                                            new Rel.Locked(
                                                    of.table().descriptor(), of.key(), of.lock()),
                                            to))
                            .maybe(lock.limit(), NodeCodec::write),
                    in -> new PlanNode.Lock(
                            in.node(),
                            in.list(of -> new PlanNode.Locked(
                                    of.stored(),
                                    of.list(PlanReader::number),
                                    RelCodec.rowLock(of))),
                            in.maybe(NodeCodec::limit))));

    static final Forms<PlanNode> ALL = new Forms<>(SIMPLE, NESTED);

    private NodeCodec() {}

    private static void write(PlanNode.Limit limit, PlanWriter out) {
        out.maybeScalar(limit.count()).maybeScalar(limit.offset());
    }

    private static PlanNode.Limit limit(PlanReader in) {
        return new PlanNode.Limit(in.maybeScalar(), in.maybeScalar());
    }

    private static void write(PlanNode.Apply apply, PlanWriter out) {
        write(apply.right(), out.constant(apply.kind()).node(apply.left()));
        out.maybeScalar(apply.when().guard())
                .maybeScalar(apply.when().condition())
                .flag(apply.isStable());
    }

    private static PlanNode.Apply apply(PlanReader in) {
        return new PlanNode.Apply(
                in.constant(JOINS),
                in.node(),
                side(in),
                new PlanNode.When(in.maybeScalar(), in.maybeScalar()),
                in.flag());
    }

    private static void write(PlanNode.Join join, PlanWriter out) {
        write(join.left(), out.constant(join.kind()));
        write(join.right(), out);
        out.maybeScalar(join.condition()).flag(join.isNullAware());
    }

    private static PlanNode.Join join(PlanReader in) {
        return new PlanNode.Join(
                in.constant(JOINS), side(in), side(in), in.maybeScalar(), in.flag());
    }

    private static void write(PlanNode.Side side, PlanWriter out) {
        out.node(side.input()).number(side.width()).scalars(side.keys());
    }

    private static PlanNode.Side side(PlanReader in) {
        return new PlanNode.Side(in.node(), in.number(), in.scalars());
    }

    private static void write(KeyConstraint constraint, PlanWriter out) {
        writeArm(constraint, out);
        out.list(constraint.others(), NodeCodec::writeArm);
    }

    /** The constraint without its others, which have none themselves. */
    private static void writeArm(KeyConstraint constraint, PlanWriter out) {
        out.list(
                        constraint.equalities(),
                        (column, to) -> to.scalars(column.scalars()).flag(column.hasNull()))
                .maybe(constraint.low(), NodeCodec::write)
                .maybe(constraint.high(), NodeCodec::write);
    }

    private static KeyConstraint constraint(PlanReader in) {
        KeyConstraint first = arm(in);
        return new KeyConstraint(
                first.equalities(), first.low(), first.high(), in.list(NodeCodec::arm));
    }

    private static KeyConstraint arm(PlanReader in) {
        return new KeyConstraint(
                in.list(from -> new KeyConstraint.Alternatives(from.scalars(), from.flag())),
                in.maybe(NodeCodec::bound),
                in.maybe(NodeCodec::bound),
                List.of());
    }

    private static void write(KeyConstraint.Bound bound, PlanWriter out) {
        out.scalar(bound.scalar()).flag(bound.isInclusive());
    }

    private static KeyConstraint.Bound bound(PlanReader in) {
        return new KeyConstraint.Bound(in.scalar(), in.flag());
    }
}
