package io.biplane.sql.plan;

import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Which part of a primary key's order a scan has to read: alternatives for the first key columns,
 * then bounds on the next one. All values are computed at execution, in a lookup join from a row of
 * its left side.
 *
 * @param equalities for each column of the prefix the values it may have
 * @param others constraints of which any may hold instead; they have none themselves
 */
public record KeyConstraint(
        List<Alternatives> equalities,
        Optional<Bound> low,
        Optional<Bound> high,
        List<KeyConstraint> others) {
    /** No constraint: the whole table. */
    public static final KeyConstraint ALL =
            new KeyConstraint(List.of(), Optional.empty(), Optional.empty());

    KeyConstraint(List<Alternatives> equalities, Optional<Bound> low, Optional<Bound> high) {
        this(equalities, low, high, List.of());
    }

    /** What one of {@code constraints} allows. */
    static KeyConstraint anyOf(List<KeyConstraint> constraints) {
        List<KeyConstraint> arms =
                constraints.stream().flatMap(one -> one.arms().stream()).toList();
        KeyConstraint first = arms.get(0);
        return new KeyConstraint(
                first.equalities, first.low, first.high, arms.subList(1, arms.size()));
    }

    /** This arm, with the values of a key column before its own. */
    KeyConstraint after(Alternatives first) {
        List<Alternatives> all = new ArrayList<>(equalities);
        all.addFirst(first);
        return new KeyConstraint(all, low, high);
    }

    /** The same with each value replaced. */
    KeyConstraint map(UnaryOperator<Scalar> change) {
        UnaryOperator<Bound> end = old -> new Bound(change.apply(old.scalar()), old.isInclusive());
        return new KeyConstraint(
                equalities.stream()
                        .map(old -> new Alternatives(
                                old.scalars().stream().map(change).toList(), old.hasNull()))
                        .toList(),
                low.map(end),
                high.map(end),
                others.stream().map(other -> other.map(change)).toList());
    }

    /** Whether all its keys have one value in the first key column. */
    public boolean fixesFirst() {
        return others.isEmpty()
                && !equalities.isEmpty()
                && equalities.getFirst().isSingle();
    }

    /** This constraint without the others, then those. */
    public List<KeyConstraint> arms() {
        List<KeyConstraint> arms = new ArrayList<>(others.size() + 1);
        arms.add(others.isEmpty() ? this : new KeyConstraint(equalities, low, high));
        arms.addAll(others);
        return arms;
    }

    /**
     * How much it narrows: an equality more than a range, a range with two ends more than one with
     * one. The worst arm counts.
     */
    int weight() {
        int weight = 4 * equalities.size() + (low.isPresent() ? 1 : 0) + (high.isPresent() ? 1 : 0);
        for (KeyConstraint other : others) {
            weight = Math.min(weight, other.weight());
        }
        return weight;
    }

    /** Spans it leads to at most. */
    long spanCount() {
        long count = 1;
        for (Alternatives alternatives : equalities) {
            count *= alternatives.count();
        }
        for (KeyConstraint other : others) {
            count += other.spanCount();
        }
        return count;
    }

    /**
     * The values one column may have.
     *
     * @param hasNull whether it may be NULL, too; a NULL among the values allows nothing
     */
    public record Alternatives(List<Scalar> scalars, boolean hasNull) {
        static Alternatives of(List<Scalar> scalars) {
            return new Alternatives(scalars, false);
        }

        /** {@code IS NULL}. */
        static Alternatives ofNull() {
            return new Alternatives(List.of(), true);
        }

        Alternatives or(Alternatives other) {
            List<Scalar> both = new ArrayList<>(scalars);
            both.addAll(other.scalars);
            return new Alternatives(both, hasNull || other.hasNull);
        }

        int count() {
            return scalars.size() + (hasNull ? 1 : 0);
        }

        boolean isSingle() {
            return count() == 1;
        }
    }

    /** One end of a range. */
    public record Bound(Scalar scalar, boolean isInclusive) {}

    public boolean isAll() {
        return equalities.isEmpty() && low.isEmpty() && high.isEmpty();
    }

    /** Whether whole keys are given, so that rows can be got instead of scanned. */
    public boolean isPoints(int keyLength) {
        // With a NULL, entries of a unique index have longer keys.
        return equalities.size() == keyLength
                && equalities.stream().noneMatch(Alternatives::hasNull)
                && others.stream().allMatch(other -> other.isPoints(keyLength));
    }

    /** Whether at most one row can match. */
    public boolean isOnePoint(int keyLength) {
        return others.isEmpty()
                && isPoints(keyLength)
                && equalities.stream().allMatch(Alternatives::isSingle);
    }

    /** For EXPLAIN: {@code /1/$1 - /1/$2}. */
    String text() {
        if (isAll()) {
            return "FULL SCAN";
        }
        List<String> prefixes = List.of("");
        for (Alternatives alternatives : equalities) {
            List<String> longer = new ArrayList<>();
            for (String prefix : prefixes) {
                if (alternatives.hasNull()) {
                    longer.add(prefix + "/NULL");
                }
                for (Scalar scalar : alternatives.scalars()) {
                    longer.add(prefix + "/" + Scalars.text(scalar));
                }
            }
            prefixes = longer;
        }
        List<String> spans = new ArrayList<>();
        for (String prefix : prefixes) {
            spans.add("[" + start(prefix) + " - " + end(prefix) + "]");
        }
        others.forEach(other -> spans.add(other.text()));
        return String.join(" ", spans);
    }

    private String start(String prefix) {
        return low.map(bound -> prefix + "/" + Scalars.text(bound.scalar())
                        + (bound.isInclusive() ? "" : " exclusive"))
                .orElse(prefix);
    }

    private String end(String prefix) {
        return high.map(bound -> prefix + "/" + Scalars.text(bound.scalar())
                        + (bound.isInclusive() ? "" : " exclusive"))
                .orElse(prefix);
    }
}
