package io.biplane.scenario.source;

import java.util.Arrays;
import java.util.Objects;

/**
 * A place in a scenario file.
 *
 * @param file path as the user gave it
 * @param line from 1
 * @param column from 1, in code points
 * @param snippet the whole text of that line, without its end
 */
public record SourcePosition(String file, int line, int column, String snippet) {
    /** Stands for the file of what a flag has set. */
    public static final String COMMAND_LINE = "command line";

    public SourcePosition {
        Objects.requireNonNull(file, "file");
        Objects.requireNonNull(snippet, "snippet");
        if (line < 1 || column < 1) {
            throw new IllegalArgumentException(
                    "a position begins at 1:1, not " + line + ":" + column);
        }
    }

    /** Two lines that show the place: the text without secrets, and a caret under the column. */
    public String caret() {
        String shown = YamlSecrets.redact(snippet);
        int[] written = snippet.codePoints().toArray();
        int[] redacted = shown.codePoints().toArray();
        int firstChange = Arrays.mismatch(written, redacted);
        int indent = firstChange < 0 || column <= firstChange
                ? column - 1
                : Math.max(firstChange, column - 1 + redacted.length - written.length);
        return "    " + shown + "\n    " + " ".repeat(indent) + "^";
    }

    @Override
    public String toString() {
        return file + ":" + line + ":" + column;
    }
}
