package io.biplane.runner.api;

/** One argument of a command that is printed to be pasted into a POSIX shell. */
public final class ShellWord {
    /** What {@link #of} makes, as a regular expression without groups. */
    public static final String PATTERN = "'(?:[^']|'\\\\'')*+'|\\S+";

    private ShellWord() {}

    /** In quotes, if a shell would take it apart or read it otherwise. */
    public static String of(Object value) {
        String text = value.toString();
        return text.matches("[\\p{L}0-9_.,:/=%+@-]+")
                ? text
                : "'" + text.replace("'", "'\\''") + "'";
    }

    /** What a shell makes of it. */
    public static String read(String word) {
        return word.length() > 1 && word.startsWith("'") && word.endsWith("'")
                ? word.substring(1, word.length() - 1).replace("'\\''", "'")
                : word;
    }
}
