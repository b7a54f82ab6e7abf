package io.biplane.junit.seeds;

import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;

/** Values of the configuration. */
public final class Setting {
    /** Where JUnit looks last for a value. */
    private static final String FILE = "junit-platform.properties";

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

    /** Consecutive seeds. */
    public record Range(long first, int count) {}

    /**
     * A number of seeds from 1 on, or the first and the last: {@code 100} or {@code 101..200}.
     *
     * @throws ExtensionConfigurationException when it is something else, or has too many
     */
    public static Optional<Range> range(ExtensionContext context, String key, int countMax) {
        return text(context, key).map(text -> {
            String[] ends = (text.contains("..") ? text : "1.." + text).split("\\.\\.", 2);
            long first = whole(ends[0].strip()).orElse(-1L);
            long last = whole(ends[1].strip()).orElse(-1L);
            if (first < 0 || last < first || last - first >= countMax) {
                throw new ExtensionConfigurationException(key + "=" + text
                        + ": set a whole number from 1 to " + countMax
                        + ", or a range of at most so many seeds, such as 101..200");
            }
            return new Range(first, (int) (last - first + 1));
        });
    }

    /** Without blanks around it. An empty one on the command line takes back that of the file. */
    static Optional<String> text(ExtensionContext context, String key) {
        return context.getConfigurationParameter(key)
                .map(String::strip)
                .filter(text -> !text.isEmpty());
    }

    /**
     * Whether a value is the file's alone, and another one is given by the command line or the
     * launcher. Of two that exclude each other the second counts then.
     */
    public static boolean givesWay(ExtensionContext context, String key, String other) {
        return isOfFile(context, key)
                && text(context, other).isPresent()
                && !isOfFile(context, other);
    }

    /** JUnit does not say where a value is from; what a launcher repeats passes for the file's. */
    private static boolean isOfFile(ExtensionContext context, String key) {
        return System.getProperty(key) == null
                && context.getConfigurationParameter(key)
                        .filter(value -> value.equals(file().getProperty(key)))
                        .isPresent();
    }

    /** The one that JUnit reads: the first that the thread's class loader has. */
    private static Properties file() {
        ClassLoader loader = Objects.requireNonNullElseGet(
                Thread.currentThread().getContextClassLoader(), ClassLoader::getSystemClassLoader);
        Properties properties = new Properties();
        try (InputStream in = loader.getResourceAsStream(FILE)) {
            if (in != null) {
                properties.load(in);
            }
            return properties;
        } catch (IOException unreadable) {
            throw new UncheckedIOException("cannot read " + FILE, unreadable);
        }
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
