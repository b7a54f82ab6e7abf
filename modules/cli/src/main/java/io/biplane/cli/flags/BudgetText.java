package io.biplane.cli.flags;

import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.search.process.CommandFailure;

/** Budgets of real time, as flags have them. */
public final class BudgetText {
    private BudgetText() {}

    /**
     * Reads one.
     *
     * @param flag for messages: {@code --budget}
     * @param least what to say that it has to be more than, with an example
     * @throws CommandFailure when it is no duration, or nothing
     */
    public static long nanos(String flag, String text, String least) {
        try {
            long nanos = DurationText.parse(text);
            if (nanos > 0) {
                return nanos;
            }
        } catch (BadValue wrong) {
            throw CommandFailure.usage(flag + ": " + wrong.getMessage());
        }
        throw CommandFailure.usage(flag + " has to be more than " + least);
    }
}
