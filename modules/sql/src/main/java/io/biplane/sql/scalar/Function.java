package io.biplane.sql.scalar;

import io.biplane.base.id.ClusterVersion;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.OperatorSignature;
import io.biplane.sql.types.SqlType;

import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/**
 * A function or operator with settled argument types. Two are equal if they do the same: same name,
 * same kinds, same result. By name and kinds it is found again
 * ({@code io.biplane.sql.typing.Functions}), so that it can be written as these.
 */
public final class Function {
    /** What a function does with arguments that are not NULL (or may be, if it is not strict). */
    @FunctionalInterface
    public interface Body {
        Object apply(Object[] arguments);
    }

    /** A body that asks the session, or goes by its settings. */
    @FunctionalInterface
    public interface OfSession extends Body {
        Object apply(Object[] arguments, SessionInfo session);

        @Override
        default Object apply(Object[] arguments) {
            return apply(arguments, SessionInfo.NONE);
        }
    }

    /**
     * A body that gives another result each time, or has an effect. Its calls are not folded, not
     * repeated by a rewrite, and not sent to other instances.
     */
    @FunctionalInterface
    public interface Volatile extends OfSession {}

    /** A body that may take more {@link Steps} than its arguments and result have bytes. */
    @FunctionalInterface
    public interface Metered extends Body {
        /** @param steps told of the work as it is done */
        Object apply(Object[] arguments, LongConsumer steps);

        @Override
        default Object apply(Object[] arguments) {
            return apply(arguments, Steps.UNCOUNTED);
        }
    }

    /** How a call is printed. */
    public enum Style {
        PREFIX,
        INFIX,
        CALL
    }

    /** The oldest release that is modelled: what it has, all have. */
    public static final ClusterVersion ALWAYS = new ClusterVersion(22, 1);

    private final Signature signature;
    private final Style style;
    private final boolean isStrict;
    private final Body body;
    private final ClusterVersion since;

    /**
     * What tells functions apart.
     *
     * @param kinds those of the arguments, as far as they make a difference
     */
    private record Signature(String name, List<Kind> kinds, SqlType result) {}

    private Function(
            Signature signature, Style style, boolean isStrict, Body body, ClusterVersion since) {
        this.signature = signature;
        this.style = style;
        this.isStrict = isStrict;
        this.body = body;
        this.since = since;
    }

    private static Function of(Signature signature, Style style, boolean isStrict, Body body) {
        return new Function(signature, style, isStrict, body, ALWAYS);
    }

    /** A function whose result is NULL when an argument is. {@code kinds} tells overloads apart. */
    public static Function strict(String name, List<Kind> kinds, SqlType result, Body body) {
        return of(new Signature(name, kinds, result), Style.CALL, true, body);
    }

    /** One of {@link SessionFunctions}. */
    static Function ofSession(String name, List<Kind> kinds, SqlType result, boolean isStrict) {
        return of(new Signature(name, kinds, result), Style.CALL, isStrict, new SessionCall(name));
    }

    /** A function that looks at NULLs itself. */
    public static Function lenient(String name, List<Kind> kinds, SqlType result, Body body) {
        return of(new Signature(name, kinds, result), Style.CALL, false, body);
    }

    /** A strict operator of two operands. */
    public static Function infix(
            String name, List<Kind> kinds, SqlType result, OperatorSignature.Body body) {
        return of(new Signature(name, kinds, result), Style.INFIX, true, new Pair(body));
    }

    /** The same, for one that counts its steps. */
    static Function meteredInfix(String name, List<Kind> kinds, SqlType result, Metered body) {
        return of(new Signature(name, kinds, result), Style.INFIX, true, body);
    }

    /** An operator of two operands that looks at NULLs itself. */
    public static Function lenientInfix(String name, List<Kind> kinds, SqlType result, Body body) {
        return of(new Signature(name, kinds, result), Style.INFIX, false, body);
    }

    /** A strict operator of one operand. */
    public static Function prefix(String name, List<Kind> kinds, SqlType result, Body body) {
        return of(new Signature(name, kinds, result), Style.PREFIX, true, body);
    }

    /** The same function, which releases before {@code release} do not have. */
    public Function since(ClusterVersion release) {
        return new Function(signature, style, isStrict, body, release);
    }

    /** The same function, whose result depends on the session. */
    public Function inSession(OfSession other) {
        return new Function(signature, style, isStrict, other, since);
    }

    public String name() {
        return signature.name();
    }

    /** Kinds of the arguments, as far as they tell it from others of its name. */
    public List<Kind> kinds() {
        return signature.kinds();
    }

    public SqlType result() {
        return signature.result();
    }

    /** The release that had it first. */
    public ClusterVersion since() {
        return since;
    }

    boolean isStrict() {
        return isStrict;
    }

    Body body() {
        return body;
    }

    String text(List<Scalar> arguments) {
        return switch (style) {
            case PREFIX -> "(" + name() + " " + Scalars.text(arguments.get(0)) + ")";
            case INFIX ->
                "(" + Scalars.text(arguments.get(0)) + " " + name() + " "
                        + Scalars.text(arguments.get(1)) + ")";
            case CALL -> name() + "(" + Scalars.list(arguments) + ")";
        };
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Function function && signature.equals(function.signature);
    }

    @Override
    public int hashCode() {
        return signature.hashCode();
    }

    @Override
    public String toString() {
        String kinds = kinds().stream().map(Kind::sqlName).collect(Collectors.joining(" "));
        return name() + "(" + kinds + ")" + result();
    }

    /** A body that the session has. */
    record SessionCall(String name) implements OfSession {
        @Override
        public Object apply(Object[] arguments, SessionInfo session) {
            return session.call(name, arguments);
        }
    }

    /** A body of two arguments, which the evaluator calls without an array. */
    record Pair(OperatorSignature.Body binary) implements Body {
        @Override
        public Object apply(Object[] arguments) {
            return binary.apply(arguments[0], arguments[1]);
        }
    }
}
