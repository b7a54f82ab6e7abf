package io.biplane.sql.bind;

import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.scalar.Aggregate;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The aggregates of one query level, each once, in order of appearance. State: the list, and
 * whether aggregates are allowed where binding is at the moment.
 */
final class AggregateCollector {
    private final List<Aggregate> aggregates = new ArrayList<>();
    /** Empty where aggregates are allowed, otherwise the name of the clause that forbids them. */
    private Optional<String> forbiddenIn = Optional.empty();

    private List<Scalar.WindowOrder> order = List.of();
    private final SetCalls sets = new SetCalls();
    private boolean isOfWindow;

    /** A column outside all aggregates, and where it was read. */
    private record Met(Scalar column, int position) {}

    private final List<Met> met = new ArrayList<>();
    /** Where the aggregates so far stand. */
    private final List<Integer> positions = new ArrayList<>();

    /** For statements and clauses without aggregates. */
    static AggregateCollector none(String clause) {
        AggregateCollector collector = new AggregateCollector();
        collector.forbiddenIn = Optional.of(clause);
        return collector;
    }

    /** For the one aggregate before an OVER, whose operand may contain the query's aggregates. */
    static AggregateCollector ofWindow() {
        AggregateCollector collector = new AggregateCollector();
        collector.isOfWindow = true;
        return collector;
    }

    /** The set functions of this level; 0A000 where rows are still being chosen. */
    Scalar rowsOf(Rel.SetCall call, int position) {
        if (forbiddenIn.isPresent()) {
            throw SqlError.of(
                            SqlState.FEATURE_NOT_SUPPORTED,
                            "set-returning functions are not allowed in " + forbiddenIn.get())
                    .at(position)
                    .toException();
        }
        return sets.add(call);
    }

    SetCalls sets() {
        return sets;
    }

    void forbidIn(String clause) {
        forbiddenIn = Optional.of(clause);
    }

    /** From here on columns have to be grouped. */
    void allow() {
        forbiddenIn = Optional.empty();
        met.clear();
    }

    /** Remembers where {@code column} was read, for the error if it is not grouped. */
    Scalar met(Scalar column, int position) {
        met.add(new Met(column, position));
        return column;
    }

    /** Binds an aggregate; the columns below it need not be grouped. */
    Scalar within(Supplier<Scalar> aggregate) {
        int before = met.size();
        Scalar bound = aggregate.get();
        met.subList(before, met.size()).clear();
        return bound;
    }

    /** Where {@code column} was first read outside an aggregate, 0 if nowhere. */
    int position(Scalar column) {
        return met.stream()
                .filter(some -> some.column().equals(column))
                .mapToInt(Met::position)
                .findFirst()
                .orElse(0);
    }

    /** 42P20 where rows are still being chosen; what is said of aggregates holds for windows. */
    void checkWindow(int position) {
        if (forbiddenIn.isPresent()) {
            throw new SqlException(
                    SqlState.WINDOWING_ERROR,
                    "window functions are not allowed in " + forbiddenIn.get(),
                    position);
        }
    }

    /** All aggregates of a level look at its rows in one order; 0A000 for a second one. */
    void orderBy(List<Scalar.WindowOrder> keys, int position) {
        if (!order.isEmpty() && !order.equals(keys)) {
            throw Unsupported.SEVERAL_ORDERS.at(position).toException();
        }
        keys.forEach(key -> rejectWithin(key.scalar(), position));
        order = List.copyOf(keys);
    }

    /** The order in which aggregates want their rows; empty if none cares. */
    List<Scalar.WindowOrder> order() {
        return order;
    }

    List<Aggregate> aggregates() {
        return aggregates;
    }

    /**
     * An aggregate of outer columns alone belongs to the outer query. Source: PostgreSQL 15 manual
     * §4.2.7.
     */
    private static void rejectOuter(Aggregate aggregate, int position) {
        boolean isOuter = aggregate
                .operand()
                .map(operand -> Scalars.any(operand, s -> s instanceof Scalar.Argument)
                        && !Scalars.any(operand, s -> s instanceof Scalar.Column))
                .orElse(false);
        if (isOuter) {
            throw Unsupported.OUTER_AGGREGATE.at(position).toException();
        }
    }

    /**
     * Set functions make their rows after groups and windows. Source: PostgreSQL 15 manual §38.5.9.
     */
    static void rejectSets(Scalar argument, String kind, int position) {
        if (Scalars.any(argument, node -> node instanceof Scalar.SetResult)) {
            throw new SqlException(
                    SqlState.FEATURE_NOT_SUPPORTED,
                    kind + " function calls cannot contain set-returning function calls",
                    position);
        }
    }

    /** What an aggregate looks at, or sorts by, is of single rows. */
    private void rejectWithin(Scalar operand, int position) {
        if (Scalars.any(operand, s -> s instanceof Scalar.AggregateResult)) {
            throw new SqlException(
                    SqlState.GROUPING_ERROR,
                    "aggregate function calls cannot be nested",
                    positions.get(positions.size() - 1));
        }
        if (Scalars.any(operand, s -> s instanceof Scalar.WindowCall)) {
            throw new SqlException(
                    SqlState.GROUPING_ERROR,
                    "aggregate function calls cannot contain window function calls",
                    position);
        }
        rejectSets(operand, "aggregate", position);
    }

    /** The result of {@code aggregate}, below which no other one may be. */
    Scalar add(Aggregate aggregate, int position) {
        if (forbiddenIn.isPresent()) {
            throw new SqlException(
                    SqlState.GROUPING_ERROR,
                    "aggregate functions are not allowed in " + forbiddenIn.get(),
                    position);
        }
        if (!isOfWindow) {
            aggregate.operand().ifPresent(operand -> rejectWithin(operand, position));
            rejectOuter(aggregate, position);
        }
        positions.add(position);
        int index = aggregates.indexOf(aggregate);
        if (index < 0) {
            index = aggregates.size();
            aggregates.add(aggregate);
        }
        return new Scalar.AggregateResult(index, aggregate.type());
    }
}
