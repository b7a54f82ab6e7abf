package io.biplane.scenario.language.types;

import io.biplane.base.random.DrawOverride;
import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.schema.ScalarType;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An item of {@code decisions}: streams, perhaps some of their draws, and a value. */
public final class OverrideText {
    private static final String PATTERN = "([a-z][^/=]*)(/([0-9]{1,18})(-([0-9]{1,18}))?)?"
            + "=((100|[0-9]{1,2})%|-?[0-9]{1,19})";
    private static final String REMEDY = "tcp.n1-n2/17=1 is a value for one draw of a stream,"
            + " network.n1-n2/40-60=90% one for a stretch, buggify=0 one for all draws of all streams"
            + " that begin so; 'biplane replay --decisions all' lists a run's";

    /** Its type. */
    public static final ScalarType<DrawOverride> TYPE = ScalarType.text(
            "decision",
            "a value for draws, such as tcp.n1-n2/17=1, network.n1-n2/40-60=90% or buggify=0",
            "tcp.n1-n2/17=1",
            PATTERN,
            (text, position) -> parse(text));

    private static final Pattern FORM = Pattern.compile(PATTERN);

    private OverrideText() {}

    private static DrawOverride parse(String text) throws BadValue {
        Matcher form = FORM.matcher(text);
        if (!form.matches()) {
            throw BadValue.shape("'" + text + "' gives no draw a value", REMEDY);
        }
        String streams = form.group(1);
        DrawOverride.Value value = form.group(7) == null
                ? exact(form.group(6))
                : new DrawOverride.Percent(Integer.parseInt(form.group(7)));
        if (form.group(2) == null) {
            return DrawOverride.ofAll(streams, value);
        }
        long first = Long.parseLong(form.group(3));
        long last = form.group(5) == null ? first : Long.parseLong(form.group(5));
        if (last < first) {
            throw BadValue.shape(
                    "the stretch of " + text + " runs backwards",
                    new DrawOverride(streams, last, first, value).toString());
        }
        return new DrawOverride(streams, first, last, value);
    }

    private static DrawOverride.Value exact(String number) throws BadValue {
        try {
            return new DrawOverride.Exact(Long.parseLong(number));
        } catch (NumberFormatException tooLong) {
            throw BadValue.shape("no draw can be " + number, "100% is the greatest value of each");
        }
    }
}
