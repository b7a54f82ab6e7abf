package io.biplane.runner.api;

import io.biplane.checker.history.Visible;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Quotes the commands that are printed to be pasted into a POSIX shell. A command is one line
 * without control characters, and the shell expands nothing in it.
 */
public final class ShellWord {
    /** What {@link #of} makes, as a regular expression without groups. */
    public static final String PATTERN = "\\$'[^']*+'|'(?:[^']|'\\\\'')*+'|\\S+";

    private static final Pattern PLAIN = Pattern.compile("[\\p{L}0-9_.,:/=%+@-]+");
    private static final Pattern OCTAL_OR_TEXT =
            Pattern.compile("(?s)\\\\([0-3][0-7]{2})|.[^\\\\]*+");

    private ShellWord() {}

    /** A {@code biplane} command with these arguments. */
    public static String biplane(Object... arguments) {
        return command(Stream.concat(Stream.of("biplane"), Stream.of(arguments)).toList());
    }

    /** A command, or a part of one. */
    public static String command(List<?> words) {
        return words.stream().map(ShellWord::of).collect(Collectors.joining(" "));
    }

    /** In quotes, if a shell would take it apart or read it otherwise. */
    public static String of(Object value) {
        String text = value.toString();
        return PLAIN.matcher(text).matches() ? text : quoted(text);
    }

    /** Always in quotes. Source of {@code $'…'}: POSIX.1-2024, Shell Command Language §2.2.4. */
    public static String quoted(String text) {
        return text.codePoints().anyMatch(Visible::isHidden)
                ? text.codePoints()
                        .mapToObj(ShellWord::escaped)
                        .collect(Collectors.joining("", "$'", "'"))
                : "'" + text.replace("'", "'\\''") + "'";
    }

    private static String escaped(int c) {
        if (!Visible.isHidden(c) && c != '\'' && c != '\\') {
            return Character.toString(c);
        }
        StringBuilder octal = new StringBuilder();
        for (byte part : Character.toString(c).getBytes(StandardCharsets.UTF_8)) {
            octal.append(String.format(Locale.ROOT, "\\%03o", part & 0xff));
        }
        return octal.toString();
    }

    /** What a shell makes of it. */
    public static String read(String word) {
        if (word.length() > 2 && word.startsWith("$'") && word.endsWith("'")) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            OCTAL_OR_TEXT
                    .matcher(word.substring(2, word.length() - 1))
                    .results()
                    .forEach(part -> {
                        if (part.group(1) == null) {
                            bytes.writeBytes(part.group().getBytes(StandardCharsets.UTF_8));
                        } else {
                            bytes.write(Integer.parseInt(part.group(1), 8));
                        }
                    });
            return bytes.toString(StandardCharsets.UTF_8);
        }
        return word.length() > 1 && word.startsWith("'") && word.endsWith("'")
                ? word.substring(1, word.length() - 1).replace("'\\''", "'")
                : word;
    }
}
