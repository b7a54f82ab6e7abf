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

    /** Whole words that an answer contains, so that 0 fits neither 10 nor 0.5. No error fits. */
    record Words(String text) implements Expected {
        @Override
        public boolean fits(String shown, OptionalDouble number) {
            return Pattern.compile("(?<![\\w-]|\\d\\.)" + Pattern.quote(text) + "(?!-?\\w|\\.\\d)")
                    .matcher(shown)
                    .find();
        }
    }

    /**
     * An error, and nothing else.
     *
     * @param words that its text contains; empty for any error
     */
    record Failure(String words) implements Expected {
        public static final String WORD = "ERROR";

        @Override
        public String text() {
            return words.isEmpty() ? "an error" : "an error with '" + words + "'";
        }

        @Override
        public boolean fits(String shown, OptionalDouble number) {
            return words.isEmpty() || new Words(words).fits(shown, number);
        }
    }
}
