package io.biplane.sql.operator;

import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.plan.KeyConstraint;
import io.biplane.sql.scalar.EvalContext;
import io.biplane.sql.scalar.Evaluator;
import io.biplane.sql.types.KeyWriter;
import io.biplane.sql.types.Null;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Computes the keys and spans a {@link KeyConstraint} stands for, with the parameters of one run.
 */
final class Spans {
    private static final Object[] NO_ROW = new Object[0];

    private Spans() {}

    /**
     * The one key of a constraint with single values for all key columns; null-free values only.
     */
    static Optional<Key> onePoint(
            StoredIndex index, KeyConstraint constraint, EvalContext context) {
        KeyWriter writer = new KeyWriter(index.prefix());
        for (int i = 0; i < constraint.equalities().size(); i++) {
            Object value = context.evaluators(constraint.equalities().get(i).scalars())[0].evaluate(
                    NO_ROW, context);
            if (value == Null.NULL) {
                return Optional.empty();
            }
            index.append(writer, i, value);
        }
        return Optional.of(writer.toKey());
    }

    /** The distinct keys that the equalities allow, in order: whole keys or prefixes. */
    static TreeSet<Key> prefixes(StoredIndex index, KeyConstraint constraint, ExecContext context) {
        TreeSet<Key> all = new TreeSet<>();
        for (Object[] row : rows(context)) {
            for (KeyConstraint arm : constraint.arms()) {
                all.addAll(armPrefixes(index, arm, row, context.eval()));
            }
        }
        return all;
    }

    private static List<Object[]> rows(ExecContext context) {
        return context.reach() instanceof ExecContext.Lookup(List<Object[]> rows)
                ? rows
                : List.<Object[]>of(NO_ROW);
    }

    private static TreeSet<Key> armPrefixes(
            StoredIndex index, KeyConstraint constraint, Object[] row, EvalContext context) {
        TreeSet<Key> prefixes = new TreeSet<>();
        prefixes.add(index.prefix());
        for (int i = 0; i < constraint.equalities().size(); i++) {
            TreeSet<Key> longer = new TreeSet<>();
            List<Object> values = values(constraint.equalities().get(i), row, context);
            for (Key prefix : prefixes) {
                for (Object value : values) {
                    longer.add(append(prefix, index, i, value));
                }
            }
            prefixes = longer;
        }
        return prefixes;
    }

    /** A NULL that was computed equals nothing and is left out. */
    private static List<Object> values(
            KeyConstraint.Alternatives alternatives, Object[] row, EvalContext context) {
        Evaluator[] evaluators = context.evaluators(alternatives.scalars());
        List<Object> values = new ArrayList<>(evaluators.length + 1);
        if (alternatives.hasNull()) {
            values.add(Null.NULL);
        }
        for (Evaluator evaluator : evaluators) {
            Object value = evaluator.evaluate(row, context);
            if (value != Null.NULL) {
                values.add(value);
            }
        }
        return values;
    }

    private static Key append(Key prefix, StoredIndex index, int column, Object value) {
        KeyWriter writer = new KeyWriter(prefix);
        index.append(writer, column, value);
        return writer.toKey();
    }

    /** The spans to scan, disjoint and in order; none if nothing can match. */
    static List<Span> spans(StoredIndex index, KeyConstraint constraint, ExecContext context) {
        List<Object[]> rows = rows(context);
        if (constraint.others().isEmpty() && rows.size() == 1) {
            return armSpans(index, constraint, rows.getFirst(), context.eval());
        }
        List<Span> all = new ArrayList<>();
        for (Object[] row : rows) {
            constraint.arms().forEach(arm -> all.addAll(armSpans(index, arm, row, context.eval())));
        }
        all.sort(Comparator.comparing(Span::start));
        List<Span> apart = new ArrayList<>();
        for (Span span : all) {
            int last = apart.size() - 1;
            if (last >= 0 && span.start().compareTo(apart.get(last).end()) <= 0) {
                Key end = apart.get(last).end();
                Key further = span.end().compareTo(end) > 0 ? span.end() : end;
                apart.set(last, new Span(apart.get(last).start(), further));
            } else {
                apart.add(span);
            }
        }
        return apart;
    }

    private static List<Span> armSpans(
            StoredIndex index, KeyConstraint constraint, Object[] row, EvalContext context) {
        Optional<Edge> low = edge(constraint.low(), row, context);
        Optional<Edge> high = edge(constraint.high(), row, context);
        if (low.stream().anyMatch(Edge::isNull) || high.stream().anyMatch(Edge::isNull)) {
            return List.of();
        }
        List<Span> spans = new ArrayList<>();
        for (Key prefix : armPrefixes(index, constraint, row, context)) {
            if (low.isEmpty() && high.isEmpty()) {
                spans.add(new Span(prefix, prefix.prefixEnd()));
            } else {
                int next = constraint.equalities().size();
                range(prefix, index, next, low, high).ifPresent(spans::add);
            }
        }
        return spans;
    }

    /** One end of a range, with its value. */
    private record Edge(Object value, boolean isInclusive) {
        boolean isNull() {
            return value == Null.NULL;
        }
    }

    private static Optional<Edge> edge(
            Optional<KeyConstraint.Bound> bound, Object[] row, EvalContext context) {
        return bound.map(found -> new Edge(
                context.evaluator(found.scalar()).evaluate(row, context), found.isInclusive()));
    }

    /**
     * Where the next column lies between two values. Downwards the ends change places. NULL, which
     * no comparison allows, is an end where no value is one. Empty if the ends have passed each
     * other.
     */
    private static Optional<Span> range(
            Key prefix, StoredIndex index, int column, Optional<Edge> low, Optional<Edge> high) {
        boolean isDescending = index.isDescending(column);
        Optional<Edge> first = isDescending ? high : low;
        Optional<Edge> last = isDescending ? low : high;
        Edge none = new Edge(Null.NULL, false);
        Key start = first.isEmpty() && isDescending
                ? prefix
                : after(prefix, index, column, first.orElse(none));
        Key end = prefix.prefixEnd();
        if (last.isPresent() || isDescending) {
            Edge edge = last.orElse(none);
            Key bound = append(prefix, index, column, edge.value());
            end = edge.isInclusive() ? bound.prefixEnd() : bound;
        }
        return start.compareTo(end) < 0 ? Optional.of(new Span(start, end)) : Optional.empty();
    }

    private static Key after(Key prefix, StoredIndex index, int column, Edge edge) {
        Key bound = append(prefix, index, column, edge.value());
        return edge.isInclusive() ? bound : bound.prefixEnd();
    }
}
