package io.biplane.runner.cone;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Somebody or something to be followed through a run.
 *
 * @param name as the user has it: {@code txn-2.1.67}, {@code main.kv/1}, {@code kv-3}, {@code 402}
 */
public record Follow(Subject subject, String name) {
    /** What can be followed. */
    public enum Subject {
        TXN,
        RANGE,
        CLIENT,
        OP;

        private String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Reads {@code range=main.kv/1}.
     *
     * @throws IllegalArgumentException that says what is wrong, for the user
     */
    public static Follow parse(String text) {
        int equals = text.indexOf('=');
        String word = equals < 0 ? text : text.substring(0, equals);
        Subject subject = Arrays.stream(Subject.values())
                .filter(each -> each.word().equals(word) && equals < text.length() - 1)
                .filter(each -> equals > 0)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("'" + text + "' is none of "
                        + Arrays.stream(Subject.values())
                                .map(each -> each.word() + "=…")
                                .collect(Collectors.joining(", "))));
        return new Follow(subject, text.substring(equals + 1));
    }

    @Override
    public String toString() {
        return subject.word() + "=" + name;
    }
}
