package io.biplane.runner.sweep;

import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.types.DurationText;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A value of a sweep as a number, with its unit but for a prefix such as that of {@code MiB}. */
@NullMarked
record Amount(double value, String unit) {
    private static final String PREFIXES = "KMGT";
    private static final Pattern NUMBER =
            Pattern.compile("([+-]?\\d+(?:\\.\\d+)?) ?(?:([kKMGT])(i?)(?=[Bb]))?([A-Za-z%/]*)");

    static Optional<Amount> of(String text) {
        try {
            return Optional.of(new Amount(DurationText.parse(text), "s"));
        } catch (BadValue _) {
            Matcher parts = NUMBER.matcher(text);
            return parts.matches()
                    ? Optional.of(new Amount(
                            Double.parseDouble(parts.group(1)) * factor(parts), parts.group(4)))
                    : Optional.empty();
        }
    }

    private static double factor(Matcher parts) {
        return parts.group(2) == null
                ? 1
                : StrictMath.pow(
                        parts.group(3).isEmpty() ? 1000 : 1024,
                        PREFIXES.indexOf(Character.toUpperCase(parts.group(2).charAt(0))) + 1);
    }
}
