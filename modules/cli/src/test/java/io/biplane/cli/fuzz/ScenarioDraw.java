package io.biplane.cli.fuzz;

import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.base.random.SimRandom;
import io.biplane.scenario.expect.Bound;
import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.language.grammar.BuggifyPoints;
import io.biplane.scenario.language.grammar.Cell;
import io.biplane.scenario.language.grammar.ClusterKeys;
import io.biplane.scenario.language.grammar.DataShape;
import io.biplane.scenario.language.grammar.ExpectShape;
import io.biplane.scenario.language.grammar.LoadKeys;
import io.biplane.scenario.language.grammar.ScenarioKeys;
import io.biplane.scenario.language.grammar.SqlKeys;
import io.biplane.scenario.language.grammar.StepKeys;
import io.biplane.scenario.language.grammar.VerbKeys;
import io.biplane.scenario.language.schema.Drawable;
import io.biplane.scenario.language.schema.ListShape;
import io.biplane.scenario.language.schema.MapShape;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.schema.ScalarType;
import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.language.schema.SectionShape;
import io.biplane.scenario.language.schema.Shape;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.syntax.TreeWriter;
import io.biplane.scenario.language.types.Measures;
import io.biplane.scenario.language.types.Names;
import io.biplane.scenario.language.types.Sizes;
import io.biplane.scenario.source.SourcePosition;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Draws a scenario file from the language's own registry: every key, verb and word has its chance
 * because it is there. What is drawn may still be wrong in its meaning; {@link Repaired} leaves
 * that out.
 */
final class ScenarioDraw {
    private static final SourcePosition NOWHERE = new SourcePosition("drawn", 1, 1, "");
    static final String CLUSTER = "east";
    private static final List<String> LOADS = List.of("kv", "order", "bank-2");
    private static final int STEPS_MAX = 6;
    private static final int SCOPES_MAX = 5;

    private final SimRandom random;
    /** Without the keys that need SQL files or several regions. */
    private static final SectionShape BUILT_IN_LOAD = SectionShape.of(
            "load",
            "",
            LoadKeys.LOAD.keys().stream()
                    .filter(key -> !List.of(
                                    SqlKeys.SCRIPTS,
                                    SqlKeys.VARIABLES,
                                    SqlKeys.MAX_TRIES,
                                    SqlKeys.DATABASE,
                                    LoadKeys.REGIONS)
                            .contains(key))
                    .toArray(SchemaKey<?>[]::new));

    private final Vocabulary words;
    /** A word that the file shall have: it gets every other chance. */
    private final String wanted;

    private ScenarioDraw(SimRandom random, String wanted) {
        this.random = random;
        this.wanted = wanted;
        this.words = new Vocabulary(random, wanted);
    }

    /** Text of a file, small enough to be run in a moment. */
    static String draw(SimRandom random, String wanted) {
        return TreeWriter.write(new ScenarioDraw(random, wanted).file());
    }

    private Tree file() {
        List<Tree.Entry> entries = new ArrayList<>();
        entries.add(entry(ScenarioKeys.TITLE.name(), scalar("drawn")));
        entries.add(entry(ScenarioKeys.HORIZON.name(), scalar(2 + random.nextInt(7) + "s")));
        entries.add(
                entry(ScenarioKeys.CLUSTERS.name(), mapping(List.of(entry(CLUSTER, cluster())))));
        entries.add(entry(ScenarioKeys.LOAD.name(), loads()));
        entries.add(entry(ScenarioKeys.TIMELINE.name(), timeline()));
        for (SchemaKey<?> key : ScenarioKeys.SCENARIO.keys()) {
            boolean isThere = entries.stream().anyMatch(e -> e.key().text().equals(key.name()));
            // What is left out has no time during which anything is measured.
            boolean omits = key == ScenarioKeys.FAULTS || key == ScenarioKeys.OMIT;
            boolean isBarred = key == ScenarioKeys.EXPECT
                    || key == ScenarioKeys.MAX_HORIZON
                    || key == ScenarioKeys.STREAMS
                    || key == SqlKeys.SET_UP
                    || key == SqlKeys.FILES
                    || key == ScenarioKeys.VARIANTS
                    || omits && Fuzzing.SCOPES.contains(wanted);
            if (!isThere && !isBarred && random.chance(0.15)) {
                entries.add(entry(key.name(), value(key.shape())));
            }
        }
        entries.add(entry(ScenarioKeys.EXPECT.name(), expect()));
        return mapping(entries);
    }

