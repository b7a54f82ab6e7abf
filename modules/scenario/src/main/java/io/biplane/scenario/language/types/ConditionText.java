package io.biplane.scenario.language.types;

import io.biplane.scenario.expect.Bound;
import io.biplane.scenario.expect.ChangeKinds;
import io.biplane.scenario.expect.FeedMetric;
import io.biplane.scenario.expect.LoadMetric;
import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.expect.StreamMetric;
import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.schema.ScalarType;
import io.biplane.scenario.language.schema.Suggestion;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.scenario.timeline.Condition;
import io.biplane.scenario.timeline.StreamPhase;
import io.biplane.scenario.timeline.Target;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** States a step can wait for. */
public final class ConditionText {
    static final String KIND = "(fault\\.)?[a-z]+\\.[a-z_]+";

    private static final Map<String, Condition.NodeState> STATES =
            Names.wordsOf(Condition.NodeState.values());

    private static final Map<String, StreamPhase> PHASES = Names.wordsOf(StreamPhase.values());

    private static final String SIGN = "(?:<=|>=|<|>|=)";
    private static final String WORDS = "(?:at least|at most|less than|more than|exactly)";

    private static final String PATTERN = "(" + String.join("|", STATES.keySet()) + ")\\(("
            + TargetText.TARGET_PATTERN + ")\\)"
            + "|finalized\\(" + Names.IN_CLUSTER + Names.NAME + "( (" + Names.VERSION.pattern()
            + "))?\\)"
            + "|all_binaries\\((" + Names.VERSION.pattern() + ")\\)"
            + "|staged\\(" + TargetText.TABLE_PATTERN + "\\)"
            + "|event\\(" + KIND + "\\)" + "|" + Names.NAME + "\\.("
            + String.join("|", PHASES.keySet()) + ")"
            + "|(" + Measures.METRIC.pattern() + ")( ?" + SIGN + "| " + WORDS + ") ?"
            + Measures.ABSOLUTE_VALUE;

    /** A metric and its bound, neither of them checked yet. */
    private static final Pattern COMPARISON =
            Pattern.compile("([^ <>=]+) *((?:" + SIGN + "|(?<= )" + WORDS + ").*)");

    private static final Pattern CALL = Pattern.compile("([a-z_]+)\\((.*)\\)");

    /** A state. */
    public static final ScalarType<Condition> CONDITION = ScalarType.text(
            "condition",
            "a state such as dead(n3), drained(n3), finalized(main) or event(lease.acquired), or a comparison such as kv.unavailable > 60s",
            "dead(n3)",
            PATTERN,
            ConditionText::condition);

    private ConditionText() {}

    /**
     * A kind of state change; one that is misspelt would never happen, and count as 0.
     *
     * @throws BadValue when there is no such kind
     */
    public static String kind(String text) throws BadValue {
        if (text.startsWith("fault.") && !ChangeKinds.OF_FAULTS.contains(text)) {
            throw BadValue.meaning("of the events of faults a file can name "
                    + String.join(" and ", ChangeKinds.OF_FAULTS) + ", not '" + text
                    + "'; for what a step does, name the step");
        }
        return ChangeKinds.OF_FAULTS.contains(text) ? text : kind(text, ChangeKinds.ALL);
    }

    /**
     * The same for whoever knows more kinds than the language does.
     *
     * @throws BadValue when it is none of them
     */
    public static String kind(String text, List<String> known) throws BadValue {
        if (!known.contains(text)) {
            throw BadValue.meaning(
                    "unknown kind of event '" + text + "'" + Suggestion.hint(text, known)
                            + "; docs/reference/state-changes.md lists them");
        }
        return text;
    }

