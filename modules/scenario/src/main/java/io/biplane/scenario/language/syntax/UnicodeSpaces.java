package io.biplane.scenario.language.syntax;

import io.biplane.scenario.source.Problem;
import io.biplane.scenario.source.SourcePosition;

import org.jspecify.annotations.NullMarked;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds characters that look like a space, such as the no-break space of text copied from a web
 * page, where YAML needs a real one: in the indentation, and after a dash or a key's colon.
 */
@NullMarked
final class UnicodeSpaces {
    private static final String SPACE = "([\\p{Zs}&&[^ ]])";

    private static final Pattern IN_WORD = Pattern.compile("^(?:-|[\\w.-]+:)?" + SPACE);

    /** After the line's first key, or after a key of a flow mapping that precedes any quote. */
    private static final Pattern IN_LINE =
            Pattern.compile("^(?:[ -]*+(?:[\\w. -]++:)?|[^\"'#]*[{,] *+[\\w.]++:)" + SPACE);

    private UnicodeSpaces() {}

    /** Searches the text of a plain scalar that begins at {@code start}. */
    static Optional<Problem> inWord(SourcePosition start, String text) {
        return find(IN_WORD, start, text);
    }

    /** Searches the line that begins at {@code start}. */
    static Optional<Problem> inLine(SourcePosition start) {
        return find(IN_LINE, start, start.snippet());
    }

    private static Optional<Problem> find(Pattern pattern, SourcePosition start, String text) {
        Matcher matcher = pattern.matcher(text);
        if (!matcher.find()) {
            return Optional.empty();
        }
        int space = text.codePointAt(matcher.start(1));
        int column = start.column() + text.codePointCount(0, matcher.start(1));
        String name = String.valueOf(Character.getName(space)).toLowerCase(Locale.ROOT);
        return Optional.of(new Problem(
                new SourcePosition(start.file(), start.line(), column, start.snippet()),
                Problem.Kind.SYNTAX,
                String.format(
                        Locale.ROOT, "YAML does not read the %s (U+%04X) as a space", name, space),
                Optional.of("replace it with an ordinary space")));
    }
}
