package io.biplane.scenario.language.types;

import io.biplane.base.random.DrawOverride;
import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.schema.ScalarType;

import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An item of {@code decisions}: streams, perhaps some of their draws, and a value. */
public final class OverrideText {
    /** The groups have no names in a JSON Schema. */
    private static final String GROUPS =
            "(?<streams>[a-z][^@/=]*)(@(?<from>" + DurationText.PATTERN + "))?"
                    + "(/(?<first>[0-9]{1,18})(-(?<last>[0-9]{1,18}))?)?"
                    + "=((?<percent>100|[0-9]{1,2})%|(?<number>-?[0-9]{1,19}))";

    private static final String PATTERN = GROUPS.replaceAll("\\?<[a-z]+>", "");
    private static final String REMEDY =
            "tcp.n1-n2/17=1 overrides one random choice of a stream, tcp.n1-n2@4s/0=1 its"
                    + " first choice after a time, network.n1-n2/40-60=90% a range of choices, and"
                    + " buggify=0 all choices of all streams with that prefix; 'biplane replay"
                    + " --decisions all' lists a run's choices";

    /** Its type. */
    public static final ScalarType<DrawOverride> TYPE = ScalarType.text(
            "decision",
            "an override of random choices, such as tcp.n1-n2/17=1,"
                    + " network.n1-n2/40-60=90% or buggify=0",
            "tcp.n1-n2/17=1",
            PATTERN,
            (text, position) -> parse(text));

    private static final Pattern FORM = Pattern.compile(GROUPS);

    private OverrideText() {}

    private static DrawOverride parse(String text) throws BadValue {
        Matcher form = FORM.matcher(text);
        if (!form.matches()) {
            throw BadValue.shape("'" + text + "' is not an override of a random choice", REMEDY);
        }
        String streams = form.group("streams");
        OptionalLong from = form.group("from") == null
                ? OptionalLong.empty()
                : OptionalLong.of(DurationText.parse(form.group("from")));
        DrawOverride.Value value = form.group("percent") == null
                ? exact(form.group("number"))
                : new DrawOverride.Percent(Integer.parseInt(form.group("percent")));
        if (form.group("first") == null) {
            return new DrawOverride(streams, from, 0, Long.MAX_VALUE, value);
        }
        long first = Long.parseLong(form.group("first"));
        long last = form.group("last") == null ? first : Long.parseLong(form.group("last"));
        if (last < first) {
            throw BadValue.shape(
                    "the stretch of " + text + " runs backwards",
                    new DrawOverride(streams, from, last, first, value).toString());
        }
        return new DrawOverride(streams, from, first, last, value);
    }

    private static DrawOverride.Value exact(String number) throws BadValue {
        try {
            return new DrawOverride.Exact(Long.parseLong(number));
        } catch (NumberFormatException tooLong) {
            throw BadValue.shape(
                    "no random choice can be " + number, "100% is the greatest value of each");
        }
    }
}
