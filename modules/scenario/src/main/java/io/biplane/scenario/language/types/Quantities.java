package io.biplane.scenario.language.types;

import static io.biplane.scenario.language.schema.Shape.object;

import io.biplane.base.random.Latency;
import io.biplane.base.random.SimRandom;
import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.schema.ScalarType;
import io.biplane.scenario.model.Arrivals;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Numbers, most of them with units. */
public final class Quantities {
    /** A duration in nanoseconds. */
    public static final ScalarType<Long> DURATION = ScalarType.text(
                    "duration",
                    "a duration such as 500ms, 10s or 1m30s",
                    "10s",
                    DurationText.PATTERN,
                    (text, position) -> DurationText.parse(text))
            .drawnBy(Quantities::drawDuration);

    /** A duration in nanoseconds; empty for {@code auto}. */
    public static final ScalarType<OptionalLong> DURATION_OR_AUTO = ScalarType.text(
            "horizon",
            DURATION.describe() + ", or auto",
            "10s",
            "auto|" + DurationText.PATTERN,
            (text, _) -> text.equals("auto")
                    ? OptionalLong.empty()
                    : OptionalLong.of(DurationText.parse(text)));

    /** A duration with a sign, in nanoseconds. */
    public static final ScalarType<Long> SIGNED_DURATION = ScalarType.text(
                    "signed-duration",
                    "a duration with a sign, such as -200ms or +1s",
                    "200ms",
                    "[+-]?" + DurationText.PATTERN,
                    (text, position) -> signedDuration(text))
            .drawnBy(Quantities::drawDuration);

    /** The kernel's limit of factors and drifts. */
    private static final int MILLION = 1_000_000;

    private static final String PARTIAL_SHARE_PATTERN = "(99|([0-8]?[0-9]|9[0-8])(\\.[0-9]+)?)%";

    private static final String LATENCY_PATTERN =
            DurationText.PATTERN + "( ?(±|\\+-|\\.\\.) ?" + DurationText.PATTERN + ")?";

    /** A latency and its spread. */
    public static final ScalarType<Latency.Uniform> LATENCY = ScalarType.text(
            "latency",
            "a latency such as 1ms, 0.5ms ± 0.1ms (or +-), or 1ms..3ms",
            "0.5ms ± 0.1ms",
            LATENCY_PATTERN,
            (text, position) -> latency(text));

    /** Operations per second. */
    public static final ScalarType<Double> RATE = ScalarType.text(
                    "rate",
                    "a rate such as 500/s",
                    "500/s",
                    "[0-9]+(\\.[0-9]+)?/s",
                    (text, position) -> suffixed(text, "/s", "a rate", "500/s"))
            .drawnBy((from, to, random) -> drawNumber(from, to, random) + "/s");

    /** A share, as a fraction of 1. */
    public static final ScalarType<Double> SHARE = ScalarType.text(
                    "share",
                    "a percentage such as 1% or 0.5%",
                    "1%",
                    "(100|[0-9]{1,2}(\\.[0-9]+)?)%",
                    (text, position) -> share(text))
            .drawnBy(Quantities::drawShare);

    /** A share that leaves something over, as a fraction of 1. */
    public static final ScalarType<Double> PARTIAL_SHARE = ScalarType.text(
                    "partial-share",
                    "a percentage from 0% to 99%",
                    "60%",
                    PARTIAL_SHARE_PATTERN,
                    (text, position) -> partialShare(text))
            .drawnBy(Quantities::drawShare);

    /** Parts in a million, signed. */
    public static final ScalarType<Double> PPM = ScalarType.text(
                    "ppm",
                    "parts in a million, such as 200ppm or -50ppm",
                    "200ppm",
                    "[+-]?[0-9]+(\\.[0-9]+)?ppm",
                    (text, position) -> drift(text))
            .drawnBy((from, to, random) -> drawNumber(from, to, random) + "ppm");

    /** How long a fault makes something take: a latency, or another distribution than the even. */
    public static final ScalarType<Latency> DELAY = ScalarType.text(
            "delay",
            "a delay such as 1ms..3ms, normal(10ms ± 2ms), exponential(10ms), or '1ms or 200ms in 5%'",
            "10ms..50ms",
            String.join(
                    "|",
                    LATENCY_PATTERN,
                    "normal\\(" + DurationText.PATTERN + " ?(±|\\+-) ?" + DurationText.PATTERN
                            + "\\)",
                    "exponential\\(" + DurationText.PATTERN + "\\)",
                    DurationText.PATTERN + " or " + DurationText.PATTERN + " in "
                            + SHARE.pattern()),
            (text, position) -> delay(text));

    /** A whole number of percent. */
    public static final ScalarType<Integer> PERCENT = count("percent", 0, 100);

