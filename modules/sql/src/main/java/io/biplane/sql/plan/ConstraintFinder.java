package io.biplane.sql.plan;

import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.plan.KeyConstraint.Alternatives;
import io.biplane.sql.plan.KeyConstraint.Bound;
import io.biplane.sql.scalar.LikePattern;
import io.biplane.sql.scalar.Operators;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.types.SqlType;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Turns conditions on an index's key columns into a {@link KeyConstraint}; the rest stays a filter.
 */
final class ConstraintFinder {
    /** Most spans of one scan. Our choice: each costs a key in a request. */
    private static final int SPANS_MAX = 10_000;
    /** Most arms of an OR that are looked at. Our choice: planning stays in the microseconds. */
    private static final int ARMS_MAX = 100;

    /** The constraint, and the conditions it does not cover. */
    record Found(KeyConstraint constraint, List<Scalar> rest) {
        /** The same, where all entries satisfy {@code known}. */
        Found without(List<Scalar> known) {
            if (known.isEmpty()) {
                return this;
            }
            return new Found(
                    constraint,
                    rest.stream()
                            .filter(condition ->
                                    !known.contains(PartialIndexes.nameless(condition)))
                            .toList());
        }
    }

    /** {@code column operator value}, with the column on the left. */
    private record Comparison(int column, String operator, Scalar value) {}

    private final StoredIndex index;
    private final List<Scalar> rest;

    private ConstraintFinder(StoredIndex index, List<Scalar> conjuncts) {
        this.index = index;
        this.rest = new ArrayList<>(conjuncts);
    }

    static Found find(StoredIndex index, List<Scalar> conjuncts) {
        Found best = simple(index, conjuncts);
        for (Scalar condition : best.rest()) {
            if (condition instanceof Scalar.Or) {
                Found found = anyOf(index, conjuncts, condition).orElse(best);
                best = found.constraint().weight() > best.constraint().weight() ? found : best;
            }
        }
        return best;
    }

    /** Without looking into ORs, but for those that list one column's values. */
    private static Found simple(StoredIndex index, List<Scalar> conjuncts) {
        if (index.partitions().isEmpty()) {
            return inPartition(index, conjuncts);
        }
        ConstraintFinder finder = new ConstraintFinder(index, conjuncts);
        Optional<Alternatives> regions = finder.takeEquality(index.keyOrdinal(0), 1)
                .or(() -> RegionKeys.computed(index, conjuncts))
                .or(() -> RegionKeys.allowed(index, conjuncts));
        Found inner = inPartition(index, finder.rest);
        if (regions.isEmpty() && inner.constraint().isAll()) {
            return inner;
        }
        KeyConstraint constraint = KeyConstraint.anyOf(inner.constraint().arms().stream()
                .map(arm -> arm.after(regions.orElseGet(() -> RegionKeys.all(index))))
                .toList());
        return new Found(constraint, inner.rest());
    }

    /** The same for the key columns after the region. */
    private static Found inPartition(StoredIndex index, List<Scalar> conjuncts) {
        ConstraintFinder finder = new ConstraintFinder(index, conjuncts);
        int first = index.firstInPartition();
        boolean isShardGiven = index.bucketCount() == 0
                || conjuncts.stream()
                        .anyMatch(one -> equality(one, index.keyOrdinal(first)).isPresent());
        KeyConstraint constraint = finder.constraint(isShardGiven ? first : first + 1);
        if (isShardGiven || constraint.isAll()) {
            return new Found(constraint, List.copyOf(finder.rest));
        }
        return ComputedKeys.sharded(index, ComputedKeys.shard(index), constraint, SPANS_MAX)
                .map(sharded -> new Found(sharded, List.copyOf(finder.rest)))
                .orElseGet(() -> new Found(KeyConstraint.ALL, conjuncts));
    }

    /** What each arm of the OR {@code chosen} allows together with the other conjuncts. */
    private static Optional<Found> anyOf(StoredIndex index, List<Scalar> conjuncts, Scalar chosen) {
        List<List<Scalar>> arms = arms(chosen);
        if (arms.isEmpty()) {
            return Optional.empty();
        }
        List<Scalar> others = new ArrayList<>(conjuncts);
        others.removeIf(condition -> condition == chosen);
        boolean isCovered = true;
        Set<Scalar> left = Collections.newSetFromMap(new IdentityHashMap<>());
        List<KeyConstraint> constraints = new ArrayList<>();
        for (List<Scalar> arm : arms) {
            List<Scalar> all = new ArrayList<>(arm);
            all.addAll(others);
            Found found = simple(index, all);
            constraints.add(found.constraint());
            left.addAll(found.rest());
            isCovered &= arm.stream().noneMatch(left::contains);
        }
        KeyConstraint constraint = KeyConstraint.anyOf(constraints);
        if (constraint.spanCount() > SPANS_MAX) {
            return Optional.empty();
        }
        List<Scalar> rest = new ArrayList<>();
        for (Scalar condition : conjuncts) {
            if (condition == chosen ? !isCovered : left.contains(condition)) {
                rest.add(condition);
            }
        }
        return Optional.of(new Found(constraint, rest));
    }

    /** {@code condition} as an OR of ANDs; empty if it would have too many. */
    private static List<List<Scalar>> arms(Scalar condition) {
        List<List<Scalar>> arms = new ArrayList<>();
        if (condition instanceof Scalar.Or or) {
            List<List<Scalar>> left = arms(or.left());
            List<List<Scalar>> right = arms(or.right());
            if (left.isEmpty() || right.isEmpty() || left.size() + right.size() > ARMS_MAX) {
                return List.of();
            }
            arms.addAll(left);
            arms.addAll(right);
        } else if (condition instanceof Scalar.And and) {
            List<List<Scalar>> left = arms(and.left());
            List<List<Scalar>> right = arms(and.right());
            if (left.size() * right.size() > ARMS_MAX) {
                return List.of();
            }
            for (List<Scalar> one : left) {
                for (List<Scalar> other : right) {
                    List<Scalar> both = new ArrayList<>(one);
                    both.addAll(other);
                    arms.add(both);
                }
            }
        } else {
            arms.add(List.of(condition));
        }
        return arms;
    }