    private static Condition condition(String text, SourcePosition position) throws BadValue {
        Matcher comparison = COMPARISON.matcher(text);
        if (comparison.matches()) {
            return ofMetric(comparison.group(1), comparison.group(2), position);
        }
        if (text.contains(".") && text.matches(Measures.METRIC.pattern())) {
            throw BadValue.shape(
                    "'" + text + "' is a metric, and needs a bound",
                    "write it like kv.unavailable > 60s");
        }
        if (text.matches(Names.NAME + "\\.[a-z_]+")) {
            return phase(text, position);
        }
        Matcher call = CALL.matcher(text);
        if (!call.matches()) {
            throw unknown(text, text);
        }
        String argument = call.group(2);
        switch (call.group(1)) {
            case "finalized":
                return finalized(argument, position);
            case "all_binaries":
                return new Condition.AllBinaries(
                        Names.VERSION.parser().parse(argument, position), position);
            case "staged":
                return new Condition.Staged(
                        TargetText.TABLE.parser().parse(argument, position), position);
            case "event":
                if (!argument.matches(KIND)) {
                    throw BadValue.shape(
                            "'" + argument + "' is no kind of event",
                            "two words, as in lease.acquired");
                }
                return new Condition.Event(kind(argument), position);
            default:
                if (!STATES.containsKey(call.group(1))) {
                    throw unknown(call.group(1), text);
                }
                Target node = TargetText.target(argument, position);
                if (node instanceof Target.Group group
                        && group.kind() == Target.GroupKind.ANY_MINORITY) {
                    throw BadValue.meaning(
                            "any_minority is chosen at random for a verb, and has no state; name the"
                                    + " nodes, or write any_node");
                }
                if (node instanceof Target.OfRange role
                        && role.role() != Target.RangeRole.LEASEHOLDER
                        && STATES.get(call.group(1)) == Condition.NodeState.DOWN) {
                    throw BadValue.meaning(
                            "a node that is down is no leader or follower; name it, or write down(any_node)");
                }
                return new Condition.Node(node, STATES.get(call.group(1)), position);
        }
    }

    private static Condition ofMetric(String name, String limit, SourcePosition position)
            throws BadValue {
        Metric metric = Measures.METRIC.parser().parse(name, position);
        BoundText bound = Measures.BOUND.parser().parse(limit, position);
        boolean isKnownOnlyAtEnd = switch (metric) {
            case Metric.OfLoad load -> load.metric() == LoadMetric.TIME_TO_RECOVER;
            case Metric.OfStream stream -> stream.metric() != StreamMetric.LAG;
            case Metric.OfFeeds feeds -> feeds.metric() == FeedMetric.DELAY;
            case Metric.StepDuration _, Metric.RangesLost _ -> true;
            case Metric.OfEvents _, Metric.RangesWithoutQuorum _, Metric.UnderreplicatedTime _ ->
                false;
        };
        if (isKnownOnlyAtEnd) {
            throw BadValue.meaning("a step cannot wait for '" + name
                    + "', which is known only at the end of the run; write it under 'expect'");
        }
        if (!bound.unit().equals(Optional.of(metric.unit()))) {
            throw BadValue.shape(
                    "'" + name + "' is " + metric.unit().words() + ", so '" + limit
                            + "' cannot be its bound",
                    "write it like " + metric.unit().example());
        }
        return new Condition.OfMetric(
                metric,
                new Bound.Absolute(bound.comparison(), bound.value(), bound.text()),
                position);
    }

    private static Condition phase(String text, SourcePosition position) throws BadValue {
        String[] parts = text.split("\\.", 2);
        if (!PHASES.containsKey(parts[1])) {
            throw BadValue.shape(
                    "'" + parts[1] + "' is no phase of a stream"
                            + Suggestion.hint(parts[1], PHASES.keySet()),
                    "known: " + String.join(", ", PHASES.keySet()));
        }
        return new Condition.OfStream(parts[0], PHASES.get(parts[1]), position);
    }

    private static Condition finalized(String argument, SourcePosition position) throws BadValue {
        String[] parts = argument.split(" ", 2);
        String name = Names.VIRTUAL_CLUSTER.parser().parse(parts[0], position);
        return new Condition.Finalized(
                name,
                parts.length == 1
                        ? Optional.empty()
                        : Optional.of(Names.VERSION.parser().parse(parts[1], position)),
                position);
    }

    private static BadValue unknown(String word, String text) {
        return BadValue.shape(
                "'" + text + "' is no state to wait for" + Suggestion.hint(word, words()),
                "known: " + String.join("(…), ", words()) + "(…)");
    }

    private static List<String> words() {
        List<String> words = new ArrayList<>(STATES.keySet());
        words.add("finalized");
        words.add("all_binaries");
        words.add("staged");
        words.add("event");
        return words;
    }
}
