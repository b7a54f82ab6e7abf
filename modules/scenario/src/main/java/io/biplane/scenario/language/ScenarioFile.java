package io.biplane.scenario.language;

import io.biplane.scenario.language.bind.ScenarioBinder;
import io.biplane.scenario.language.grammar.ClusterKeys;
import io.biplane.scenario.language.grammar.Forks;
import io.biplane.scenario.language.grammar.ScenarioKeys;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.syntax.Overlay;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.syntax.TreeReader;
import io.biplane.scenario.language.syntax.TreeWriter;
import io.biplane.scenario.language.types.Quantities;
import io.biplane.scenario.model.Lineage;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.Variant;
import io.biplane.scenario.source.Note;
import io.biplane.scenario.source.Problem;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.sql.parse.SecretNumbering;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A scenario file without mistakes, from which scenarios are made for any seed. */
public final class ScenarioFile {
    /** The key that makes a file a lesson. What stands under it is no part of the scenario. */
    public static final String LESSON = "lesson";

    /**
     * Seed of a file and a command that name none. A fixed one, so that a first try can be told to
     * others.
     */
    private static final long DEFAULT_SEED = 1;

    private final String file;
    private final String text;
    private final Overrides overrides;
    private final Tree tree;
    private final long seed;
    private final List<Variants.Of> variants;
    /** Makes a part of the file of each seed; empty when each has all of it. */
    private final Optional<Drawing> drawing;

    private final Set<Note> notes = new LinkedHashSet<>();

    /** How a seed comes to its part of a file. */
    private record Drawing(Lineage lineage) {
        List<SwarmDraw.Change> of(Tree tree, long runSeed) {
            return SwarmDraw.of(tree, lineage.drawers(runSeed));
        }

        Tree change(Tree written, Tree tree, long runSeed) {
            return Forks.spliced(SwarmDraw.change(written, of(tree, runSeed)), lineage.splices());
        }
    }

    private ScenarioFile(
            String file,
            String text,
            Overrides overrides,
            Tree tree,
            long seed,
            List<Variants.Of> variants,
            Optional<Drawing> drawing) {
        this.file = file;
        this.text = text;
        this.overrides = overrides;
        this.tree = tree;
        this.seed = seed;
        this.variants = variants;
        this.drawing = drawing;
    }

