package io.biplane.scenario.lesson;

import io.biplane.scenario.language.types.BoundText;

import java.util.OptionalDouble;
import java.util.regex.Pattern;

/** A condition on a revealed value. */
public sealed interface Expected {
    /** For messages. */
    String text();

    /**
     * @param shown the value as a student sees it
     * @param number in the unit of its metric; empty for an answer, and for a metric without data
     */
    boolean fits(String shown, OptionalDouble number);

    /** A bound on a metric. */
    record Within(BoundText bound) implements Expected {
        @Override
        public String text() {
            return bound.text();
        }

        @Override
        public boolean fits(String shown, OptionalDouble number) {
            return number.isPresent()
                    && bound.comparison().holds(number.getAsDouble(), bound.value());
        }
    }

    /** Whole words that an answer contains, so that 0 does not fit 10. */
    record Words(String text) implements Expected {
        @Override
        public boolean fits(String shown, OptionalDouble number) {
            return Pattern.compile("(?<!\\w)" + Pattern.quote(text) + "(?!\\w)")
                    .matcher(shown)
                    .find();
        }
    }
}
