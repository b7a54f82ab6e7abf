package io.biplane.scenario.lesson;

import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.language.schema.Fields;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.syntax.TreeReader;
import io.biplane.scenario.language.syntax.TreeWriter;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.scenario.model.Arrivals;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.source.Problem;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A lesson file without mistakes.
 *
 * @param scenario for the seed that the file was read with; its loads outlast its horizon
 * @param expanded the scenario as {@link ScenarioFile#expanded} writes it, followed by the lesson;
 *     itself a lesson file, which a recording keeps
 */
public record LessonFile(Scenario scenario, Lesson lesson, String expanded) {
    /**
     * Checks the text of a file.
     *
     * @param file path for positions, and for the lesson's name
     * @return empty if the text is not YAML or has no key {@code lesson}
     * @throws InvalidScenario with the mistakes of both its scenario and its lesson
     */
    public static Optional<LessonFile> parse(String file, String text, Overrides overrides)
            throws InvalidScenario {
        return parse(file, text, () -> ScenarioFile.parse(file, text, overrides));
    }

    /** The same of a file on disk, which may name SQL files beside it. */
    public static Optional<LessonFile> parseAt(Path path, String text, Overrides overrides)
            throws InvalidScenario {
        return parse(
                path.toString(),
                text,
                () -> ScenarioFile.parseAt(path, path.toString(), text, overrides));
    }

    private interface ScenarioReader {
        ScenarioFile read() throws InvalidScenario;
    }

    private static Optional<LessonFile> parse(String file, String text, ScenarioReader reader)
            throws InvalidScenario {
        Optional<Tree.Entry> section = TreeReader.read(file, text, new ArrayList<>())
                .flatMap(tree -> tree instanceof Tree.Mapping mapping
                        ? mapping.entry(ScenarioFile.LESSON)
                        : Optional.empty());
        if (section.isEmpty()) {
            return Optional.empty();
        }
        ReadContext context = new ReadContext(0);
        Optional<Fields> fields = LessonKeys.LESSON.read(section.get().value(), context);
        ScenarioFile scenarioFile;
        try {
            scenarioFile = reader.read();
        } catch (InvalidScenario invalid) {
            invalid.problems().forEach(context::report);
            throw invalid(context);
        }
        List<Scenario> variants = scenarioFile.scenarios(scenarioFile.seed());
        Scenario scenario = variants.get(0);
        if (variants.size() > 1 || scenario.clusters().size() > 2) {
            context.report(
                    section.get().key().position(),
                    Problem.Kind.MEANING,
                    "a lesson has one variant, and one or two clusters",
                    "leave 'compare' out, and compare two clusters instead");
        }
        if (!context.problems().isEmpty()) {
            throw invalid(context);
        }
        String expanded = scenarioFile.expanded(scenarioFile.seed());
        Lesson lesson = new LessonBinder(scenario, expanded, context).bind(fields.orElseThrow());
        if (!context.problems().isEmpty()) {
            throw invalid(context);
        }
        Tree own = new Tree.Mapping(List.of(section.get()), section.get().key().position());
        return Optional.of(new LessonFile(
                withEndlessLoads(scenario), lesson, expanded + TreeWriter.write(own)));
    }

    /** A student may take any time, and goals need the loads. */
    private static Scenario withEndlessLoads(Scenario scenario) {
        return new Scenario(
                scenario.heading(),
                scenario.seed(),
                scenario.variant(),
                scenario.times(),
                scenario.clusters(),
                scenario.environment(),
                scenario.streams(),
                scenario.setUp(),
                scenario.loads().stream()
                        .map(load ->
                                load.arrivals().untilNanos() < scenario.times().horizonNanos()
                                        ? load
                                        : endless(load))
                        .toList(),
                scenario.timeline(),
                scenario.expectations(),
                scenario.omitted());
    }

    private static LoadSpec endless(LoadSpec load) {
        Arrivals own = load.arrivals();
        return new LoadSpec(
                load.name(),
                load.virtualCluster(),
                load.regions(),
                load.workload(),
                load.clients(),
                new Arrivals(
                        own.model(),
                        own.ratePerSecond(),
                        own.fromNanos(),
                        DurationText.NANOS_MAX,
                        own.rampNanos(),
                        own.only()),
                load.timeoutNanos(),
                load.lifetime(),
                load.sloNanos(),
                load.hasDefaultChecks(),
                load.position());
    }

    private static InvalidScenario invalid(ReadContext context) {
        return new InvalidScenario(context.problems().stream()
                .distinct()
                .sorted(Problem.IN_FILE_ORDER)
                .toList());
    }
}
