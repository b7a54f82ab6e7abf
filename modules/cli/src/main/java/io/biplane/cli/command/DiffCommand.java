package io.biplane.cli.command;

import io.biplane.cli.flags.ConsoleFlags;
import io.biplane.cli.flags.HelpFlag;
import io.biplane.cli.flags.OutputFormat;
import io.biplane.cli.flags.Problems;
import io.biplane.cli.flags.ScenarioFlags;
import io.biplane.report.console.Style;
import io.biplane.report.export.JsonText;
import io.biplane.report.past.TextDifference;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.model.Scenario;
import io.biplane.search.diff.Comparer;
import io.biplane.search.diff.Comparer.Variant;
import io.biplane.search.diff.Course;
import io.biplane.search.diff.Parting;
import io.biplane.search.diff.PartingJson;
import io.biplane.search.diff.PartingText;
import io.biplane.search.diff.Side;
import io.biplane.search.process.BuildId;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.ExitCode;
import io.biplane.search.process.Interruption;
import io.biplane.search.store.ReplayLine;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/** {@code biplane diff}: the first event in which two runs part, and what led to it. */
@Command(
        name = "diff",
        description = "Find the first event at which two runs diverge, and the events that led to"
                + " it. Both runs are repeated. With one file, compares it with and without the"
                + " given flags; with two, the flags change the second. Exits with 0 if all"
                + " events are equal, and with 1 if the runs diverge.")
public final class DiffCommand implements Callable<Integer> {
    private final CliEnvironment environment;