    private Tree cluster() {
        Tree.Mapping drawn = (Tree.Mapping) section(ClusterKeys.CLUSTER, 0.25);
        List<Tree.Entry> entries = new ArrayList<>(drawn.entries());
        entries.removeIf(entry -> entry.key().text().equals(ClusterKeys.STORAGE.name()));
        entries.add(entry(ClusterKeys.STORAGE.name(), scalar("heap")));
        return mapping(entries);
    }

    private Tree loads() {
        List<Tree.Entry> entries = new ArrayList<>();
        for (String name : LOADS.subList(0, 1 + random.nextInt(LOADS.size()))) {
            Tree load = frugal(section(BUILT_IN_LOAD, 0.3));
            String virtualCluster = load.at(LoadKeys.VIRTUAL_CLUSTER.name())
                    .map(value -> ((Tree.Scalar) value).text())
                    .orElse("main");
            words.addLoad(name, virtualCluster);
            entries.add(entry(name, load));
        }
        return mapping(entries);
    }

    /** Clients that ask as fast as they are answered would take most of a run's time. */
    private Tree frugal(Tree load) {
        List<Tree.Entry> entries = new ArrayList<>(((Tree.Mapping) load).entries());
        for (SchemaKey<?> key : List.of(LoadKeys.CLIENTS, LoadKeys.RATE)) {
            if (load.at(key.name()).isEmpty()) {
                entries.add(entry(key.name(), value(key.shape())));
            }
        }
        return mapping(entries);
    }

    private Tree timeline() {
        List<Tree> steps = new ArrayList<>();
        for (int i = random.nextInt(STEPS_MAX + 1); i > 0; i--) {
            Tree step = step();
            step.keys().stream().filter(VerbKeys.words()::contains).forEach(words::addStep);
            step.at(StepKeys.ID.name()).ifPresent(id -> words.addStep(((Tree.Scalar) id).text()));
            steps.add(step);
        }
        return new Tree.Sequence(steps, NOWHERE);
    }

    /** Most states that are drawn never come about, and a scope needs a step that has fired. */
    private Tree step() {
        Tree step = section(StepKeys.STEP, 0.2);
        boolean isAwaited = step.at(StepKeys.WHEN.name()).isPresent();
        return isAwaited && Fuzzing.SCOPES.contains(wanted) ? step() : step;
    }

    private Tree expect() {
        List<Tree.Entry> entries = new ArrayList<>();
        for (SchemaKey<?> key : List.of(ExpectShape.ALWAYS, ExpectShape.SOMETIMES)) {
            if (random.chance(0.5)) {
                entries.add(entry(
                        key.name(),
                        value(
                                key == ExpectShape.ALWAYS
                                        ? ListShape.oneOrMore(Measures.CHECK)
                                        : key.shape())));
            }
        }
        for (int i = random.nextInt(SCOPES_MAX + 1); i > 0; i--) {
            String scope = words.draw(ExpectShape.SCOPES.keys(), scopeWanted());
            if (entries.stream().noneMatch(entry -> entry.key().text().equals(scope))) {
                entries.add(entry(scope, thresholds()));
            }
        }
        return mapping(entries);
    }

    /** How long a step takes can be asked during that step alone. */
    private String scopeWanted() {
        return wanted.equals("duration") ? "during" : wanted;
    }

    private Tree thresholds() {
        List<Tree.Entry> entries = new ArrayList<>();
        for (int i = random.nextInt(3); i >= 0; i--) {
            String metric = words.draw(Measures.METRIC);
            Optional<Metric> known = Measures.METRIC.read(scalar(metric), new ReadContext(0));
            if (known.filter(Readings::canRead).isPresent()
                    && entries.stream().noneMatch(e -> e.key().text().equals(metric))) {
                entries.add(entry(metric, scalar(bound(known.get().unit()))));
            }
        }
        return mapping(entries);
    }

    private String bound(Metric.Unit unit) {
        Bound.Comparison[] signs = Bound.Comparison.values();
        String number = switch (unit) {
            case DURATION -> "%dms";
            case COUNT -> "%d";
            case RATE -> "%d/s";
            case PERCENT -> "%d%%";
        };
        return signs[random.nextInt(signs.length)].sign() + " "
                + (random.chance(0.2)
                        ? "1.5x before"
                        : String.format(java.util.Locale.ROOT, number, random.nextInt(100)));
    }

