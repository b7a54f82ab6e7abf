package io.biplane.scenario.language.types;

import io.biplane.scenario.expect.Scope;
import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.schema.ScalarType;
import io.biplane.scenario.language.schema.Suggestion;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Scopes of thresholds: {@code during drain for main with virtualized=true}. */
public final class Scopes {
    private static final List<String> WORDS = List.of(
            "overall",
            "during",
            "within",
            "before",
            "after",
            "for",
            "with",
            "always",
            "sometimes",
            "as_written");

    private static final String WINDOW = "overall|during " + Names.STEP + "|within "
            + DurationText.PATTERN + " of " + Names.STEP + "|before( (?!for |with )" + Names.STEP
            + ")?|after( (?!for |with )" + Names.STEP + ")?";

    private static final String PATTERN =
            "(" + WINDOW + ")( for " + Names.IN_CLUSTER + Names.NAME + ")?" + Names.WITH + "|for "
                    + Names.IN_CLUSTER + Names.NAME + Names.WITH + "|with [^ =]+(?:=.+)?";

    /** Its parts, each with a blank before it; a word of the language may be a step's id, too. */
    private static final Pattern PARTS =
            Pattern.compile("(?: (?:overall|during (?<during>" + Names.STEP + ")|within (?<limit>"
                    + DurationText.PATTERN + ") of (?<within>" + Names.STEP
                    + ")|(?<side>before|after)(?: (?!for |with )(?<step>" + Names.STEP
                    + "))?))?(?: for (?<cluster>" + Names.IN_CLUSTER
                    + Names.NAME
                    + "))?(?: with (?<variant>[^ =]+(?:=.+)?))?");

    /** A scope. */
    public static final ScalarType<Scope> SCOPE = ScalarType.text(
            "scope",
            "a scope such as during drain, within 10s of kill, before, after drain, overall, for "
                    + "main",
            "during drain",
            PATTERN,
            (text, position) -> scope(text));

    private Scopes() {}

    private static Scope scope(String text) throws BadValue {
        Matcher parts = PARTS.matcher(" " + text);
        if (!text.matches(PATTERN) || !parts.matches()) {
            throw unknown(text);
        }
        return new Scope(
                window(parts),
                Optional.ofNullable(parts.group("cluster")),
                Optional.ofNullable(parts.group("variant")));
    }

    private static Scope.Window window(Matcher parts) throws BadValue {
        if (parts.group("during") != null) {
            return new Scope.During(parts.group("during"));
        }
        if (parts.group("within") != null) {
            return new Scope.Within(
                    DurationText.parse(parts.group("limit")), parts.group("within"));
        }
        if (parts.group("side") == null) {
            return new Scope.Whole();
        }
        Optional<String> step = Optional.ofNullable(parts.group("step"));
        return parts.group("side").equals("before")
                ? new Scope.Before(step)
                : new Scope.After(step);
    }

    private static BadValue unknown(String text) {
        String first = text.split(" ", 2)[0];
        return BadValue.shape(
                "unknown key or scope '" + text + "' in expect"
                        + (WORDS.contains(first) ? "" : Suggestion.hint(first, WORDS)),
                "always, sometimes, as_written, overall, during <step>, within <duration> of <step>, before "
                        + "[<step>],"
                        + " after [<step>]; each may end in 'for <virtual cluster>' and 'with "
                        + "<key>=<value>' or 'with <variant>'");
    }
}
