package io.biplane.sql.plan;

import io.biplane.sql.ast.Statement.ConflictAction;
import io.biplane.sql.bind.BoundConstraints;
import io.biplane.sql.bind.BoundStatement.Output;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.types.SqlType;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A statement ready to run.
 *
 * @param outputs columns of its result, empty if it returns no rows
 * @param tables it was made from: the plan fits a catalog that holds the same versions
 * @param nodeCount nodes and scalars, the measure of planning work
 */
public record PhysicalPlan(
        Action action,
        List<Output> outputs,
        List<SqlType> parameterTypes,
        List<TableDescriptor> tables,
        int nodeCount) {
    /** What is done. */
    public sealed interface Action {}

    /** What writes. */
    public sealed interface Change extends Action {
        Target target();

        /** What is written to. */
        default StoredTable table() {
            return target().table();
        }

        /** The rows to write, or to write anew. */
        PlanNode source();

        List<Scalar> returning();

        Rules rules();
    }

    /** A table that is written to, its partial indexes, and the columns that writes fill in. */
    public record Target(StoredTable table, List<Partial> partial, DerivedColumns derived) {}

    /** What a change enforces; see {@link BoundConstraints}. */
    public record Rules(
            List<BoundConstraints.Check> checks,
            List<BoundConstraints.ForeignKey> foreignKeys,
            List<Target> targets) {
        /** A table of one of the foreign keys. */
        public Target target(long tableId) {
            return targets.stream()
                    .filter(target -> target.table().descriptor().id() == tableId)
                    .findFirst()
                    .orElseThrow();
        }
    }

    /**
     * A WITH that precedes or contains a change. Its changes run in order, each once; a query runs
     * when it is first read.
     */
    public record With(List<Step> steps, Action body) implements Action {}

    /** The rows that {@code action} returns are the common table {@code id}. */
    public record Step(int id, Action action) {}

    /**
     * {@code point} is present if one row is got by its key and nothing but a projection follows.
     * {@code distribution} says what other instances could do.
     */
    public record Read(PlanNode root, Optional<PointGet> point, Distribution distribution)
            implements Action {
        /** What {@code root} reads, with all that can be said of it. */
        public static Read of(PlanNode root) {
            Optional<PointGet> point = PointGet.of(root);
            return new Read(
                    root, point, point.isPresent() ? Distribution.NONE : Distribution.of(root));
        }
    }

    /** The short way for point reads, without operators. */
    public record PointGet(PlanNode.Scan scan, List<Scalar> columns) {
        private static Optional<PointGet> of(PlanNode root) {
            return root instanceof PlanNode.Project project
                            && project.input() instanceof PlanNode.Scan scan
                            && scan.constraint().isOnePoint(scan.index().keyLength())
                    ? Optional.of(new PointGet(scan, project.columns()))
                    : Optional.empty();
        }
    }

    /**
     * Secondary index number {@code index} of a table, from 0, has entries for rows that satisfy
     * {@code predicate} only.
     */
    public record Partial(int index, Scalar predicate) {}

    /**
     * @param arbiters see {@link io.biplane.sql.bind.BoundStatement.Insert}
     * @param given positions of the columns that values are given for
     */
    public record Insert(
            Target target,
            PlanNode source,
            ConflictAction onConflict,
            List<Integer> arbiters,
            List<Integer> given,
            Optional<ConflictUpdate> update,
            List<Scalar> returning,
            Rules rules)
            implements Change {
        /** Whether all columns are given or computed, so that an UPSERT need not read. */
        public boolean isWhole() {
            int count = given.size();
            for (Set computed : target.derived().computed()) {
                count += given.contains(computed.ordinal()) ? 0 : 1;
            }
            return count == table().descriptor().columns().size();
        }

        /** Positions of the columns that {@code gen_random_uuid()} fills in every row. */
        public List<Integer> randomUuids() {
            List<List<Scalar>> rows = source instanceof PlanNode.Values values
                    ? values.rows()
                    : source instanceof PlanNode.Project project
                            ? List.of(project.columns())
                            : List.of();
            return IntStream.range(0, rows.isEmpty() ? 0 : rows.getFirst().size())
                    .filter(i -> rows.stream()
                            .allMatch(row -> row.get(i) instanceof Scalar.Call call
                                    && call.function().name().equals("gen_random_uuid")))
                    .boxed()
                    .toList();
        }
    }

    /** See {@link io.biplane.sql.bind.BoundStatement.ConflictUpdate}. */
    public record ConflictUpdate(int id, PlanNode source, List<Set> sets) {}

    public record Update(
            Target target, PlanNode source, List<Set> sets, List<Scalar> returning, Rules rules)
            implements Change {}

    /** A new value over a row of the source. */
    public record Set(int ordinal, Scalar value) {}

    public record Delete(Target target, PlanNode source, List<Scalar> returning, Rules rules)
            implements Change {}

    /** Whether it asks something of its session, which other instances cannot answer. */
    public boolean isOfSession() {
        for (TableDescriptor table : tables) {
            if (table.isSystem()) {
                return true;
            }
        }
        return false;
    }

    /** Whether one of its tables is regional by row. */
    public boolean hasPartitions() {
        return tables.stream().anyMatch(table -> table.regionOrdinal().isPresent());
    }

    /** What its locking clauses lock. */
    public List<PlanNode.Locked> locked() {
        return roots(action).flatMap(root -> PlanNodes.locked(root).stream()).toList();
    }

    private static Stream<PlanNode> roots(Action action) {
        return switch (action) {
            case With with ->
                Stream.concat(with.steps().stream().map(Step::action), Stream.of(with.body()))
                        .flatMap(PhysicalPlan::roots);
            case Insert insert
            when insert.update().isPresent() ->
                Stream.of(insert.source(), insert.update().get().source());
            case Change change -> Stream.of(change.source());
            case Read read -> Stream.of(read.root());
        };
    }

    /** Whether running it writes. */
    public boolean isWrite() {
        return !(action instanceof Read);
    }
}
