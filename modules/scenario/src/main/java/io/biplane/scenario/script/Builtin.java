package io.biplane.scenario.script;

import static io.biplane.scenario.script.Values.integer;
import static io.biplane.scenario.script.Values.real;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleBinaryOperator;
import java.util.function.LongBinaryOperator;
import java.util.stream.Collectors;

/** The operators and functions of pgbench's expressions. */
enum Builtin {
    NOT(1, 1, "not"),
    EQUAL(2, 2, "="),
    UNEQUAL(2, 2, "<>", "!="),
    LESS(2, 2, "<"),
    AT_MOST(2, 2, "<="),
    MORE(2, 2, ">"),
    AT_LEAST(2, 2, ">="),
    BIT_OR(2, 2, "|"),
    BIT_XOR(2, 2, "#"),
    BIT_AND(2, 2, "&"),
    SHIFT_LEFT(2, 2, "<<"),
    SHIFT_RIGHT(2, 2, ">>"),
    ADD(2, 2, "+"),
    SUBTRACT(2, 2, "-"),
    MULTIPLY(2, 2, "*"),
    DIVIDE(2, 2, "/"),
    ABS(1, 1, "abs"),
    DEBUG(1, 1, "debug"),
    DOUBLE(1, 1, "double"),
    EXP(1, 1, "exp"),
    GREATEST(1, Integer.MAX_VALUE, "greatest"),
    HASH(1, 2, "hash", "hash_murmur2"),
    HASH_FNV1A(1, 2, "hash_fnv1a"),
    INT(1, 1, "int"),
    LEAST(1, Integer.MAX_VALUE, "least"),
    LN(1, 1, "ln"),
    MOD(2, 2, "mod", "%"),
    PERMUTE(2, 3, "permute"),
    PI(0, 0, "pi"),
    POW(2, 2, "pow", "power"),
    RANDOM(2, 2, "random"),
    RANDOM_EXPONENTIAL(3, 3, "random_exponential"),
    RANDOM_GAUSSIAN(3, 3, "random_gaussian"),
    RANDOM_ZIPFIAN(3, 3, "random_zipfian"),
    SQRT(1, 1, "sqrt");

    private final int argumentsMin;
    private final int argumentsMax;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<String> names;

    Builtin(int argumentsMin, int argumentsMax, String... names) {
        this.argumentsMin = argumentsMin;
        this.argumentsMax = argumentsMax;
        this.names = List.of(names);
    }

    static Optional<Builtin> named(String name) {
        return Arrays.stream(values()).filter(one -> one.names.contains(name)).findFirst();
    }

    static String functionNames() {
        return Arrays.stream(values())
                .filter(one -> one.compareTo(ABS) >= 0)
                .map(one -> one.names.getFirst())
                .collect(Collectors.joining(", "));
    }

    boolean takes(int count) {
        return count >= argumentsMin && count <= argumentsMax;
    }

    String arity() {
        String more = argumentsMax == Integer.MAX_VALUE ? "more" : String.valueOf(argumentsMax);
        return argumentsMin
                + (argumentsMin == argumentsMax ? "" : " or " + more)
                + (argumentsMax == 1 ? " argument" : " arguments");
    }

    /** @param a the arguments, of which none is NULL */
    Object apply(Object[] a, Scope scope) {
        return switch (this) {
            case NOT -> !Values.bool(a[0]);
            case EQUAL -> compare(a) == 0;
            case UNEQUAL -> compare(a) != 0;
            case LESS -> compare(a) < 0;
            case AT_MOST -> compare(a) <= 0;
            case MORE -> compare(a) > 0;
            case AT_LEAST -> compare(a) >= 0;
            case BIT_OR -> integer(a[0]) | integer(a[1]);
            case BIT_XOR -> integer(a[0]) ^ integer(a[1]);
            case BIT_AND -> integer(a[0]) & integer(a[1]);
            case SHIFT_LEFT -> integer(a[0]) << integer(a[1]);
            case SHIFT_RIGHT -> integer(a[0]) >> integer(a[1]);
            case ADD -> fold(a, Math::addExact, Double::sum);
            case SUBTRACT -> fold(a, Math::subtractExact, (x, y) -> x - y);
            case MULTIPLY -> fold(a, Math::multiplyExact, (x, y) -> x * y);
            case DIVIDE -> fold(a, (x, y) -> Math.divideExact(x, divisor(y)), (x, y) -> x / y);
            case MOD -> integer(a[0]) % divisor(integer(a[1]));
            case ABS ->
                fold(new Object[] {0L, a[0]}, (_, x) -> Math.absExact(x), (_, x) -> Math.abs(x));
            case GREATEST -> fold(a, Math::max, Math::max);
            case LEAST -> fold(a, Math::min, Math::min);
            case DEBUG -> a[0];
            case DOUBLE -> real(a[0]);
            case INT -> integer(a[0]);
            case EXP -> StrictMath.exp(real(a[0]));
            case LN -> StrictMath.log(real(a[0]));
            case POW -> StrictMath.pow(real(a[0]), real(a[1]));
            case SQRT -> StrictMath.sqrt(real(a[0]));
            case PI -> Math.PI;
            case HASH -> Scrambling.murmur2(integer(a[0]), seed(a, 1, scope));
            case HASH_FNV1A -> Scrambling.fnv1a(integer(a[0]), seed(a, 1, scope));
            case PERMUTE -> Scrambling.permute(integer(a[0]), integer(a[1]), seed(a, 2, scope));
            case RANDOM -> between(a, scope).uniform();
            case RANDOM_EXPONENTIAL -> between(a, scope).exponential(real(a[2]));
            case RANDOM_GAUSSIAN -> between(a, scope).gaussian(real(a[2]));
            case RANDOM_ZIPFIAN -> between(a, scope).zipfian(real(a[2]));
        };
    }

    private static Distributions between(Object[] a, Scope scope) {
        return Distributions.between(integer(a[0]), integer(a[1]), scope);
    }

    private static long seed(Object[] a, int index, Scope scope) {
        return integer(index < a.length ? a[index] : scope.value(Execution.DEFAULT_SEED));
    }

    private static double compare(Object[] a) {
        return a[0] instanceof Long x && a[1] instanceof Long y
                ? Long.compare(x, y)
                : Double.compare(real(a[0]) + 0.0, real(a[1]) + 0.0); // -0.0 + 0.0 is 0.0
    }

    /** The result is an integer if all operands are. */
    private static Object fold(Object[] a, LongBinaryOperator whole, DoubleBinaryOperator real) {
        Object result = a[0];
        for (int i = 1; i < a.length; i++) {
            if (result instanceof Long x && a[i] instanceof Long y) {
                try {
                    result = whole.applyAsLong(x, y);
                } catch (ArithmeticException _) {
                    throw ScriptError.outOfRange("bigint out of range");
                }
            } else {
                result = real.applyAsDouble(real(result), real(a[i]));
            }
        }
        return result;
    }

    private static long divisor(long value) {
        if (value == 0) {
            throw new ScriptError("22012", "division by zero");
        }
        return value;
    }
}
