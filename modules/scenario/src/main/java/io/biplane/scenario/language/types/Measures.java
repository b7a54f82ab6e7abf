package io.biplane.scenario.language.types;

import static io.biplane.scenario.language.schema.Shape.object;

import io.biplane.scenario.expect.Bound;
import io.biplane.scenario.expect.Check;
import io.biplane.scenario.expect.Coverage;
import io.biplane.scenario.expect.FeedMetric;
import io.biplane.scenario.expect.LoadMetric;
import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.expect.StreamMetric;
import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.schema.ScalarType;
import io.biplane.scenario.language.schema.Suggestion;
import io.biplane.scenario.source.SourcePosition;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks, coverage, metrics and bounds. */
public final class Measures {
    private static final String DEMAND = "(not |maybe not )?";
    private static final Map<String, Check.Kind> CHECKS = checks();
    private static final Map<String, Coverage.Word> COVERAGE =
            Names.wordsOf(Coverage.Word.values());
    private static final Map<String, LoadMetric> LOAD_METRICS = Names.wordsOf(LoadMetric.values());
    private static final Map<String, StreamMetric> STREAM_METRICS =
            Names.wordsOf(StreamMetric.values());
    private static final Map<String, FeedMetric> FEED_METRICS = Names.wordsOf(FeedMetric.values());
    private static final Map<String, Bound.Comparison> COMPARISONS = comparisons();

    private static final String NUMBER = "[0-9]+(\\.[0-9]+)?";
    private static final String EVENT = "event\\(" + ConditionText.KIND + "\\)";
    private static final String COUNT = "count\\(" + ConditionText.KIND + "\\)";

    private static final String OF_STREAM =
            Names.NAME + "\\.(" + String.join("|", STREAM_METRICS.keySet()) + ")";
    private static final String OF_FEEDS = Metric.OfFeeds.WORD + "(\\.[A-Za-z0-9_-]+)?\\.("
            + String.join("|", FEED_METRICS.keySet()) + ")";
    private static final String METRIC_PATTERN = Names.NAME + "(\\.[a-z0-9_-]+){0,2}\\.("
            + String.join("|", LOAD_METRICS.keySet()) + ")"
            + "|" + OF_STREAM + "|" + OF_FEEDS + "|duration|" + Metric.RangesWithoutQuorum.WORD
            + "|"
            + Metric.RangesLost.WORD + "|" + Metric.UnderreplicatedTime.WORD + "|" + COUNT + "|"
            + String.join("|", COVERAGE.keySet());

    private static final String BOUND_PATTERN =
            "((<=|>=|<|>|=|at least|at most|less than|more than|exactly) ?)?("
                    + NUMBER + "|" + NUMBER + "/s|" + NUMBER + "%|" + NUMBER + "x before|"
                    + DurationText.PATTERN + ")";

    /** A number with the unit of some metric. */
    static final String ABSOLUTE_VALUE = "(" + NUMBER + "(/s|%)?|" + DurationText.PATTERN + ")";

    private static final Pattern BOUND_PARTS =
            Pattern.compile("(<=|>=|<|>|=|at least|at most|less than|more than|exactly)? ?(.*)");

    /** An item of {@code always}. */
    public static final ScalarType<Check> CHECK = ScalarType.text(
                    "check",
                    "a check such as raft_safety or linearizable(kv)",
                    "raft_safety",
                    checkPattern(),
                    Measures::check)
            .withSchema(OwnClasses.pattern(checkPattern() + "|" + DEMAND + OwnClasses.NAME + "\\("
                    + Names.NAME + "\\)" + Names.WITH));

    /** An item of {@code sometimes}. */
    public static final ScalarType<Coverage> COVERED = ScalarType.text(
            "coverage",
            "something that happens, such as lease_transferred or event(kv.redirect)",
            "lease_transferred",
            "(" + String.join("|", COVERAGE.keySet()) + "|" + EVENT + ")" + Names.WITH,
            Measures::coverage);

    /** A key of a scope. */
    public static final ScalarType<Metric> METRIC = ScalarType.text(
            "metric",
            "a metric such as kv.p99, kv.read.errors, lease_transferred or duration",
            "kv.p99",
            METRIC_PATTERN,
            (text, position) -> metric(text));

    /** What a metric is held against. */
    public static final ScalarType<BoundText> BOUND = bound();

    private Measures() {}

    private static Map<String, Check.Kind> checks() {
        Map<String, Check.Kind> checks = Names.wordsOf(Check.Kind.values());
        checks.remove(Check.Kind.OWN.word());
        checks.remove(Check.Kind.SQL.word());
        return checks;
    }