    @Parameters(
            index = "0",
            paramLabel = "RUN-DIR|FILE",
            description = "A run's folder, or a scenario file.")
    private Path first;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "RUN-DIR|FILE",
            description = "The second run. Default: the same file, with the flags.")
    private Optional<Path> second = Optional.empty();

    @Mixin
    private ScenarioFlags scenarioFlags;

    @Mixin
    private OutputFormat format;

    @Mixin
    private ConsoleFlags consoleFlags;

    @Mixin
    private HelpFlag help;

    public DiffCommand(CliEnvironment environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() {
        try (Interruption.Polling polling = environment.interruption().poll()) {
            return run().number();
        } catch (InvalidScenario invalid) {
            return Problems.refuse(invalid, environment, consoleFlags).number();
        }
    }

    private ExitCode run() throws InvalidScenario {
        String buildId = BuildId.running();
        List<String> flags = scenarioFlags.again();
        if (second.isEmpty() && (flags.isEmpty() || Files.isDirectory(first))) {
            throw CommandFailure.usage(
                    "there is nothing to compare with; name a second run, or a change to the"
                            + " scenario file: biplane diff FILE --set PATH=VALUE");
        }
        Path other = second.orElse(first);
        // The seed is for whichever of the two is a file.
        if (Files.isDirectory(other) && (Files.isDirectory(first) || !flags.isEmpty())) {
            scenarioFlags.refuseFor(other);
        }
        Side one = Files.isDirectory(first)
                ? Side.ofRun(first, buildId)
                : Side.ofFile(scenarioFlags.loadPlain(first, environment), List.of());
        Side another = Files.isDirectory(other)
                ? Side.ofRun(other, buildId)
                : Side.ofFile(scenarioFlags.load(other, environment), scenarioFlags.again());
        List<TextDifference.Line> scenarios = TextDifference.of(one.text(), another.text());
        boolean isKnown = scenarios.isEmpty() && isKnownToBeEqual(one, another);
        for (Side side : isKnown ? List.<Side>of() : List.of(one, another)) {
            side.recorded()
                    .flatMap(ReplayLine::interruption)
                    .ifPresent(words -> environment.tell(side.name() + " " + words));
        }
        List<List<Variant>> pairs = isKnown ? List.of() : pairs(one, another);
        List<Parting> partings =
                partings(pairs, new Comparer(environment, buildId), !scenarios.isEmpty());
        print(partings, scenarios);
        if (!isKnown) {
            tellUnpaired(one, pairs, 0);
            tellUnpaired(another, pairs, 1);
        }
        return partings.isEmpty() ? ExitCode.OK : ExitCode.BROKEN;
    }

    /** @param place of the side in each pair */
    private void tellUnpaired(Side side, List<List<Variant>> pairs, int place)
            throws InvalidScenario {
        List<String> left = new ArrayList<>(labels(variants(side)));
        pairs.forEach(pair -> left.remove(label(pair.get(place))));
        if (!left.isEmpty()) {
            environment.tell(
                    "not compared, as only " + side.name() + " has it: " + String.join("; ", left));
        }
    }

    /** Digests say it already: this very build recorded both. */
    private static boolean isKnownToBeEqual(Side one, Side another) {
        Optional<List<String>> digests = one.recorded().map(ReplayLine::digests);
        return digests.isPresent() && digests.equals(another.recorded().map(ReplayLine::digests));
    }

    /**
     * The variants that are held against each other: by name, and the rest in their order. Fewer
     * need their namesakes alone, and a single one without is held against each.
     */
    private static List<List<Variant>> pairs(Side one, Side another) throws InvalidScenario {
        List<Variant> first = variants(one);
        List<Variant> second = variants(another);
        List<String> common =
                labels(first).stream().filter(labels(second)::contains).toList();
        if (common.isEmpty() && Math.min(first.size(), second.size()) == 1) {
            return first.stream()
                    .flatMap(left -> second.stream().map(right -> List.of(left, right)))
                    .toList();
        }
        if (first.size() != second.size()
                && common.size() < Math.min(first.size(), second.size())) {
            throw CommandFailure.usage(
                    "the runs have different variants: " + labels(first) + " and " + labels(second)
                            + "; run one of each, chosen with --set, and name the two folders");
        }
        List<Variant> rest = new ArrayList<>(second);
        rest.removeIf(variant -> common.contains(label(variant)));
        List<List<Variant>> pairs = new ArrayList<>();
        for (Variant variant : first) {
            if (common.contains(label(variant))) {
                pairs.add(List.of(variant, second.get(labels(second).indexOf(label(variant)))));
            } else if (!rest.isEmpty() && first.size() == second.size()) {
                pairs.add(List.of(variant, rest.remove(0)));
            }
        }
        return pairs;
    }

    private static String label(Variant variant) {
        return variant.scenario().variant().label();
    }

    private static List<Variant> variants(Side side) throws InvalidScenario {
        List<Scenario> scenarios = side.scenarios();
        List<Variant> variants = new ArrayList<>();
        for (int i = 0; i < scenarios.size(); i++) {
            variants.add(new Variant(side, scenarios.get(i), i));
        }
        return variants;
    }

    private static List<String> labels(List<Variant> variants) {
        return variants.stream().map(DiffCommand::label).toList();
    }

    /** @param mayDifferInContent whether equal digests leave open what the messages say */
    private List<Parting> partings(
            List<List<Variant>> pairs, Comparer comparer, boolean mayDifferInContent) {
        List<Parting> partings = new ArrayList<>();
        for (List<Variant> pair : pairs) {
            environment.tell("running " + pair.get(0).side().name() + " and "
                    + pair.get(1).side().name() + " until they diverge");
            comparer.compare(
                            pair.get(0),
                            pair.get(1),
                            mayDifferInContent ? Course.Likeness.CONTENT : Course.Likeness.DIGEST)
                    .ifPresent(partings::add);
        }
        return partings;
    }

    private void print(List<Parting> partings, List<TextDifference.Line> scenarios) {
        if (format.isJson()) {
            environment
                    .out()
                    .print(JsonText.of(partings.stream().map(PartingJson::of).toList()));
            return;
        }
        List<String> lines = new ArrayList<>();
        if (partings.isEmpty()) {
            lines.add("all events are the same");
        }
        for (Parting parting : partings) {
            if (!parting.label().isEmpty()) {
                lines.add("=== " + parting.label() + " ===");
            }
            lines.addAll(PartingText.of(parting));
        }
        lines.addAll(PartingText.ofScenarios(scenarios));
        Style style = consoleFlags.style(environment);
        lines.forEach(line -> environment.out().print(style.plain(line) + "\n"));
        environment.out().flush();
    }
}
