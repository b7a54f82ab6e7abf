package io.biplane.sql.typing;

import io.biplane.sql.ast.Expr.BinaryOperator;
import io.biplane.sql.scalar.ArrayFunctions;
import io.biplane.sql.scalar.Builtins;
import io.biplane.sql.scalar.Function;
import io.biplane.sql.scalar.JsonFunctions;
import io.biplane.sql.scalar.KeyFunctions;
import io.biplane.sql.scalar.LikePattern;
import io.biplane.sql.scalar.Operators;
import io.biplane.sql.scalar.OrderedSets;
import io.biplane.sql.scalar.RegularExpression;
import io.biplane.sql.scalar.RowFunctions;
import io.biplane.sql.scalar.SharedOperands;
import io.biplane.sql.scalar.SimpleCase;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.OperatorSignature;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.Types;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds a function again by its signature, name and kinds of arguments: so a plan can be written
 * down, and be read by whoever knows the same functions.
 */
public final class Functions {
    /** Functions of one name; empty for kinds that none of them takes. */
    @FunctionalInterface
    private interface Family {
        Optional<Function> of(List<Kind> kinds);
    }

    private static final TreeMap<String, Family> FAMILIES = new TreeMap<>();

    static {
        for (BinaryOperator operator : BinaryOperator.values()) {
            String symbol = operator.symbol();
            if (operator.isComparison() || operator.isMatch() || operator.isLike()) {
                FAMILIES.put(symbol + " ANY", kinds -> quantified(operator, false, kinds));
                FAMILIES.put(symbol + " ALL", kinds -> quantified(operator, true, kinds));
            }
            if (operator.isComparison()) {
                FAMILIES.put(symbol, each(kind -> Operators.comparison(operator, kind)));
            } else if (operator.isMatch()) {
                Function match = RegularExpression.function(operator);
                FAMILIES.put(operator.symbol(), kinds -> Optional.of(match));
            }
        }
        List<Function> single = List.of(
                Operators.NOT,
                SharedOperands.CONDITION,
                RowFunctions.IS_NULL,
                RowFunctions.IS_NOT_NULL,
                RowFunctions.FIELD,
                Operators.IS_NULL,
                Operators.IS_TRUE,
                Operators.IS_FALSE,
                KeyFunctions.UNORDERED,
                LikePattern.function(false),
                LikePattern.function(true),
                JsonFunctions.BUILD_ARRAY,
                JsonFunctions.BUILD_OBJECT,
                ArrayFunctions.JOINED);
        single.forEach(function -> FAMILIES.put(function.name(), kinds -> Optional.of(function)));
        FAMILIES.put("row", kinds -> Optional.of(RowFunctions.row(kinds)));
        FAMILIES.put(
                KeyFunctions.DATUMS_TO_BYTES,
                kinds -> Optional.of(KeyFunctions.datumsToBytes(kinds)));
        FAMILIES.put("is_distinct", each(Operators::isDistinct));
        FAMILIES.put("greatest", each(kind -> Builtins.extreme(kind, 1)));
        FAMILIES.put("least", each(kind -> Builtins.extreme(kind, -1)));
        FAMILIES.put("to_jsonb", each(JsonFunctions::conversion));
        FAMILIES.put(
                "simple_case",
                kinds -> kinds.size() == 2
                        ? Optional.of(SimpleCase.of(kinds.get(0), kinds.get(1)))
                        : Optional.empty());
        FAMILIES.put("shared_operand", each(SharedOperands::reference));
        FAMILIES.put("nullif", each(Builtins::nullIf));
        Family literal = each(kind -> ArrayForms.literal(SqlType.of(kind)));
        Family subscript = each(ArrayForms::subscript);
        FAMILIES.put("array", kinds -> isArray(kinds) ? literal.of(kinds) : Optional.empty());
        FAMILIES.put("subscript", kinds -> isArray(kinds) ? subscript.of(kinds) : Optional.empty());
    }

    private Functions() {}

    /** One function for each kind. */
    private static Family each(java.util.function.Function<Kind, Function> maker) {
        return kinds ->
                kinds.size() == 1 ? Optional.of(maker.apply(kinds.get(0))) : Optional.empty();
    }

    /** Whether the last of {@code kinds} is one of arrays. */
    private static boolean isArray(List<Kind> kinds) {
        return !kinds.isEmpty() && kinds.get(kinds.size() - 1).element().isPresent();
    }

    private static Optional<Function> quantified(
            BinaryOperator operator, boolean isAll, List<Kind> kinds) {
        boolean isComparable = kinds.size() == 2
                && isArray(kinds)
                && Types.common(kinds.get(0), kinds.get(1).element().orElseThrow())
                        .isPresent();
        if (!isComparable) {
            return Optional.empty();
        }
        ArrayForms forms = new ArrayForms(new Coercion(new Parameters(0, List.of())));
        ArrayForms.Quantifier quantifier = new ArrayForms.Quantifier(operator, isAll, 0);
        return Optional.of(forms.quantified(quantifier, kinds.get(0), kinds.get(1)));
    }

    /**
     * The function that {@link Function#name} and {@link Function#kinds} tell of; empty if this
     * build has none.
     */
    public static Optional<Function> find(String name, List<Kind> kinds) {
        Family family = FAMILIES.getOrDefault(name, others -> Optional.empty());
        return family.of(kinds)
                .filter(function -> function.kinds().equals(kinds))
                .or(() -> operator(name, kinds))
                .or(() -> Builtins.overloads(name).stream()
                        .map(Builtins.Overload::function)
                        .filter(function -> function.kinds().equals(kinds))
                        .findFirst())
                .or(() -> OrderedSets.find(name, kinds))
                .or(() -> ArrayFunctions.find(
                        name, kinds.stream().map(SqlType::of).toList()));
    }

    private static Optional<Function> operator(String symbol, List<Kind> kinds) {
        Optional<OperatorSignature> found = kinds.size() == 2
                ? Types.infix(symbol, kinds.get(0), kinds.get(1))
                : kinds.size() == 1 ? Types.prefix(symbol, kinds.get(0)) : Optional.empty();
        return found.map(Operators::of).filter(function -> function.kinds().equals(kinds));
    }
}
