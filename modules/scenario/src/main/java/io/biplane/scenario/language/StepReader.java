package io.biplane.scenario.language;

import io.biplane.scenario.language.bind.LiveNames;
import io.biplane.scenario.language.bind.ScenarioBinder;
import io.biplane.scenario.language.grammar.StepKeys;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.syntax.TreeReader;
import io.biplane.scenario.language.syntax.TreeWriter;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.Variant;
import io.biplane.scenario.source.Problem;
import io.biplane.scenario.timeline.Condition;
import io.biplane.scenario.timeline.Remedy;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.Target;
import io.biplane.scenario.timeline.TimelineStep;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads single steps of a timeline as a person types them while a scenario runs, by the language's
 * own reader: they are put behind the clusters and loads of that scenario.
 */
public final class StepReader {
    /** Keys that say what happens in a scenario, not what it happens to. */
    private static final List<String> STORY = List.of(
            "timeline",
            "expect",
            "compare",
            "variants",
            "faults",
            "omit",
            "from",
            "horizon",
            "max_horizon",
            "strict",
            ScenarioFile.LESSON);

    /** The longest there is: whoever types may go on behind the scenario's own. */
    private static final String HORIZON =
            "horizon: " + DurationText.print(DurationText.NANOS_MAX) + "\n";

    private static final Pattern HEAL =
            Pattern.compile("heal:?\\s+(?:\\{\\s*step:\\s*)?([^\\s{},]+)\\s*}?");

    private final String source;
    private final String world;
    private final Scenario run;
    private final LiveNames present;
    /** As typed, so that later ones can name them. */
    private final List<String> steps = new ArrayList<>();

    /** Those of them that do not take place. */
    private final List<TimelineStep> leftOut = new ArrayList<>();

    /** By what was typed: a condition asks again and again, and to read is to bind a scenario. */
    private final Map<String, List<Target>> targets = new TreeMap<>();

    private long lastMicros = -1;

    /**
     * A reader of steps for one run.
     *
     * @param source where they are typed, for messages
     * @param scenario text in block style, as {@link ScenarioFile#expanded} writes it
     * @param run what that comes to
     */
    public StepReader(String source, String scenario, Scenario run) {
        this(source, scenario, run, LiveNames.NONE);
    }

    /**
     * The same, where steps may also name the virtual clusters, tables and ranges that
     * {@code present} has by then.
     */
    public StepReader(String source, String scenario, Scenario run, LiveNames present) {
        this.source = source;
        // Earlier steps are read again with each new one, so a dropped table stays known.
        this.present = present.remembered();
        this.world = withoutStory(scenario);
        this.run = run;
    }

    private static String withoutStory(String scenario) {
        StringBuilder kept = new StringBuilder();
        boolean isStory = false;
        for (String line : scenario.split("\n")) {
            boolean isKey = !line.isEmpty() && Character.isLetter(line.charAt(0));
            if (isKey) {
                isStory = STORY.contains(line.substring(0, line.indexOf(':')));
            }
            kept.append(isStory ? "" : line + "\n");
        }
        return kept.toString();
    }

    /**
     * One step. It is called {@code fault-1} and so on, unless a step of the scenario is.
     *
     * @param atNanos when it begins, since the run's zero; no earlier than the one before
     * @param typed {@code kill n2}, or as in a file: {@code isolate: { node: n1 }, for: 10s}; it
     *     may heal a step of the scenario, too
     * @throws InvalidScenario with what is wrong with it
     */
    public TimelineStep read(long atNanos, String typed) throws InvalidScenario {
        String id = IntStream.iterate(1, number -> number + 1)
                .mapToObj(number -> "fault-" + number)
                .filter(name -> run.steps(name).isEmpty())
                .skip(steps.size())
                .findFirst()
                .orElseThrow();
        return read(id, atNanos, typed);
    }

    /**
     * The same, with an id that no other step of the run has.
     *
     * @throws InvalidScenario with what is wrong with it
     */
    public TimelineStep read(String id, long atNanos, String typed) throws InvalidScenario {
        Optional<String> healed = healedBy(typed)
                .filter(name -> run.timeline().stream().anyMatch(step -> step.isCalled(name)));
        if (healed.isPresent()) {
            // The steps of the scenario are not among those that it is read behind.
            TimelineStep all = append(id, atNanos, "heal");
            return new TimelineStep(
                    id, id, all.trigger(), new Remedy.Heal(healed), all.forNanos(), all.position());
        }
        return append(id, atNanos, bare(typed));
    }

