package io.biplane.sql.plan;

import io.biplane.sql.bind.Binder;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.scalar.Operators;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.types.SqlType;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Which partial indexes a query may read: those whose predicate follows from its conditions. What
 * follows is a condition that stands there as it is, and {@code IS NOT NULL} from a comparison.
 */
public final class PartialIndexes {
    private PartialIndexes() {}

    /** The predicates of {@code table}'s indexes, for changes of its rows. */
    public static List<PhysicalPlan.Partial> of(TableDescriptor table) {
        List<PhysicalPlan.Partial> partial = new ArrayList<>();
        for (int i = 0; i < table.indexes().size(); i++) {
            int index = i;
            predicate(table, i)
                    .ifPresent(scalar -> partial.add(new PhysicalPlan.Partial(index, scalar)));
        }
        return partial;
    }

    private static Optional<Scalar> predicate(TableDescriptor table, int index) {
        IndexDescriptor descriptor = table.indexes().get(index);
        // An inverted index is never read, so no row has an entry in it.
        return descriptor.options().isInverted()
                ? Optional.of(new Scalar.Constant(false, SqlType.BOOL))
                : descriptor.predicateSql().map(sql -> Binder.indexPredicate(table, sql));
    }

    /**
     * The conjuncts of a secondary index's predicate, none if it has entries for all rows; empty if
     * it may lack rows that satisfy {@code conditions}.
     */
    static Optional<List<Scalar>> covered(
            TableDescriptor table, int index, List<Scalar> conditions) {
        Optional<Scalar> predicate = predicate(table, index);
        if (predicate.isEmpty()) {
            return Optional.of(List.of());
        }
        List<Scalar> known = conditions.stream().map(PartialIndexes::nameless).toList();
        List<Scalar> conjuncts = Scalars.conjuncts(nameless(predicate.get()));
        return conjuncts.stream()
                        .allMatch(conjunct -> known.contains(conjunct)
                                || known.stream().anyMatch(fact -> isNotNull(conjunct, fact)))
                ? Optional.of(conjuncts)
                : Optional.empty();
    }

    /** Whether the predicate leaves out many rows: most columns are seldom NULL. */
    static boolean isNarrow(List<Scalar> predicate) {
        return predicate.stream().anyMatch(conjunct -> notNull(conjunct).isEmpty());
    }

    /** A query may call columns as it likes. */
    static Scalar nameless(Scalar scalar) {
        return scalar instanceof Scalar.Column column
                ? new Scalar.Column(column.index(), column.type(), "")
                : Scalars.mapChildren(scalar, PartialIndexes::nameless);
    }

    /** Whether {@code conjunct} says that something is not NULL, which {@code fact} compares. */
    private static boolean isNotNull(Scalar conjunct, Scalar fact) {
        Optional<Scalar> tested = notNull(conjunct);
        if (tested.isEmpty()) {
            return false;
        }
        return fact instanceof Scalar.InList in && in.operand().equals(tested.get())
                || fact instanceof Scalar.Call call
                        && ConstraintFinder.isComparison(call)
                        && call.arguments().contains(tested.get());
    }

    /** What {@code conjunct} says is not NULL, if it says just that. */
    private static Optional<Scalar> notNull(Scalar conjunct) {
        return conjunct instanceof Scalar.Call not
                        && not.function().equals(Operators.NOT)
                        && not.arguments().get(0) instanceof Scalar.Call test
                        && test.function().equals(Operators.IS_NULL)
                ? Optional.of(test.arguments().get(0))
                : Optional.empty();
    }
}