    private static String checkPattern() {
        List<String> forms = new ArrayList<>();
        for (Check.Kind kind : CHECKS.values()) {
            forms.add(kind.word() + (kind.needsLoad() ? "\\(" + Names.NAME + "\\)" : ""));
        }
        return DEMAND + "(" + String.join("|", forms) + ")" + Names.WITH;
    }

    private static Check check(String text, SourcePosition position) throws BadValue {
        Matcher call = Pattern.compile(DEMAND + "([^( ]*)(?:\\((.*?)\\))?(?: with ([^ =]+=.+))?")
                .matcher(text);
        boolean parsed = call.matches();
        Optional<String> ownClass = Optional.of(parsed ? call.group(2) : "")
                .filter(name -> name.matches(OwnClasses.NAME));
        Check.Kind kind =
                ownClass.isPresent() ? Check.Kind.OWN : parsed ? CHECKS.get(call.group(2)) : null;
        if (kind == null) {
            throw BadValue.shape(
                    "unknown check '" + text + "'" + Suggestion.hint(text, CHECKS.keySet()),
                    "known: " + String.join(", ", CHECKS.keySet())
                            + "; sql: <query>; or a class of your own, with its package");
        }
        Optional<String> load = Optional.ofNullable(call.group(3));
        if (kind.needsLoad() != load.isPresent()) {
            throw BadValue.shape(
                    kind.needsLoad()
                            ? "check '" + call.group(2) + "' has to say of which load"
                            : "check '" + call.group(2) + "' takes nothing in parentheses",
                    "write " + call.group(2) + (kind.needsLoad() ? "(<load>)" : ""));
        }
        if (load.isPresent()) {
            Names.NAME_TYPE.parser().parse(load.get(), position);
        }
        String prefix = Objects.requireNonNullElse(call.group(1), "");
        Check.Demand demand = Arrays.stream(Check.Demand.values())
                .filter(one -> one.prefix().equals(prefix))
                .findFirst()
                .orElseThrow();
        return new Check(
                kind,
                ownClass,
                Optional.empty(),
                load,
                demand,
                Optional.ofNullable(call.group(4)),
                position,
                false);
    }

    private static Coverage coverage(String text, SourcePosition position) throws BadValue {
        int with = text.indexOf(" with ");
        String label = with < 0 ? text : text.substring(0, with);
        Optional<String> variant = Optional.of(text.substring(label.length()))
                .filter(rest -> rest.matches(Names.WITH) && !rest.isEmpty())
                .map(rest -> rest.substring(" with ".length()));
        if (with >= 0 && variant.isEmpty()) {
            throw BadValue.shape(
                    "'" + text + "' names no variant", "write " + label + " with version=25.2");
        }
        if (COVERAGE.containsKey(label)) {
            return new Coverage(label, COVERAGE.get(label).stateChange(), variant, position);
        }
        if (label.matches(EVENT)) {
            String kind = label.substring("event(".length(), label.length() - 1);
            return new Coverage(label, ConditionText.kind(kind), variant, position);
        }
        throw BadValue.shape(
                "unknown coverage '" + text + "'" + Suggestion.hint(text, COVERAGE.keySet()),
                "known: " + String.join(", ", COVERAGE.keySet()) + ", event(<kind>)");
    }

    private static Metric metric(String text) throws BadValue {
        if (text.equals("duration")) {
            return new Metric.StepDuration();
        }
        if (text.equals(Metric.RangesWithoutQuorum.WORD)) {
            return new Metric.RangesWithoutQuorum();
        }
        if (text.equals(Metric.RangesLost.WORD)) {
            return new Metric.RangesLost();
        }
        if (text.equals(Metric.UnderreplicatedTime.WORD)) {
            return new Metric.UnderreplicatedTime();
        }
        if (COVERAGE.containsKey(text)) {
            return new Metric.OfEvents(text, COVERAGE.get(text).stateChange());
        }
        if (text.matches(COUNT)) {
            String kind = text.substring("count(".length(), text.length() - 1);
            return new Metric.OfEvents(text, ConditionText.kind(kind));
        }
        if (text.matches(OF_FEEDS)) {
            String[] parts = text.split("\\.", -1);
            return new Metric.OfFeeds(
                    Optional.of(parts[1]).filter(_ -> parts.length > 2),
                    FEED_METRICS.get(parts[parts.length - 1]));
        }
        if (text.matches(OF_STREAM)) {
            String[] parts = text.split("\\.", 2);
            return new Metric.OfStream(parts[0], STREAM_METRICS.get(parts[1]));
        }
        if (text.matches(METRIC_PATTERN)) {
            String[] parts = text.split("\\.");
            return new Metric.OfLoad(
                    parts[0],
                    parts.length > 2
                            ? Optional.of(
                                    text.substring(text.indexOf('.') + 1, text.lastIndexOf('.')))
                            : Optional.empty(),
                    LOAD_METRICS.get(parts[parts.length - 1]));
        }
        throw unknownMetric(text);
    }

