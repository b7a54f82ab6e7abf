package io.biplane.sql.parse;

import io.biplane.sql.ast.Expr.TypeName;
import io.biplane.sql.error.Unsupported;

import org.antlr.v4.runtime.tree.TerminalNode;

import java.util.ArrayList;
import java.util.List;

/** Types from their parse trees. */
final class TypeBuilder {
    private static final String SYSTEM_SCHEMA = "pg_catalog";

    private final LiteralBuilder literals;

    TypeBuilder(LiteralBuilder literals) {
        this.literals = literals;
    }

    TypeName typeName(BiplaneSqlParser.TypeNameContext context) {
        boolean isArray = context.LBRACKET() != null || context.ARRAY() != null;
        return scalarType(context.scalarType(), isArray);
    }

    TypeName scalarType(BiplaneSqlParser.ScalarTypeContext context, boolean isArray) {
        if (context.intervalFields() != null) {
            BiplaneSqlParser.IntervalFieldsContext fields = context.intervalFields();
            // Only these fields change neither how text is read nor what is kept.
            if (!IntervalLiterals.fields(fields).matches("((day|hour) to )?second")) {
                throw Unsupported.INTERVAL_FIELD.at(Names.position(fields)).toException();
            }
            return new TypeName(
                    "interval",
                    IntervalLiterals.precision(fields, literals),
                    isArray,
                    Names.position(context));
        }
        List<Integer> arguments = new ArrayList<>();
        String name = name(context);
        // Django's adapter casts to a precision of over two billion.
        int max = name.matches("numeric|dec(imal)?") ? Integer.MAX_VALUE : LiteralBuilder.SMALL_MAX;
        for (TerminalNode number : context.INTEGER()) {
            arguments.add(literals.number(number.getSymbol(), max));
        }
        // CHAR is CHAR(1). Source: PostgreSQL 15 manual §8.3.
        if (name.equals("char") && arguments.isEmpty()) {
            arguments.add(1);
        }
        return new TypeName(name, arguments, isArray, Names.position(context));
    }

    private static String name(BiplaneSqlParser.ScalarTypeContext context) {
        if (context.DOUBLE() != null) {
            return "float8";
        }
        if (context.CHARACTER() != null) {
            return "varchar";
        }
        boolean isZoned = context.WITH() != null;
        if (context.TIME() != null
                && !context.TIME().isEmpty()
                && context.name().isEmpty()) {
            boolean isTimestamp = context.TIMESTAMP() != null || context.TIMESTAMPTZ() != null;
            return (isTimestamp ? "timestamp" : "time") + (isZoned ? "tz" : "");
        }
        if (context.TIMESTAMPTZ() != null) {
            return "timestamptz";
        }
        return context.TIMESTAMP() != null ? "timestamp" : named(context.name());
    }

    /** What {@code "char"} is called is told from CHAR by its quotes alone. */
    private static String named(List<BiplaneSqlParser.NameContext> parts) {
        BiplaneSqlParser.NameContext last = parts.get(parts.size() - 1);
        String name = Names.text(last);
        if (parts.size() > 1 && !Names.text(parts.get(parts.size() - 2)).equals(SYSTEM_SCHEMA)) {
            return String.join(".", parts.stream().map(Names::text).toList());
        }
        if (name.equals("character")) {
            return "char";
        }
        boolean isInternal =
                name.equals("char") && (parts.size() > 1 || last.getText().startsWith("\""));
        return isInternal ? "\"char\"" : name;
    }
}