    /** A value of any shape. */
    private Tree value(Shape<?> shape) {
        if (shape instanceof ScalarType<?> type) {
            return scalar(words.draw(type));
        }
        if (shape instanceof DataShape) {
            return value(Sizes.DATA);
        }
        if (shape instanceof Cell) {
            return value(Names.TEXT);
        }
        if (shape instanceof Drawable<?> drawable) {
            return drawable(drawable.type());
        }
        if (shape instanceof ListShape<?> list) {
            List<Tree> items = new ArrayList<>();
            for (int i = Math.max(1, list.sizeMin()) + random.nextInt(2); i > 0; i--) {
                items.add(value(list.item()));
            }
            return list.single() && random.chance(0.5)
                    ? items.get(0)
                    : new Tree.Sequence(items, NOWHERE);
        }
        if (shape instanceof MapShape<?, ?> map) {
            return entries(map);
        }
        if (shape instanceof SectionShape section) {
            boolean isShort = section.shorthand().isPresent() && random.chance(0.5);
            return isShort ? value(section.shorthand().get().shape()) : section(section, 0.4);
        }
        if (shape instanceof BuggifyPoints) {
            BuggifyPoint[] points = BuggifyPoint.values();
            BuggifyPoint one = points[random.nextInt(points.length)];
            return scalar(random.chance(0.5) ? BuggifyPoints.DRAWN : one.word());
        }
        throw new IllegalStateException("nobody knows how to draw " + shape.describe());
    }

    private Tree drawable(ScalarType<?> type) {
        if (random.chance(0.05)) {
            Tree choices = new Tree.Sequence(
                    List.of(scalar(words.draw(type)), scalar(words.draw(type))), NOWHERE);
            return mapping(List.of(entry("one_of", choices)));
        }
        boolean isRange = type.drawer().isPresent() && random.chance(0.05);
        return scalar(words.draw(type) + (isRange ? ".." + words.draw(type) : ""));
    }

    private Tree entries(MapShape<?, ?> map) {
        List<Tree.Entry> entries = new ArrayList<>();
        for (int i = Math.max(1, map.sizeMin()) + random.nextInt(2); i > 0; i--) {
            String[] setting = words.setting();
            boolean isSetting = map.keys() == Names.SETTING;
            String name = isSetting ? setting[0] : words.draw(map.keys());
            if (entries.stream().noneMatch(entry -> entry.key().text().equals(name))) {
                words.addName(name);
                entries.add(entry(name, isSetting ? scalar(setting[1]) : value(map.value())));
            }
        }
        return mapping(entries);
    }

    /** The keys that have to be there, and others by chance. */
    private Tree section(SectionShape section, double chance) {
        // The oracle does not judge unfinished steps.
        List<String> left = new ArrayList<>(List.of(StepKeys.MAY_NOT_FINISH.name()));
        for (SectionShape.Choice choice : section.choices()) {
            left.addAll(choice.keys());
            boolean isWanted = choice.keys().contains(wanted) && random.chance(0.5);
            left.remove(
                    isWanted
                            ? wanted
                            : choice.keys().get(random.nextInt(choice.keys().size())));
        }
        List<Tree.Entry> entries = new ArrayList<>();
        for (SchemaKey<?> key : section.keys()) {
            boolean isChosen = !left.contains(key.name())
                    && section.choices().stream().anyMatch(c -> c.keys().contains(key.name()));
            boolean isDrawn = !left.contains(key.name())
                    && (key.presence() == SchemaKey.Presence.REQUIRED
                            || random.chance(key.name().equals(wanted) ? 0.5 : chance));
            if (isChosen || isDrawn) {
                entries.add(entry(key.name(), value(key.shape())));
            }
        }
        return mapping(entries);
    }

    private static Tree.Scalar scalar(String text) {
        return new Tree.Scalar(text, true, NOWHERE);
    }

    private static Tree.Entry entry(String key, Tree value) {
        return new Tree.Entry(scalar(key), value);
    }

    private static Tree.Mapping mapping(List<Tree.Entry> entries) {
        return new Tree.Mapping(entries, NOWHERE);
    }
}
