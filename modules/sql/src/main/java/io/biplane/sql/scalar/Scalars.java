package io.biplane.sql.scalar;

import io.biplane.sql.scalar.Function.Volatile;
import io.biplane.sql.types.Datums;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;

/** Walks over {@link Scalar} trees. */
public final class Scalars {
    private static final int CHAIN_MAX = 16;

    private Scalars() {}

    public static List<Scalar> children(Scalar scalar) {
        return switch (scalar) {
            case Scalar.Constant _,
                    Scalar.Column _,
                    Scalar.Parameter _,
                    Scalar.Argument _,
                    Scalar.Now _,
                    Scalar.RowId _,
                    Scalar.SetResult _,
                    Scalar.AggregateResult _ -> List.of();
            case Scalar.Call call -> call.arguments();
            case Scalar.Cast cast -> List.of(cast.operand());
            case Scalar.And(Scalar left, Scalar right) -> List.of(left, right);
            case Scalar.Or(Scalar left, Scalar right) -> List.of(left, right);
            case Scalar.Coalesce(List<Scalar> items) -> items;
            case Scalar.Subquery subquery -> subquery.arguments();
            case Scalar.WindowCall call -> {
                List<Scalar> children = new ArrayList<>(call.arguments());
                children.addAll(call.partition());
                call.order().forEach(key -> children.add(key.scalar()));
                children.addAll(call.frame().offsets());
                yield children;
            }
            case Scalar.Choice choice -> {
                List<Scalar> children = new ArrayList<>();
                for (int i = 0; i < choice.conditions().size(); i++) {
                    children.add(choice.conditions().get(i));
                    children.add(choice.results().get(i));
                }
                children.add(choice.otherwise());
                yield children;
            }
            case Scalar.InList(Scalar operand, List<Scalar> items) -> {
                List<Scalar> children = new ArrayList<>(items);
                children.addFirst(operand);
                yield children;
            }
        };
    }

    /** {@code scalar} with its children passed through {@code change}. */
    public static Scalar mapChildren(Scalar scalar, Function<Scalar, Scalar> change) {
        return switch (scalar) {
            case Scalar.Call call ->
                new Scalar.Call(call.function(), map(call.arguments(), change));
            case Scalar.Cast cast ->
                new Scalar.Cast(change.apply(cast.operand()), cast.type(), cast.isAssignment());
            case Scalar.And and ->
                new Scalar.And(change.apply(and.left()), change.apply(and.right()));
            case Scalar.Or or -> new Scalar.Or(change.apply(or.left()), change.apply(or.right()));
            case Scalar.Coalesce all -> new Scalar.Coalesce(map(all.items(), change));
            case Scalar.Choice choice ->
                new Scalar.Choice(
                        map(choice.conditions(), change),
                        map(choice.results(), change),
                        change.apply(choice.otherwise()));
            case Scalar.InList in ->
                new Scalar.InList(change.apply(in.operand()), map(in.items(), change));
            case Scalar.WindowCall call -> call.map(change::apply);
            case Scalar.Subquery subquery ->
                new Scalar.Subquery(
                        subquery.form(),
                        subquery.relation(),
                        map(subquery.arguments(), change),
                        subquery.type());
            case Scalar.Constant _,
                    Scalar.Column _,
                    Scalar.Parameter _,
                    Scalar.Argument _,
                    Scalar.Now _,
                    Scalar.RowId _,
                    Scalar.SetResult _,
                    Scalar.AggregateResult _ -> scalar;
        };
    }

    private static List<Scalar> map(List<Scalar> scalars, Function<Scalar, Scalar> change) {
        List<Scalar> mapped = new ArrayList<>(scalars.size());
        for (Scalar scalar : scalars) {
            mapped.add(change.apply(scalar));
        }
        return mapped;
    }

    /** Whether any node satisfies {@code predicate}. */
    public static boolean any(Scalar scalar, Predicate<Scalar> predicate) {
        if (predicate.test(scalar)) {
            return true;
        }
        for (Scalar child : children(scalar)) {
            if (any(child, predicate)) {
                return true;
            }
        }
        return false;
    }

    /** Number of nodes. */
    public static int size(Scalar scalar) {
        int size = 1;
        for (Scalar child : children(scalar)) {
            size += size(child);
        }
        return size;
    }

    /** Whether this node, apart from its children, gives another value each time. */
    public static boolean isVolatile(Scalar node) {
        return switch (node) {
            case Scalar.RowId _ -> true;
            case Scalar.Call call -> call.function().body() instanceof Volatile;
            case Scalar.Constant _,
                    Scalar.Column _,
                    Scalar.Parameter _,
                    Scalar.Argument _,
                    Scalar.Now _,
                    Scalar.Cast _,
                    Scalar.And _,
                    Scalar.Or _,
                    Scalar.Choice _,
                    Scalar.Coalesce _,
                    Scalar.InList _,
                    Scalar.Subquery _,
                    Scalar.WindowCall _,
                    Scalar.SetResult _,
                    Scalar.AggregateResult _ -> false;
        };
    }