    /**
     * Takes note of a step that does not take place. Later ones may name it, and are not refused
     * for what it would have done to a node.
     *
     * @throws InvalidScenario with what is wrong with it
     */
    public TimelineStep leaveOut(String id, long atNanos, String typed) throws InvalidScenario {
        TimelineStep step = read(id, atNanos, typed);
        leftOut.add(step);
        return step;
    }

    /** The name of the step that a typed one heals; empty if it is no heal of one step. */
    public static Optional<String> healedBy(String typed) {
        Matcher heal = HEAL.matcher(bare(typed));
        return heal.matches() ? Optional.of(heal.group(1)) : Optional.empty();
    }

    private static String bare(String typed) {
        return typed.strip().replaceFirst("^\\{(.*)}$", "$1").strip();
    }

    private TimelineStep append(String id, long atNanos, String typed) throws InvalidScenario {
        String[] words = typed.split("\\s+", 2);
        String verb = words[0].endsWith(":") ? words[0] : words[0] + ":";
        String what = words.length > 1 ? words[1] : verb.equals("heal:") ? "all" : "";
        refuseTrigger("{ " + verb + " " + what + " }");
        // One after another, so that a later one can heal an earlier one.
        long micros = Math.max(atNanos / 1_000, lastMicros + 1);
        String step = "  - { at: " + micros + "us, id: " + id + ", " + verb + " " + what + " }\n";
        TimelineStep read = parse(steps, step);
        steps.add(step);
        lastMicros = micros;
        return read;
    }

    private void refuseTrigger(String step) throws InvalidScenario {
        Optional<Tree> tree = TreeReader.read(source, step, new ArrayList<>());
        for (String key : tree.map(Tree::keys).orElse(List.of())) {
            if (StepKeys.TRIGGERS.contains(key) || key.equals(StepKeys.ID.name())) {
                throw new InvalidScenario(
                        List.of(
                                new Problem(
                                        tree.get().at(key).orElseThrow().position(),
                                        Problem.Kind.SHAPE,
                                        "this step begins now, once, and is given its id: it takes no '"
                                                + key + "'",
                                        Optional.of(
                                                "leave it out, or write the step into the timeline of a scenario"))));
            }
        }
    }

    /**
     * Nodes as a step names them: {@code n2}, {@code leaseholder(main.kv)}, {@code [n1, n2]}.
     *
     * @throws InvalidScenario with what is wrong with them
     */
    public List<Target> targets(String typed) throws InvalidScenario {
        if (!targets.containsKey(typed)) {
            // Without the steps before: who is down has a name, too.
            String step = "  - { at: 0s, id: targets, pause: " + typed + " }\n";
            targets.put(typed, parse(List.of(), step).verb().sides().get(0));
        }
        return targets.get(typed);
    }

    /**
     * A state as {@code when} names it: {@code drained(n3)}.
     *
     * @throws InvalidScenario with what is wrong with it
     */
    public Condition condition(String typed) throws InvalidScenario {
        String when =
                TreeWriter.flow(new Tree.Scalar(typed, false, run.heading().position()));
        String step = "  - { when: " + when + ", id: state, mark: state }\n";
        return ((StepTrigger.When) parse(List.of(), step).trigger()).condition();
    }

    private TimelineStep parse(List<String> before, String step) throws InvalidScenario {
        String text = world + HORIZON + "timeline:\n" + String.join("", before) + step;
        List<Problem> problems = new ArrayList<>();
        ReadContext context = new ReadContext(run.seed());
        ScenarioBinder binder = new ScenarioBinder(
                new ScenarioBinder.Identity(
                        run.name(), run.seed(), Variant.ONLY, List.of(Variant.ONLY)),
                context,
                Stream.concat(run.timeline().stream(), leftOut.stream()).toList(),
                present);
        Optional<Scenario> read =
                TreeReader.read(source, text, problems).map(binder::expand).flatMap(binder::bind);
        problems.addAll(context.problems());
        if (read.isEmpty() || !problems.isEmpty()) {
            throw new InvalidScenario(
                    problems.stream().distinct().sorted(Problem.IN_FILE_ORDER).toList());
        }
        List<TimelineStep> timeline = read.get().timeline();
        return timeline.get(timeline.size() - 1);
    }
}