    private static BadValue unknownMetric(String text) {
        boolean dotted = text.contains(".");
        String last = text.substring(text.lastIndexOf('.') + 1);
        List<String> plain = new ArrayList<>(COVERAGE.keySet());
        plain.addAll(List.of("duration", Metric.RangesLost.WORD, Metric.RangesWithoutQuorum.WORD));
        String hint = dotted
                ? Suggestion.nearest(
                                last,
                                text.startsWith(Metric.OfFeeds.WORD + ".")
                                        ? List.copyOf(FEED_METRICS.keySet())
                                        : Stream.concat(
                                                        LOAD_METRICS.keySet().stream(),
                                                        STREAM_METRICS.keySet().stream())
                                                .toList())
                        .filter(word -> !word.equals(last))
                        .map(word -> " (did you mean '"
                                + text.substring(0, text.length() - last.length()) + word + "'?)")
                        .orElse("")
                : Suggestion.hint(text, plain);
        return BadValue.shape(
                "unknown metric '" + text + "'" + hint,
                "<load>.<metric> with " + String.join(", ", LOAD_METRICS.keySet())
                        + "; <stream>.<metric> with " + String.join(", ", STREAM_METRICS.keySet())
                        + "; changefeed.<metric> with " + String.join(", ", FEED_METRICS.keySet())
                        + "; or duration, count(<kind>), or a word of 'sometimes'");
    }

    private static Map<String, Bound.Comparison> comparisons() {
        Map<String, Bound.Comparison> words = new LinkedHashMap<>();
        words.put("<=", Bound.Comparison.AT_MOST);
        words.put(">=", Bound.Comparison.AT_LEAST);
        words.put("<", Bound.Comparison.LESS);
        words.put(">", Bound.Comparison.MORE);
        words.put("=", Bound.Comparison.EQUAL);
        words.put("at least", Bound.Comparison.AT_LEAST);
        words.put("at most", Bound.Comparison.AT_MOST);
        words.put("less than", Bound.Comparison.LESS);
        words.put("more than", Bound.Comparison.MORE);
        words.put("exactly", Bound.Comparison.EQUAL);
        return words;
    }

    private static ScalarType<BoundText> bound() {
        Map<String, Object> schema = object(
                "anyOf",
                List.of(
                        object("type", "number", "minimum", 0),
                        object("type", "string", "pattern", "^(" + BOUND_PATTERN + ")$")));
        return ScalarType.text(
                        "bound",
                        "a bound such as 0, < 400ms, at least 99% or < 1.5x before",
                        "< 400ms",
                        BOUND_PATTERN,
                        (words, position) -> boundText(words))
                .withSchema(schema);
    }

    private static BoundText boundText(String text) throws BadValue {
        Matcher parts = BOUND_PARTS.matcher(text);
        if (!text.matches(BOUND_PATTERN) || !parts.matches()) {
            throw badBound(text);
        }
        Bound.Comparison comparison =
                parts.group(1) == null ? Bound.Comparison.EQUAL : COMPARISONS.get(parts.group(1));
        String value = parts.group(2);
        String normal = comparison.sign() + " " + value;
        if (value.endsWith("x before")) {
            double factor = Double.parseDouble(value.substring(0, value.indexOf('x')));
            return new BoundText(comparison, Optional.empty(), factor, normal);
        }
        return new BoundText(comparison, Optional.of(unit(value)), number(value), normal);
    }

    private static Metric.Unit unit(String value) {
        if (value.endsWith("%")) {
            return Metric.Unit.PERCENT;
        }
        if (value.endsWith("/s")) {
            return Metric.Unit.RATE;
        }
        return value.matches(NUMBER) ? Metric.Unit.COUNT : Metric.Unit.DURATION;
    }

    private static double number(String value) throws BadValue {
        return switch (unit(value)) {
            case PERCENT -> Double.parseDouble(value.substring(0, value.length() - 1));
            case RATE -> Double.parseDouble(value.substring(0, value.length() - 2));
            case COUNT -> Double.parseDouble(value);
            case DURATION -> DurationText.parse(value);
        };
    }

    private static BadValue badBound(String text) {
        try {
            DurationText.parse(text.replaceFirst("^[<>=]+ ?", ""));
        } catch (BadValue notADuration) {
            String message = notADuration.getMessage();
            if (message.startsWith("unknown unit")) {
                return BadValue.shape(
                        message, "write it like < 400ms, 0, at least 99% or < 1.5x before");
            }
        }
        return BadValue.shape(
                "'" + text + "' is no bound",
                "write it like 0, < 400ms, at least 99% or < 1.5x before");
    }
}