    /** Whether the value is the same for all rows of a statement. */
    public static boolean isRowIndependent(Scalar scalar) {
        return !any(
                scalar,
                node -> node instanceof Scalar.Column
                        || isVolatile(node)
                        || node instanceof Scalar.AggregateResult);
    }

    /** The operands of a chain of ANDs, from the left. */
    public static List<Scalar> conjuncts(Scalar scalar) {
        List<Scalar> conjuncts = new ArrayList<>();
        addConjuncts(scalar, conjuncts);
        return conjuncts;
    }

    private static void addConjuncts(Scalar scalar, List<Scalar> conjuncts) {
        if (scalar instanceof Scalar.And and) {
            addConjuncts(and.left(), conjuncts);
            addConjuncts(and.right(), conjuncts);
        } else {
            conjuncts.add(scalar);
        }
    }

    /** The AND of {@code conjuncts}, of which there is at least one. */
    public static Scalar conjunction(List<Scalar> conjuncts) {
        Scalar all = conjuncts.get(0);
        for (Scalar conjunct : conjuncts.subList(1, conjuncts.size())) {
            all = new Scalar.And(all, conjunct);
        }
        return all;
    }

    /**
     * At least one part, joined in their order by what is associative. A few make a chain; many a
     * tree, since all that walks it takes a frame of the stack for each level.
     */
    public static <T> T joined(List<T> parts, BinaryOperator<T> join) {
        if (parts.size() <= CHAIN_MAX) {
            return parts.stream().reduce(join).orElseThrow();
        }
        int half = parts.size() / 2;
        return join.apply(
                joined(parts.subList(0, half), join),
                joined(parts.subList(half, parts.size()), join));
    }

    /** Moves column numbers by {@code offset}. */
    public static Scalar shift(Scalar scalar, int offset) {
        if (scalar instanceof Scalar.Column column) {
            return new Scalar.Column(column.index() + offset, column.type(), column.name());
        }
        return mapChildren(scalar, child -> shift(child, offset));
    }

    /**
     * {@code scalar} with each column replaced by the scalar that stands there in {@code columns}.
     */
    public static Scalar over(Scalar scalar, List<Scalar> columns) {
        return scalar instanceof Scalar.Column column
                ? columns.get(column.index())
                : mapChildren(scalar, child -> over(child, columns));
    }

    /** For EXPLAIN and for default column names. */
    public static String text(Scalar scalar) {
        return switch (scalar) {
            case Scalar.Constant constant -> constantText(constant);
            case Scalar.Column column -> column.name();
            case Scalar.Argument argument -> "outer " + argument.name();
            case Scalar.WindowCall call -> call.name() + "(" + list(call.arguments()) + ") OVER";
            case Scalar.Subquery subquery ->
                subquery.form() == Scalar.Form.VALUE
                        ? "subquery"
                        : subquery.form().name().toLowerCase(Locale.ROOT) + " subquery";
            case Scalar.Parameter parameter -> "$" + (parameter.index() + 1);
            case Scalar.Call call -> call.function().text(call.arguments());
            case Scalar.Cast cast -> text(cast.operand()) + "::" + cast.type();
            case Scalar.And and -> "(" + text(and.left()) + " AND " + text(and.right()) + ")";
            case Scalar.Or or -> "(" + text(or.left()) + " OR " + text(or.right()) + ")";
            case Scalar.Choice choice -> choiceText(choice);
            case Scalar.Coalesce(List<Scalar> items) -> "coalesce(" + list(items) + ")";
            case Scalar.InList in -> "(" + text(in.operand()) + " IN (" + list(in.items()) + "))";
            case Scalar.Now _ -> "now()";
            case Scalar.RowId _, Scalar.SetResult _, Scalar.AggregateResult _ -> "unique_rowid()";
        };
    }

    private static String constantText(Scalar.Constant constant) {
        if (constant.value() == Null.NULL) {
            return "NULL";
        }
        String text = Datums.format(constant.type().kind(), constant.value());
        if (constant.value() instanceof Boolean bool) {
            return bool.toString();
        }
        boolean isNumber = constant.type().kind().category() == Kind.Category.NUMERIC;
        return isNumber ? text : "'" + text.replace("'", "''") + "'";
    }

    private static String choiceText(Scalar.Choice choice) {
        StringBuilder text = new StringBuilder("CASE");
        for (int i = 0; i < choice.conditions().size(); i++) {
            text.append(" WHEN ").append(text(choice.conditions().get(i)));
            text.append(" THEN ").append(text(choice.results().get(i)));
        }
        return text.append(" ELSE ")
                .append(text(choice.otherwise()))
                .append(" END")
                .toString();
    }

    /** Texts separated by commas. */
    public static String list(List<Scalar> scalars) {
        StringBuilder joined = new StringBuilder();
        for (Scalar scalar : scalars) {
            joined.append(joined.isEmpty() ? "" : ", ").append(text(scalar));
        }
        return joined.toString();
    }
}