    /** Operations of one client of a load. */
    public static final ScalarType<Arrivals.Operations> OPERATIONS = ScalarType.text(
            "operations",
            "operations of a client, such as 3/17 or 3/17-40",
            "3/17-40",
            "[1-9][0-9]{0,4}/[1-9][0-9]{0,8}(-[1-9][0-9]{0,8})?",
            (text, position) -> operations(text));

    /** Seed of a run. */
    public static final ScalarType<Long> SEED = seed();

    /** A factor of at least 1. */
    public static final ScalarType<Double> FACTOR = factor();

    private Quantities() {}

    private static Arrivals.Operations operations(String text) throws BadValue {
        Matcher form = Pattern.compile("([1-9][0-9]{0,4})/([1-9][0-9]{0,8})(?:-([1-9][0-9]{0,8}))?")
                .matcher(text);
        if (!form.matches()) {
            throw BadValue.shape(
                    "'" + text + "' names no operations",
                    "3/17 is the 17th operation of client 3, 3/17-40 a stretch of them");
        }
        long first = Long.parseLong(form.group(2));
        long last = form.group(3) == null ? first : Long.parseLong(form.group(3));
        if (last < first) {
            throw BadValue.shape(
                    "the stretch " + text + " runs backwards",
                    form.group(1) + "/" + last + "-" + first);
        }
        return new Arrivals.Operations(Integer.parseInt(form.group(1)), first, last);
    }

    /** A whole number between two bounds. */
    public static ScalarType<Integer> count(String name, int min, int max) {
        String describe = "a whole number from " + min + " to " + max;
        return new ScalarType<>(
                name,
                describe,
                String.valueOf(Math.max(1, min)),
                object("type", "integer", "minimum", min, "maximum", max),
                "[0-9]+",
                (text, position) -> whole(text, describe, min, max),
                Optional.of((from, to, random) -> {
                    checkOrder(from, to);
                    return String.valueOf(random.between(from, to));
                }));
    }

    private static int whole(String text, String describe, int min, int max) throws BadValue {
        if (!text.matches("[+-]?[0-9]+")) {
            throw BadValue.shape("expected " + describe + ", found '" + text + "'");
        }
        try {
            int value = Integer.parseInt(text);
            if (value >= min && value <= max) {
                return value;
            }
        } catch (NumberFormatException tooLong) {
            throw BadValue.shape(text + " is not " + describe);
        }
        throw BadValue.shape(text + " is not " + describe);
    }

    private static ScalarType<Long> seed() {
        return new ScalarType<>(
                "seed",
                "a whole number from 0",
                "42",
                object("type", "integer", "minimum", 0, "maximum", Long.MAX_VALUE),
                "[0-9]+",
                (text, position) -> {
                    try {
                        if (text.matches("[0-9]+")) {
                            return Long.parseLong(text);
                        }
                    } catch (NumberFormatException tooLong) {
                        throw BadValue.shape(text + " does not fit into 63 bits");
                    }
                    throw BadValue.shape("'" + text + "' is no seed", "a whole number from 0");
                },
                Optional.empty());
    }

    private static double drift(String text) throws BadValue {
        double ppm = suffixed(text, "ppm", "a drift", "200ppm");
        if (Math.round(Math.abs(ppm)) >= MILLION) {
            throw BadValue.meaning(
                    "a drift is less than a million ppm either way; with -999999ppm a clock all but stands");
        }
        return ppm;
    }

    private static ScalarType<Double> factor() {
        return new ScalarType<>(
                "factor",
                "a factor of at least 1, such as 10",
                "10",
                object("type", "number", "minimum", 1),
                "[0-9]+(\\.[0-9]+)?",
                (text, position) -> {
                    boolean number = text.matches("[0-9]+(\\.[0-9]+)?");
                    if (!number || Double.parseDouble(text) < 1) {
                        throw BadValue.shape(
                                "'" + text + "' is no factor of at least 1",
                                "write 10 for ten times");
                    }
                    if (Double.parseDouble(text) > MILLION) {
                        throw BadValue.meaning("a factor is a million at most");
                    }
                    return Double.parseDouble(text);
                },
                Optional.of(Quantities::drawFactor));
    }

    private static long signedDuration(String text) throws BadValue {
        boolean signed = text.startsWith("-") || text.startsWith("+");
        long nanos = DurationText.parse(signed ? text.substring(1) : text);
        return text.startsWith("-") ? -nanos : nanos;
    }

    private static Latency delay(String text) throws BadValue {
        Matcher normal = Pattern.compile("normal\\((.+?) ?(?:±|\\+-) ?(.+)\\)").matcher(text);
        if (normal.matches()) {
            return Latency.normal(
                    DurationText.parse(normal.group(1)), DurationText.parse(normal.group(2)));
        }
        Matcher exponential = Pattern.compile("exponential\\((.+)\\)").matcher(text);
        if (exponential.matches()) {
            return new Latency.Exponential(DurationText.parse(exponential.group(1)));
        }
        Matcher two = Pattern.compile("(.+) or (.+) in (.+)").matcher(text);
        if (two.matches()) {
            return new Latency.Bimodal(
                    DurationText.parse(two.group(1)),
                    DurationText.parse(two.group(2)),
                    share(two.group(3)));
        }
        if (text.contains("(") || text.contains(" or ")) {
            throw BadValue.shape("'" + text + "' is no distribution", "write " + DELAY.describe());
        }
        return latency(text);
    }