    /**
     * Reads and checks a file, and the SQL files that it names.
     *
     * @throws IOException when it cannot be read
     * @throws InvalidScenario with all its mistakes
     */
    public static ScenarioFile load(Path path, Overrides overrides)
            throws IOException, InvalidScenario {
        byte[] bytes = Files.readAllBytes(path);
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
            return parseAt(path, path.toString(), text, overrides);
        } catch (CharacterCodingException noText) {
            throw new InvalidScenario(List.of(new Problem(
                    new SourcePosition(path.toString(), 1, 1, ""),
                    Problem.Kind.SYNTAX,
                    "not a text file in UTF-8",
                    Optional.of("save it as UTF-8"))));
        }
    }

    /**
     * Checks the text of a file.
     *
     * @param file path for positions, and for the scenario's name
     * @throws InvalidScenario with all its mistakes
     */
    public static ScenarioFile parse(String file, String text, Overrides overrides)
            throws InvalidScenario {
        return parse(file, file, text, overrides);
    }

    /**
     * Checks a text that stands for a file, and has other lines than that.
     *
     * @param file path for the scenario's name
     * @param source where the text is, for positions
     * @throws InvalidScenario with all its mistakes
     */
    public static ScenarioFile parse(String file, String source, String text, Overrides overrides)
            throws InvalidScenario {
        return parse(file, source, text, overrides, Optional.empty(), UnaryOperator.identity());
    }

    /**
     * Checks the text of a file, and reads the SQL files that it names from beside that file.
     *
     * @param path where the file is
     * @param file path for positions, and for the scenario's name
     * @throws InvalidScenario with all its mistakes
     */
    public static ScenarioFile parseAt(Path path, String file, String text, Overrides overrides)
            throws InvalidScenario {
        return parse(file, file, text, overrides, Optional.of(path), UnaryOperator.identity());
    }

    private static ScenarioFile parse(
            String file,
            String source,
            String text,
            Overrides overrides,
            Optional<Path> onDisk,
            UnaryOperator<Tree> placed)
            throws InvalidScenario {
        List<Problem> syntax = new ArrayList<>();
        Optional<Tree> read = TreeReader.read(source, text, syntax).map(placed);
        if (read.isEmpty()) {
            throw new InvalidScenario(syntax);
        }
        ReadContext context = new ReadContext(0);
        Tree tree = FlagValues.set(Overlay.without(read.get(), LESSON), overrides, context);
        long seed = overrides.seed().orElse(seed(tree));
        List<Variants.Of> variants = new ArrayList<>(Variants.of(tree, context));
        String whole = text;
        if (onDisk.isPresent()) {
            SqlFolder folder = new SqlFolder(onDisk.get(), context);
            folder.readFor(tree);
            variants.forEach(one -> folder.readFor(one.tree()));
            whole = folder.addTo(text, read.get());
            tree = folder.addTo(tree);
            variants.replaceAll(one -> new Variants.Of(one.variant(), folder.addTo(one.tree())));
        }
        ScenarioFile scenarioFile =
                new ScenarioFile(file, whole, overrides, tree, seed, variants, Optional.empty());
        Set<Problem> problems = new LinkedHashSet<>(syntax);
        problems.addAll(context.problems());
        scenarioFile.notes.addAll(context.notes());
        // The file's own value of a compared key is in no variant. It is read all the same, but
        // the rest need not fit it.
        Tree own = Variants.without(tree);
        ReadContext ofOwn = scenarioFile.read(new Variants.Of(Variant.ONLY, own));
        ofOwn.problems().stream()
                .filter(problem -> problem.kind() != Problem.Kind.MEANING
                        || own.has(problem.position())
                                && variants.stream()
                                        .noneMatch(
                                                variant -> variant.tree().has(problem.position())))
                .forEach(problems::add);
        List<ReadContext> readings = variants.stream().map(scenarioFile::read).toList();
        scenarioFile.noteWhatNoVariantJudges(readings);
        for (ReadContext ofVariant : readings) {
            scenarioFile.notes.addAll(ofVariant.notes());
            // Who chooses a variant by a flag knows that the others do not run.
            if (overrides.settings().isEmpty()) {
                scenarioFile.notes.addAll(ofVariant.passedOver());
            }
            for (Problem problem : ofVariant.problems()) {
                if (!problems.contains(problem)) {
                    problems.add(comparedValue(problem));
                }
            }
        }
        if (!problems.isEmpty()) {
            List<ReadContext> all =
                    Stream.concat(Stream.of(ofOwn), readings.stream()).toList();
            throw new InvalidScenario(ShortHorizon.advise(problems, all, overrides).stream()
                    .sorted(Problem.IN_FILE_ORDER)
                    .toList());
        }
        return scenarioFile;
    }

    /**
     * The file as it was read, with a stand-in for each secret of its text and its overrides. A run
     * of it stores no secret, and whatever it stores gives the same run.
     *
     * <p>The secrets of the text are numbered first. So the new overrides give the same scenario
     * with the old text as with the new one.
     */
    public ScenarioFile withStandIns() throws InvalidScenario {
        SecretNumbering numbering = new SecretNumbering();
        ScenarioSecrets secrets = new ScenarioSecrets(text, tree, numbering.substitutes());
        numbering.begin("", text);
        String newText = secrets.inFile(text);
        numbering.begin("f", overrides.settings().toString());
        Overrides newOverrides = overrides.withValues(secrets::inFlag);
        return newText.equals(text) && newOverrides.equals(overrides)
                ? this
                : parse(
                        file,
                        file,
                        newText,
                        newOverrides,
                        Optional.empty(),
                        read -> SqlFolder.withPositionsOf(tree, read));
    }

    /** The values from outside that were laid over the text. */
    public Overrides overrides() {
        return overrides;
    }

    private void noteWhatNoVariantJudges(List<ReadContext> readings) {
        if (readings.size() > 1) {
            readings.get(0).leftOut().stream()
                    .filter(place ->
                            readings.stream().allMatch(one -> one.leftOut().contains(place)))
                    .forEach(place -> notes.add(new Note(
                            place, "no variant checks this: each omits a step that it needs")));
        }
    }

    private ReadContext read(Variants.Of variant) {
        ReadContext context = new ReadContext(seed);
        ScenarioBinder binder = binder(variant, seed, context);
        binder.bind(binder.expand(variant.tree()));
        return context;
    }

    /**
     * A value under {@code compare} may have any form there; that it does not fit the key it is
     * meant for is its meaning.
     */
    private static Problem comparedValue(Problem problem) {
        return new Problem(
                problem.position(), Problem.Kind.MEANING, problem.message(), problem.remedy());
    }

    private static long seed(Tree tree) {
        Optional<Tree> written = tree instanceof Tree.Mapping mapping
                ? mapping.get(ScenarioKeys.SEED.name())
                : Optional.empty();
        // What is wrong with it is reported when the whole file is read.
        return written.flatMap(value -> Quantities.SEED.read(value, new ReadContext(0)))
                .orElse(DEFAULT_SEED);
    }

    private ScenarioBinder binder(Variants.Of variant, long runSeed, ReadContext context) {
        ScenarioBinder.Identity identity = new ScenarioBinder.Identity(
                name(),
                runSeed,
                variant.variant(),
                variants.stream().map(Variants.Of::variant).toList());
        return new ScenarioBinder(identity, context);
    }

    /**
     * The same file, of which each seed has faults of its own: it draws which steps of the timeline
     * it has, how often they come and how long they last, and conditions that the file leaves open
     * (docs/swarm.md).
     */
    public ScenarioFile swarming() {
        return swarming(Lineage.NONE);
    }

    /** The same, where other seeds draw these, and perhaps all else until some time. */
    public ScenarioFile swarming(Lineage drawsOf) {
        Drawing shared = new Drawing(drawsOf);
        ScenarioFile swarming =
                new ScenarioFile(file, text, overrides, tree, seed, variants, Optional.of(shared));
        swarming.notes.addAll(notes);
        return swarming;
    }

    /**
     * The same, of which any seed draws all steps behind the mark of {@code from}, or all without
     * one. Which faults and conditions a swarm gives it stays.
     */
    public ScenarioFile withoutSplices() {
        ScenarioFile whole = with(written -> Overlay.without(written, ScenarioKeys.SPLICE.name()));
        return drawing.map(Drawing::lineage)
                .filter(lineage -> !lineage.splices().isEmpty())
                .map(lineage -> whole.swarming(Lineage.of(lineage.drawers(seed))))
                .orElse(whole);
    }

    /** The same for whoever judges {@code sometimes} over many seeds. */
    public ScenarioFile withoutSometimes() {
        return with(SwarmExpectations::withoutSometimes);
    }

    /** The same with no more expected of it than the seeds of a swarm are judged by together. */
    public ScenarioFile withoutAsWritten() {
        return with(SwarmExpectations::withoutAsWritten);
    }

    /** Whether it expects anything that a swarm leaves out. */
    public boolean hasAsWritten() {
        return variants.stream().anyMatch(one -> SwarmExpectations.hasAsWritten(one.tree()));
    }

    private ScenarioFile with(UnaryOperator<Tree> change) {
        List<Variants.Of> all = variants.stream()
                .map(one -> new Variants.Of(one.variant(), change.apply(one.tree())))
                .toList();
        ScenarioFile changed =
                new ScenarioFile(file, text, overrides, change.apply(tree), seed, all, drawing);
        changed.notes.addAll(notes);
        return changed;
    }

    /** The file, or one variant of it, as a seed has it. */
    private Tree drawn(Tree written, long runSeed) {
        return drawing.map(some -> some.change(written, tree, runSeed)).orElse(written);
    }

    /**
     * The conditions that a seed of a swarm draws, and the steps that it omits, as
     * {@code version=24.1}; none if this file is not {@link #swarming}.
     */
    public List<String> drawnBy(long runSeed) {
        return drawing.stream()
                .flatMap(some -> some.of(tree, runSeed).stream())
                .filter(change -> !change.path().keys().get(0).equals(ScenarioKeys.TIMELINE.name()))
                .map(change -> String.join(".", change.path().keys()) + "="
                        + TreeWriter.flow(change.value()))
                .toList();
    }

    /** Path as the user gave it. */
    public String file() {
        return file;
    }

    /** File name without folder and extension. */
    public String name() {
        String base = file.substring(Math.max(file.lastIndexOf('/'), file.lastIndexOf('\\')) + 1);
        return base.endsWith(".yaml") || base.endsWith(".yml")
                ? base.substring(0, base.lastIndexOf('.'))
                : base;
    }

    /** What may surprise about the file, in file order. */
    public List<Note> notes() {
        return notes.stream().sorted(Note.IN_FILE_ORDER).toList();
    }

    /** Whether a seed draws among choices, by {@code one_of}. */
    public boolean hasChoices() {
        return variants.stream().map(this::read).anyMatch(ReadContext::hasChosen);
    }

    /** Whether all variants have the same numbers of nodes, whatever the seed. */
    public boolean hasFixedNodes() {
        List<List<String>> counts =
                variants.stream().map(one -> nodeCounts(one.tree())).distinct().toList();
        return counts.size() == 1
                && counts.get(0).stream().allMatch(count -> count.matches("[0-9]+"));
    }

    private static List<String> nodeCounts(Tree variant) {
        Tree clusters = variant.at(ScenarioKeys.CLUSTERS.name()).orElseThrow();
        return clusters.keys().stream()
                .flatMap(name ->
                        clusters
                                .at(name)
                                .flatMap(cluster -> cluster.at(ClusterKeys.NODES.name()))
                                .stream())
                .map(nodes -> nodes instanceof Tree.Scalar count ? count.text() : "")
                .toList();
    }

    /** Seed of the overrides, else of the file, else 1. */
    public long seed() {
        return seed;
    }

    /**
     * One scenario for each variant, in file order.
     *
     * @throws InvalidScenario when what another seed than {@link #seed()} draws cannot happen, such
     *     as a time after the horizon
     */
    public List<Scenario> scenarios(long runSeed) throws InvalidScenario {
        List<Scenario> scenarios = new ArrayList<>();
        for (Variants.Of variant : variants) {
            ReadContext context = new ReadContext(runSeed);
            ScenarioBinder binder = binder(variant, runSeed, context);
            Optional<Scenario> scenario =
                    binder.bind(binder.expand(drawn(variant.tree(), runSeed)));
            if (scenario.isEmpty() || !context.problems().isEmpty()) {
                throw new InvalidScenario(context.problems());
            }
            scenarios.add(scenario.get());
        }
        return scenarios;
    }

    /**
     * The file as this seed makes it: random values drawn, repeated steps written out, defaults
     * filled in. Itself a scenario file, which gives the same run.
     */
    public String expanded(long runSeed) {
        return written(definite(tree, runSeed));
    }

    /** The same of one of its variants: the values are in place, and nothing is compared. */
    public String expanded(long runSeed, Variant variant) {
        Variants.Of meant = variants.stream()
                .filter(one -> one.variant().equals(variant))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException(file + " has no variant " + variant));
        return written(definite(meant.tree(), runSeed));
    }

    private static String written(Tree definite) {
        return TreeWriter.write(ScenarioKeys.SCENARIO.complete(definite));
    }

    /** Whether the file or an override gives a top-level key, which otherwise has its default. */
    public boolean sets(String key) {
        return tree.at(key).isPresent();
    }

    /** The same as a tree, and without what holds by default: as a person would write it. */
    public Tree shortened(long runSeed) {
        return ScenarioKeys.SCENARIO.shorten(definite(tree, runSeed));
    }

    private Tree definite(Tree written, long runSeed) {
        ReadContext context = new ReadContext(runSeed);
        Tree expanded = binder(variants.get(0), runSeed, context).expand(drawn(written, runSeed));
        SourcePosition position = tree.position();
        return Overlay.set(
                        expanded,
                        ScenarioKeys.SEED.name(),
                        new Tree.Scalar(String.valueOf(runSeed), true, position))
                .orElseThrow();
    }

    /**
     * What was read, with its SQL files, before anything was laid over it; the file may have
     * changed since.
     */
    public String text() {
        return text;
    }
}