    /** @param first the key column that the constraint begins at */
    private KeyConstraint constraint(int first) {
        List<Alternatives> equalities = new ArrayList<>();
        long spanCount = 1;
        int next = first;
        while (next < index.keyLength()) {
            Optional<Alternatives> values = takeEquality(index.keyOrdinal(next), spanCount);
            if (values.isEmpty()) {
                break;
            }
            spanCount *= values.get().count();
            equalities.add(values.get());
            next++;
        }
        if (next == index.keyLength()) {
            return new KeyConstraint(equalities, Optional.empty(), Optional.empty());
        }
        int ordinal = index.keyOrdinal(next);
        Optional<Bound> low = takeBound(ordinal, ">", ">=");
        Optional<Bound> high = takeBound(ordinal, "<", "<=");
        Optional<String> start = low.isPresent() || high.isPresent()
                ? Optional.empty()
                : rest.stream()
                        .flatMap(condition -> likePrefix(condition, ordinal).stream())
                        .findFirst();
        return start.map(prefix -> new KeyConstraint(
                        equalities,
                        Optional.of(bound(prefix, true)),
                        LikePattern.after(prefix).map(end -> bound(end, false))))
                .orElse(new KeyConstraint(equalities, low, high));
    }

    private static Bound bound(String text, boolean isInclusive) {
        return new Bound(new Scalar.Constant(text, SqlType.STRING), isInclusive);
    }

    /** What column {@code ordinal} begins with by a LIKE; which stays, for the rest of it. */
    private static Optional<String> likePrefix(Scalar condition, int ordinal) {
        return condition instanceof Scalar.Call call
                        && call.function().equals(LikePattern.function(false))
                        && call.arguments().get(0) instanceof Scalar.Column column
                        && column.index() == ordinal
                        && call.arguments().get(1) instanceof Scalar.Constant pattern
                        && pattern.value() instanceof String text
                ? Optional.of(LikePattern.prefix(text)).filter(prefix -> !prefix.isEmpty())
                : Optional.empty();
    }

    private Optional<Alternatives> takeEquality(int ordinal, long spanCount) {
        for (int i = 0; i < rest.size(); i++) {
            Optional<Alternatives> values = equality(rest.get(i), ordinal);
            if (values.isPresent() && values.get().count() * spanCount <= SPANS_MAX) {
                rest.remove(i);
                return values;
            }
        }
        return Optional.empty();
    }

    /**
     * The values that {@code condition} allows for column {@code ordinal}, if it says just that.
     */
    static Optional<Alternatives> equality(Scalar condition, int ordinal) {
        if (condition instanceof Scalar.InList in
                && in.operand() instanceof Scalar.Column column
                && column.index() == ordinal
                && in.items().stream().allMatch(Scalars::isRowIndependent)) {
            return Optional.of(Alternatives.of(in.items()));
        }
        if (condition instanceof Scalar.Or or) {
            Optional<Alternatives> left = equality(or.left(), ordinal);
            return left.flatMap(values -> equality(or.right(), ordinal).map(values::or));
        }
        if (condition instanceof Scalar.Call call
                && call.function().equals(Operators.IS_NULL)
                && call.arguments().get(0) instanceof Scalar.Column column
                && column.index() == ordinal) {
            return Optional.of(Alternatives.ofNull());
        }
        return comparison(condition)
                .filter(c -> c.column() == ordinal && c.operator().equals("="))
                .map(c -> Alternatives.of(List.of(c.value())));
    }

    private Optional<Bound> takeBound(int ordinal, String exclusive, String inclusive) {
        for (int i = 0; i < rest.size(); i++) {
            Optional<Comparison> comparison = comparison(rest.get(i));
            if (comparison.isEmpty() || comparison.get().column() != ordinal) {
                continue;
            }
            String operator = comparison.get().operator();
            if (operator.equals(exclusive) || operator.equals(inclusive)) {
                rest.remove(i);
                return Optional.of(new Bound(comparison.get().value(), operator.equals(inclusive)));
            }
        }
        return Optional.empty();
    }

    static boolean isComparison(Scalar.Call call) {
        return !flipped(call.function().name()).isEmpty();
    }

    private static Optional<Comparison> comparison(Scalar condition) {
        if (!(condition instanceof Scalar.Call call) || call.arguments().size() != 2) {
            return Optional.empty();
        }
        String flipped = flipped(call.function().name());
        if (flipped.isEmpty()) {
            return Optional.empty();
        }
        Scalar left = call.arguments().get(0);
        Scalar right = call.arguments().get(1);
        if (left instanceof Scalar.Column column && Scalars.isRowIndependent(right)) {
            return Optional.of(new Comparison(column.index(), call.function().name(), right));
        }
        if (right instanceof Scalar.Column column && Scalars.isRowIndependent(left)) {
            return Optional.of(new Comparison(column.index(), flipped, left));
        }
        return Optional.empty();
    }

    /** The operator with its sides exchanged; empty if {@code operator} compares nothing. */
    private static String flipped(String operator) {
        return switch (operator) {
            case "=" -> "=";
            case "<" -> ">";
            case "<=" -> ">=";
            case ">" -> "<";
            case ">=" -> "<=";
            default -> "";
        };
    }
}