    private static Latency.Uniform latency(String text) throws BadValue {
        for (String sign : List.of("±", "+-", "..")) {
            int at = text.indexOf(sign);
            if (at >= 0) {
                long first = DurationText.parse(text.substring(0, at).strip());
                long second =
                        DurationText.parse(text.substring(at + sign.length()).strip());
                return sign.equals("..") ? range(text, first, second) : spread(text, first, second);
            }
        }
        long only = DurationText.parse(text);
        return new Latency.Uniform(only, only);
    }

    private static Latency.Uniform range(String text, long min, long max) throws BadValue {
        if (max < min) {
            throw BadValue.meaning("the range '" + text + "' ends before it begins");
        }
        return new Latency.Uniform(min, max);
    }

    private static Latency.Uniform spread(String text, long mean, long spread) throws BadValue {
        if (spread > mean) {
            throw BadValue.meaning("the spread of '" + text + "' is larger than its middle");
        }
        return new Latency.Uniform(mean - spread, mean + spread);
    }

    private static double suffixed(String text, String suffix, String what, String example)
            throws BadValue {
        String number =
                text.endsWith(suffix) ? text.substring(0, text.length() - suffix.length()) : "";
        if (!number.matches("[+-]?[0-9]+(\\.[0-9]+)?")
                || suffix.equals("/s") && !Character.isDigit(number.charAt(0))) {
            throw BadValue.shape(
                    "'" + text + "' is not " + what + " with its unit", "write it like " + example);
        }
        return Double.parseDouble(number);
    }

    private static double share(String text) throws BadValue {
        if (!text.matches("(100|[0-9]{1,2}(\\.[0-9]+)?)%")) {
            throw BadValue.shape(
                    "'" + text + "' is no percentage from 0% to 100%", "write it like 1% or 0.5%");
        }
        return Double.parseDouble(text.substring(0, text.length() - 1)) / 100;
    }

    private static double partialShare(String text) throws BadValue {
        if (!text.matches(PARTIAL_SHARE_PATTERN)) {
            throw BadValue.shape(
                    "'" + text + "' is no percentage from 0% to 99%", "write it like 60%");
        }
        return share(text);
    }

    static void checkOrder(double from, double to) throws BadValue {
        if (to < from) {
            throw BadValue.meaning("the range ends before it begins");
        }
    }

    /** In hundredths of a percent; in millionths from a range of less than one. */
    private static String drawShare(Double from, Double to, SimRandom random) throws BadValue {
        checkOrder(from, to);
        int digits = to - from < 0.01 ? 6 : 2;
        double steps = 100 * StrictMath.pow(10, digits);
        long drawn = random.between(Math.round(from * steps), Math.round(to * steps));
        // Nothing at all is another thing than very little: 'burst' needs a loss.
        return BigDecimal.valueOf(Math.max(drawn, to > 0 ? 1 : 0), digits)
                        .stripTrailingZeros()
                        .toPlainString()
                + "%";
    }

    /** A factor of 1 does nothing, so a range that begins there is drawn above it. */
    private static String drawFactor(Double from, Double to, SimRandom random) throws BadValue {
        return drawNumber(from == 1 ? Math.min(1.01, to) : from, to, random);
    }

    /** A whole one between whole ends; otherwise in hundredths, or as fine as an end is written. */
    private static String drawNumber(Double from, Double to, SimRandom random) throws BadValue {
        checkOrder(from, to);
        int written = Math.max(decimals(from), decimals(to));
        int digits = written <= 0 ? 0 : Math.min(Math.max(written, 2), 6);
        double steps = StrictMath.pow(10, digits);
        long drawn = random.between(Math.round(from * steps), Math.round(to * steps));
        return BigDecimal.valueOf(drawn, digits).stripTrailingZeros().toPlainString();
    }

    private static int decimals(double number) {
        return BigDecimal.valueOf(number).stripTrailingZeros().scale();
    }

    /**
     * Draws in steps fit for reading: milliseconds from a range of seconds, else microseconds or
     * nanoseconds.
     */
    private static String drawDuration(Long from, Long to, SimRandom random) throws BadValue {
        checkOrder(from, to);
        long width = to - from;
        long step = width >= 1_000_000_000L ? 1_000_000L : width >= 1_000_000L ? 1_000L : 1L;
        return DurationText.print(from + step * random.between(0, width / step));
    }
}
