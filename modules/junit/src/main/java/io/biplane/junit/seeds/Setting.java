package io.biplane.junit.seeds;

import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.util.Optional;
import java.util.OptionalLong;

/** Values of the configuration. */
public final class Setting {
    private Setting() {}

    /**
     * A whole number, from a system property or {@code junit-platform.properties}.
     *
     * @throws ExtensionConfigurationException when it is something else, or too small or large
     */
    public static OptionalLong number(ExtensionContext context, String key, long least, long most) {
        // Not transformed by JUnit, which would tell its own failure in place of the reason.
        return text(context, key)
                .map(text -> OptionalLong.of(parse(key, text, least, most)))
                .orElse(OptionalLong.empty());
    }

    /** Without blanks around it. An empty one on the command line takes back that of the file. */
    static Optional<String> text(ExtensionContext context, String key) {
        return context.getConfigurationParameter(key)
                .map(String::strip)
                .filter(text -> !text.isEmpty());
    }

    /** Of digits alone, if a {@code long} holds it. */
    static Optional<Long> whole(String text) {
        return Optional.of(text)
                .filter(digits -> digits.matches("[0-9]{1,19}"))
                .map(Long::parseUnsignedLong)
                .filter(number -> number >= 0);
    }

    private static long parse(String key, String text, long least, long most) {
        long number = whole(text).orElse(-1L);
        if (number < least || number > most) {
            throw new ExtensionConfigurationException(
                    key + "=" + text + ": set a whole number from " + least
                            + (most == Long.MAX_VALUE ? " on" : " to " + most));
        }
        return number;
    }
}
