package io.biplane.sql.variable;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Values of session variables that have a unit. Sources: PostgreSQL 15 manual §20.1.1; CockroachDB
 * "SET (session setting)".
 */
final class Units {
    private static final Pattern NUMBER_AND_UNIT =
            Pattern.compile("\\s*([0-9]{1,15}(?:\\.[0-9]{1,9})?)\\s*+([a-zA-Z]*)\\s*");

    private record Unit(String name, double size) {}

    private static final List<Unit> MILLISECONDS = List.of(
            new Unit("", 1),
            new Unit("us", 0.001),
            new Unit("ms", 1),
            new Unit("s", 1_000),
            new Unit("min", 60_000),
            new Unit("m", 60_000),
            new Unit("h", 3_600_000),
            new Unit("d", 86_400_000));

    private static final List<Unit> BYTES = List.of(
            new Unit("", 1),
            new Unit("b", 1),
            new Unit("kb", 1_000),
            new Unit("mb", 1_000_000),
            new Unit("gb", 1_000_000_000),
            new Unit("kib", 1 << 10),
            new Unit("mib", 1 << 20),
            new Unit("gib", 1 << 30));

    private Units() {}

    /** Milliseconds of {@code 500}, {@code 10s} or {@code 1min}; empty if it is no duration. */
    static OptionalLong milliseconds(String text) {
        return parse(text, MILLISECONDS);
    }

    /** Bytes of {@code 64MiB}; empty if it is no size. */
    static OptionalLong bytes(String text) {
        return parse(text, BYTES);
    }

    private static OptionalLong parse(String text, List<Unit> units) {
        Matcher parts = NUMBER_AND_UNIT.matcher(text);
        if (!parts.matches()) {
            return OptionalLong.empty();
        }
        String name = parts.group(2).toLowerCase(Locale.ROOT);
        return units.stream()
                .filter(unit -> unit.name().equals(name))
                .mapToLong(unit -> new BigDecimal(parts.group(1))
                        .multiply(BigDecimal.valueOf(unit.size()))
                        .longValue())
                .findFirst();
    }
}
