package io.biplane.sql.variable;

import io.biplane.sql.ast.Isolation;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.style.ClientEncoding;
import io.biplane.sql.types.style.TimeZones;

import java.util.List;
import java.util.Locale;

/** What a variable takes, and how it is kept. */
enum VariableType {
    READ_ONLY("string"),
    /** Needs an authorization, which only SET ROLE has. */
    ROLE("string"),
    TEXT("string"),
    BOOLEAN("bool"),
    NUMBER("integer"),
    /** Milliseconds, or a number with a unit. */
    DURATION("integer"),
    /** Bytes, or a number with a unit. */
    SIZE("string"),
    /** One of the words that the variable lists. */
    WORD("enum"),
    ENCODING("string"),
    ISOLATION("enum"),
    TIME_ZONE("string"),
    DATE_STYLE("string");

    private final String name;

    VariableType(String name) {
        this.name = name;
    }

    /** {@code pg_settings.vartype}. */
    String typeName() {
        return name;
    }

    /** {@code value} as it is kept; fails with 22023, 0A000 or 55P02. */
    String normalized(Name variable, List<String> words, String value) {
        String lower = value.toLowerCase(Locale.ROOT);
        return switch (this) {
            case READ_ONLY ->
                throw new SqlException(
                        SqlState.CANT_CHANGE_RUNTIME_PARAM,
                        "parameter \"" + variable.text() + "\" cannot be changed",
                        variable.position());
            case ROLE ->
                throw SqlError.unsupported(
                                "setting the role in this way",
                                "Use SET ROLE.",
                                variable.position())
                        .toException();
            case TEXT -> value;
            case BOOLEAN ->
                switch (lower) {
                    case "on", "true", "yes", "1" -> "on";
                    case "off", "false", "no", "0" -> "off";
                    default -> throw invalid(variable, value, "requires a Boolean value");
                };
            case NUMBER -> {
                check(value.matches("-?[0-9]{1,9}"), variable, value, "requires an integer value");
                yield value;
            }
            case DURATION ->
                String.valueOf(Units.milliseconds(value)
                        .orElseThrow(() ->
                                invalid(variable, value, "requires a duration such as '10s'")));
            case SIZE -> {
                boolean isSize = Units.bytes(value).orElse(0) > 0;
                check(isSize, variable, value, "requires a size such as '64MiB'");
                yield value;
            }
            case WORD -> {
                String demand = "must be one of " + String.join(", ", words);
                check(words.contains(lower), variable, value, demand);
                yield lower;
            }
            case ENCODING ->
                ClientEncoding.named(value)
                        .orElseThrow(() -> invalid(variable, value, "must be UTF8"))
                        .name();
            case ISOLATION ->
                Isolation.named(lower)
                        .orElseThrow(() -> invalid(
                                variable,
                                value,
                                "requires an isolation level such as 'read committed'"))
                        .text();
            case TIME_ZONE ->
                TimeZones.shown(value)
                        .orElseThrow(() -> invalid(variable, value, "requires a time zone"));
            case DATE_STYLE ->
                DateStyles.normalized(value)
                        .orElseThrow(() ->
                                invalid(variable, value, "requires a style such as 'ISO, MDY'"));
        };
    }

    private static void check(boolean isValid, Name variable, String value, String demand) {
        if (!isValid) {
            throw invalid(variable, value, demand);
        }
    }

    private static SqlException invalid(Name variable, String value, String demand) {
        return SqlError.of(
                        SqlState.INVALID_PARAMETER_VALUE,
                        "parameter \"" + variable.text() + "\" " + demand)
                .at(variable.position())
                .detail("Got: " + value)
                .toException();
    }
}
