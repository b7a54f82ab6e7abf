package io.biplane.sql.types;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;

/**
 * An operator by its signature.
 *
 * @param symbol as written in SQL
 * @param left empty for a sign before its operand
 * @param isStrict whether a NULL makes the result NULL; otherwise the body is given it
 */
public record OperatorSignature(
        String symbol, Optional<Kind> left, Kind right, Kind result, boolean isStrict, Body body) {
    /** What it does. The left value of a prefix operator is the operand, too. */
    @FunctionalInterface
    public interface Body {
        Object apply(Object left, Object right);
    }

    /** A body that goes by the calendar of the session's zone. */
    @FunctionalInterface
    public interface Zoned extends Body {
        Object apply(Object left, Object right, ZoneId zone);

        @Override
        default Object apply(Object left, Object right) {
            return apply(left, right, ZoneOffset.UTC);
        }
    }

    public static OperatorSignature infix(
            String symbol, Kind left, Kind right, Kind result, Body body) {
        return new OperatorSignature(symbol, Optional.of(left), right, result, true, body);
    }

    /** One that makes something of NULLs. */
    public static OperatorSignature lenient(
            String symbol, Kind left, Kind right, Kind result, Body body) {
        return new OperatorSignature(symbol, Optional.of(left), right, result, false, body);
    }

    public static OperatorSignature prefix(String symbol, Kind operand, Kind result, Body body) {
        return new OperatorSignature(symbol, Optional.empty(), operand, result, true, body);
    }
}
