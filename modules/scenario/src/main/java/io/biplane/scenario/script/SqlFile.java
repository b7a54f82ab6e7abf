package io.biplane.scenario.script;

import io.biplane.scenario.source.Note;
import io.biplane.scenario.source.Problem;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.sql.parse.Secrets;

import java.util.Locale;
import java.util.Optional;

/**
 * A SQL file of a scenario. Offsets are indexes into its text.
 *
 * @param name relative to the scenario, with forward slashes
 * @param position of its start: in the file that was read, or under its name if the scenario
 *     contains it
 */
public record SqlFile(String name, String text, SourcePosition position) {
    private static final int CONTEXT_CHARS = 80;

    private SourcePosition at(int offset) {
        int start = text.lastIndexOf('\n', offset - 1) + 1;
        int end = text.indexOf('\n', offset);
        return new SourcePosition(
                position.file(),
                line(offset),
                text.codePointCount(start, offset) + 1,
                withoutLiterals(start, end < 0 ? text.length() : end));
    }

    /** A line as it may be shown. The word before it may announce a password. */
    private String withoutLiterals(int start, int end) {
        String before = text.substring(Math.max(0, start - CONTEXT_CHARS), start);
        String context = before.strip().toUpperCase(Locale.ROOT).endsWith("PASSWORD")
                ? "ALTER USER u PASSWORD "
                : "";
        return Secrets.overwriteLiterals(context + text.substring(start, end))
                .substring(context.length());
    }

    /** Such as {@code pay.sql:4}; the same wherever the run is repeated. */
    public String place(int offset) {
        return name + ":" + line(offset);
    }

    private int line(int offset) {
        return (int) text.chars().limit(offset).filter(c -> c == '\n').count() + 1;
    }

    public Note note(int offset, String words) {
        return new Note(at(offset), words);
    }

    /** @param remedy empty for none */
    public Problem problem(int offset, String message, String remedy) {
        return new Problem(
                at(offset),
                Problem.Kind.MEANING,
                message,
                Optional.of(remedy).filter(words -> !words.isEmpty()));
    }
}
