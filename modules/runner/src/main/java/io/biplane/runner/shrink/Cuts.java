package io.biplane.runner.shrink;

import io.biplane.base.random.DrawOverride;
import io.biplane.runner.shrink.Size.Operation;
import io.biplane.scenario.language.draw.StepIds;
import io.biplane.scenario.language.grammar.BudgetKeys;
import io.biplane.scenario.language.grammar.ClusterKeys;
import io.biplane.scenario.language.grammar.EnvironmentKeys;
import io.biplane.scenario.language.grammar.Forks;
import io.biplane.scenario.language.grammar.LoadKeys;
import io.biplane.scenario.language.grammar.ScenarioKeys;
import io.biplane.scenario.language.grammar.StepKeys;
import io.biplane.scenario.language.grammar.VerbKeys;
import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.language.syntax.Overlay;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.scenario.timeline.VerbFacts;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Ways to make a scenario file smaller. Each gives a new tree, which need not be a file that can
 * happen: whoever tries it finds out.
 */
public final class Cuts {
    public static final String TIMELINE = ScenarioKeys.TIMELINE.name();
    public static final String LOAD = ScenarioKeys.LOAD.name();
    /** A node that a step leaves to chance. */
    public static final String ANY_NODE = "any_node";

    /** Paths of the sections that {@link #withEvenLatencies} writes. */
    public static final List<List<String>> LATENCIES =
            List.of(List.of(ScenarioKeys.NETWORK.name()), List.of(ScenarioKeys.DISK.name()));

    private static final String AT = StepKeys.AT.name();
    private static final String AFTER = StepKeys.AFTER.name();
    private static final String FOR = StepKeys.FOR.name();

    private static final long LAST_MOMENT_NANOS = 1_000_000;

    private static final SourcePosition NOWHERE = new SourcePosition("shrunk", 1, 1, "");

    private Cuts() {}

    /** A value as it would be written. */
    public static Tree.Scalar scalar(String text) {
        return new Tree.Scalar(text, true, NOWHERE);
    }

    private static Tree with(Tree tree, Tree value, String... keys) {
        return Overlay.set(tree, List.of(keys), value, made -> true).orElse(tree);
    }

    // ------------------------------------------------------------------ timeline

    /** The steps of the timeline. */
    public static List<Tree> steps(Tree file) {
        return file.at(TIMELINE)
                .filter(Tree.Sequence.class::isInstance)
                .map(steps -> ((Tree.Sequence) steps).items())
                .orElse(List.of());
    }

    /** The ids that the steps of the timeline are written with. */
    public static List<String> ids(Tree file) {
        return steps(file).stream()
                .flatMap(step -> text(step, StepKeys.ID.name()).stream())
                .toList();
    }

    /** The file with these steps alone. */
    public static Tree withSteps(Tree file, List<Tree> steps) {
        return steps.isEmpty()
                ? Overlay.without(file, TIMELINE)
                : with(file, new Tree.Sequence(steps, NOWHERE), TIMELINE);
    }

    /**
     * The file with these of its steps alone. One that waited for a step that is gone waits for
     * what that one waited for, so that any link of a chain can go.
     */
    public static Tree keeping(Tree file, List<Tree> kept) {
        Map<String, Tree> gone = new TreeMap<>();
        for (Tree step : steps(file)) {
            // Who waits for a repeated step waits for its last firing.
            text(step, StepKeys.ID.name()).stream()
                    .flatMap(id -> Stream.of(id, StepIds.group(id)))
                    .forEach(id -> gone.put(id, step));
        }
        gone.values().removeIf(kept::contains);
        return withSteps(file, kept.stream().map(step -> relinked(step, gone)).toList());
    }

    private static Tree relinked(Tree step, Map<String, Tree> gone) {
        Optional<Tree> before = text(step, AFTER).map(gone::get);
        if (before.isEmpty()) {
            return step;
        }
        Tree first = relinked(before.get(), gone);
        String wait = StepKeys.WAIT.name();
        Tree free = Overlay.without(Overlay.without(step, AFTER), wait);
        // Sooner it would last longer, if another step ends it.
        long waitNanos = nanos(first, wait).orElse(0)
                + nanos(first, FOR).orElse(0)
                + nanos(step, wait).orElse(0);
        if (waitNanos > 0 && nanos(first, AT).isPresent()) {
            long atNanos = nanos(first, AT).getAsLong() + waitNanos;
            return with(free, scalar(DurationText.print(atNanos)), AT);
        }
        Tree waiting = waitNanos > 0 && first.at(AT).isEmpty()
                ? with(free, scalar(DurationText.print(waitNanos)), wait)
                : free;
        return Stream.of(AFTER, AT, StepKeys.WHEN.name())
                .flatMap(key -> first.at(key).map(trigger -> with(waiting, trigger, key)).stream())
                .findFirst()
                .orElse(step);
    }

    private static Optional<String> text(Tree tree, String key) {
        return tree.at(key)
                .filter(Tree.Scalar.class::isInstance)
                .map(scalar -> ((Tree.Scalar) scalar).text());
    }

    /** The file in which steps that waited for a state fire when they did, by their ids. */
    public static Tree timed(Tree file, Map<String, Long> firedAtNanos) {
        String when = StepKeys.WHEN.name();
        List<Tree> steps = new ArrayList<>();
        for (Tree step : steps(file)) {
            Tree free = Overlay.without(Overlay.without(step, when), StepKeys.WAIT.name());
            steps.add(step.at(when)
                    .flatMap(state -> text(step, StepKeys.ID.name()))
                    .map(firedAtNanos::get)
                    .map(nanos -> with(free, scalar(DurationText.print(nanos)), AT))
                    .orElse(step));
        }
        return withSteps(file, steps);
    }

    /** The file that ends at an instant, with what it has until then. */
    public static Tree until(Tree file, long endNanos) {
        boolean mayEndEarly = steps(file).stream()
                .anyMatch(step -> isRemedy(step) && nanos(step, AT).orElse(0) < endNanos);
        List<Tree> steps = new ArrayList<>();
        for (Tree step : steps(file)) {
            OptionalLong at = nanos(step, AT);
            if (earliest(step, steps(file), mayEndEarly) < endNanos) {
                boolean isLonger =
                        at.isPresent() && at.getAsLong() + nanos(step, FOR).orElse(0) > endNanos;
                steps.add(isLonger ? lasting(step, endNanos - at.getAsLong()) : step);
            } else if (Forks.partsAt(step, file)) {
                // It says whose seed draws the run, which without it would be another.
                long lastNanos = Math.max(0, endNanos - LAST_MOMENT_NANOS);
                steps.add(with(step, scalar(DurationText.print(lastNanos)), AT));
            }
        }
        Tree cut = with(
                withQuietBefore(withSteps(file, steps), endNanos),
                scalar(DurationText.print(endNanos)),
                ScenarioKeys.HORIZON.name());
        for (String load : file.at(LOAD).map(Tree::keys).orElse(List.of())) {
            Tree own = file.at(LOAD, load).orElseThrow();
            if (nanos(own, LoadKeys.FROM.name()).orElse(0) >= endNanos) {
                cut = withoutLoad(cut, load);
            } else if (nanos(own, LoadKeys.UNTIL.name()).orElse(0) > endNanos) {
                cut = Overlay.without(cut, List.of(LOAD, load, LoadKeys.UNTIL.name()));
            }
        }
        return cut;
    }

    /**
     * When the binder has the step fire at the earliest. Steps of a file that was read wait in no
     * circle.
     */
    private static long earliest(Tree step, List<Tree> all, boolean mayEndEarly) {
        long waitNanos = nanos(step, StepKeys.WAIT.name()).orElse(0);
        Optional<String> after = text(step, AFTER);
        if (after.isEmpty()) {
            return nanos(step, AT).orElse(waitNanos);
        }
        long overNanos = 0;
        for (Tree other : all) {
            Optional<String> id = StepIds.written(other);
            if (id.equals(after) || id.map(StepIds::group).equals(after)) {
                long forNanos =
                        mayEndEarly && !endsProcess(other) ? 0 : length(other).orElse(0);
                overNanos = Math.max(overNanos, earliest(other, all, mayEndEarly) + forNanos);
            }
        }
        return overNanos + waitNanos;
    }

    /** Of such a step the binder takes it that its {@code for} passes. */
    private static boolean endsProcess(Tree step) {
        return VerbKeys.of(step)
                .filter(verb -> verb.facts().effect() == VerbFacts.Effect.ENDS)
                .isPresent();
    }

    private static boolean isRemedy(Tree step) {
        return VerbKeys.of(step)
                .filter(verb -> verb.facts().role() == VerbFacts.Role.REMEDY)
                .isPresent();
    }

    /** A window that has begun stays whole: a shorter one would demand recovery sooner. */
    private static Tree withQuietBefore(Tree file, long endNanos) {
        List<String> path = List.of(ScenarioKeys.BUDGET.name(), BudgetKeys.QUIET.name());
        if (!(file.at(path.get(0), path.get(1)).orElse(file) instanceof Tree.Sequence windows)) {
            return file;
        }
        List<Tree> begun = windows.items().stream()
                .filter(window -> !(window instanceof Tree.Sequence times)
                        || nanos(times.items().get(0)).orElse(0) < endNanos)
                .toList();
        return begun.isEmpty()
                ? Overlay.without(file, path)
                : with(file, new Tree.Sequence(begun, NOWHERE), path.get(0), path.get(1));
    }

    /** The step with a node's name wherever it takes any. */
    public static Tree at(Tree step, String node) {
        return replacing(step, ANY_NODE, node);
    }

    /** The step with a node's name wherever it has a target. */
    public static Tree replacing(Tree step, String target, String node) {
        if (step instanceof Tree.Scalar scalar) {
            return scalar.text().equals(target) ? scalar(node) : step;
        }
        if (step instanceof Tree.Sequence sequence) {
            return new Tree.Sequence(
                    sequence.items().stream()
                            .map(item -> replacing(item, target, node))
                            .toList(),
                    sequence.position());
        }
        return step instanceof Tree.Mapping mapping
                ? new Tree.Mapping(
                        mapping.entries().stream()
                                .map(entry -> new Tree.Entry(
                                        entry.key(), replacing(entry.value(), target, node)))
                                .toList(),
                        mapping.position())
                : step;
    }

    /** How long a step lasts; empty when the file does not say. */
    public static OptionalLong length(Tree step) {
        return nanos(step, FOR);
    }

    /** The instants at which steps are written to fire, ascending and each once. */
    public static List<Long> instants(Tree file) {
        return steps(file).stream()
                .flatMapToLong(step -> nanos(step, AT).stream())
                .sorted()
                .distinct()
                .boxed()
                .toList();
    }

    /** The file in which all steps from an instant on fire so much sooner. */
    public static Tree sooner(Tree file, long fromNanos, long byNanos) {
        List<Tree> steps = new ArrayList<>();
        for (Tree step : steps(file)) {
            long at = nanos(step, AT).orElse(-1);
            steps.add(
                    at < fromNanos
                            ? step
                            : with(step, scalar(DurationText.print(at - byNanos)), AT));
        }
        return withSteps(file, steps);
    }

    /** The step with another length. */
    public static Tree lasting(Tree step, long nanos) {
        return with(step, scalar(DurationText.print(nanos)), FOR);
    }

    private static OptionalLong nanos(Tree tree, String key) {
        return tree.at(key).map(Cuts::nanos).orElse(OptionalLong.empty());
    }

    private static OptionalLong nanos(Tree value) {
        if (!(value instanceof Tree.Scalar scalar)) {
            return OptionalLong.empty();
        }
        try {
            return OptionalLong.of(DurationText.parse(scalar.text()));
        } catch (BadValue other) {
            return OptionalLong.empty();
        }
    }

    // ------------------------------------------------------------------ loads

    private static Tree withoutLoad(Tree file, String load) {
        Tree rest = Overlay.without(file, List.of(LOAD, load));
        return rest.at(LOAD).map(Tree::keys).orElse(List.of()).isEmpty()
                ? Overlay.without(rest, LOAD)
                : rest;
    }

    /** The file with these operations of a load alone; without the load when there are none. */
    public static Tree only(Tree file, String load, List<Operation> operations) {
        if (operations.isEmpty()) {
            return withoutLoad(file, load);
        }
        List<Tree> stretches =
                stretches(operations).stream().<Tree>map(Cuts::scalar).toList();
        return with(file, new Tree.Sequence(stretches, NOWHERE), LOAD, load, LoadKeys.ONLY.name());
    }

    /** {@code 3/17-40}: operations as the key {@code only} names them, by client. */
    public static List<String> stretches(List<Operation> operations) {
        List<Operation> byClient = operations.stream()
                .sorted(Comparator.comparingInt(Operation::client)
                        .thenComparingLong(Operation::number))
                .toList();
        List<String> stretches = new ArrayList<>();
        int from = 0;
        for (int i = 1; i <= byClient.size(); i++) {
            boolean goesOn = i < byClient.size()
                    && byClient.get(i).client() == byClient.get(i - 1).client()
                    && byClient.get(i).number() == byClient.get(i - 1).number() + 1;
            if (!goesOn) {
                Operation first = byClient.get(from);
                long last = byClient.get(i - 1).number();
                stretches.add(first.client() + "/" + first.number()
                        + (last > first.number() ? "-" + last : ""));
                from = i;
            }
        }
        return stretches;
    }

    // ------------------------------------------------------------------ buggify

    /** The points that are active in a definite file. */
    public static List<String> points(Tree file) {
        return file.at(ScenarioKeys.BUGGIFY.name())
                .filter(Tree.Scalar.class::isInstance)
                .map(points -> List.of(((Tree.Scalar) points).text().split(" *, *")))
                .orElse(List.of());
    }

    /** The file with these points alone. */
    public static Tree withPoints(Tree file, List<String> points) {
        String key = ScenarioKeys.BUGGIFY.name();
        return points.isEmpty()
                ? Overlay.without(file, key)
                : with(file, scalar(String.join(", ", points)), key);
    }

    /** The file with these items of {@code decisions} alone. */
    public static Tree withOverrides(Tree file, List<DrawOverride> overrides) {
        String key = ScenarioKeys.DECISIONS.name();
        List<Tree> items =
                overrides.stream().<Tree>map(one -> scalar(one.toString())).toList();
        return items.isEmpty()
                ? Overlay.without(file, key)
                : with(file, new Tree.Sequence(items, NOWHERE), key);
    }

    // ------------------------------------------------------------------ everything else

    /** The file with a closed load made an open one, which is the default. */
    public static Tree opened(Tree file, String load) {
        return Overlay.without(file, List.of(LOAD, load, LoadKeys.MODEL.name()));
    }

    /** Keys, by path, that might say nothing of importance. */
    public static List<List<String>> details(Tree file) {
        List<String> amounts = List.of(
                LoadKeys.ONLY.name(),
                LoadKeys.MODEL.name(),
                LoadKeys.CLIENTS.name(),
                LoadKeys.RATE.name());
        List<List<String>> paths = new ArrayList<>();
        for (SchemaKey<?> key : List.of(
                ScenarioKeys.GRACE,
                ScenarioKeys.WARMUP,
                ScenarioKeys.NETWORK,
                ScenarioKeys.CLOCKS,
                ScenarioKeys.DISK,
                ScenarioKeys.TIMINGS,
                ScenarioKeys.BALANCER,
                ScenarioKeys.EXPLORE_INTERLEAVINGS,
                ScenarioKeys.FROM,
                ScenarioKeys.SPLICE,
                ScenarioKeys.STRICT)) {
            file.at(key.name()).ifPresent(there -> paths.add(List.of(key.name())));
        }
        for (String section : List.of(ScenarioKeys.CLUSTERS.name(), LOAD)) {
            Tree named = file.at(section).orElse(scalar(""));
            for (String name : named.keys()) {
                if (named.keys().size() > 1) {
                    paths.add(List.of(section, name));
                }
                below(named, List.of(section, name), name, paths);
            }
        }
        // Without these a load has more operations, or others.
        paths.removeIf(path ->
                path.get(0).equals(LOAD) && path.size() > 2 && amounts.contains(path.get(2)));
        return paths;
    }

    /**
     * Keys, by path, without which a run is no harsher: whole loads and clusters, and chance that
     * there is none of by default. Any other default might break a bound by itself.
     */
    public static List<List<String>> detailsOfBound(Tree file) {
        return Stream.concat(
                        details(file).stream().filter(path -> path.size() == 2),
                        Stream.of(
                                        List.of(ScenarioKeys.EXPLORE_INTERLEAVINGS.name()),
                                        List.of(
                                                ScenarioKeys.NETWORK.name(),
                                                EnvironmentKeys.LOSS.name()),
                                        List.of(
                                                ScenarioKeys.CLOCKS.name(),
                                                EnvironmentKeys.OFFSET.name()),
                                        List.of(
                                                ScenarioKeys.CLOCKS.name(),
                                                EnvironmentKeys.DRIFT.name()))
                                .filter(path ->
                                        file.at(path.toArray(String[]::new)).isPresent()))
                .toList();
    }

    private static void below(Tree in, List<String> path, String name, List<List<String>> paths) {
        Tree here = in.at(name).orElseThrow();
        for (String key : here.keys()) {
            List<String> own = new ArrayList<>(path);
            own.add(key);
            paths.add(own);
            below(here, own, key, paths);
        }
    }

    /** The file with latencies that do not vary, so that packets of a link come in their order. */
    public static Tree withEvenLatencies(Tree file) {
        Tree even = file;
        boolean isWide = file.at(ScenarioKeys.CLUSTERS.name()).orElse(file)
                        instanceof Tree.Mapping clusters
                && clusters.entries().stream()
                        .anyMatch(cluster ->
                                cluster.value().at(ClusterKeys.REGIONS.name()).isPresent()
                                        || cluster.value()
                                                .at(ClusterKeys.LOCALITIES.name())
                                                .isPresent());
        for (SchemaKey<?> key : List.of(
                EnvironmentKeys.WITHIN_ZONE,
                EnvironmentKeys.BETWEEN_ZONES,
                EnvironmentKeys.BETWEEN_CLUSTERS,
                EnvironmentKeys.CLIENTS)) {
            even = withoutSpread(even, ScenarioKeys.NETWORK.name(), key);
        }
        if (isWide) {
            even = withoutSpread(
                    even, ScenarioKeys.NETWORK.name(), EnvironmentKeys.BETWEEN_REGIONS);
        }
        for (SchemaKey<?> key : List.of(EnvironmentKeys.SYNC, EnvironmentKeys.READ)) {
            even = withoutSpread(even, ScenarioKeys.DISK.name(), key);
        }
        return even;
    }

    private static Tree withoutSpread(Tree file, String section, SchemaKey<?> key) {
        String written = file.at(section, key.name())
                .filter(Tree.Scalar.class::isInstance)
                .map(there -> ((Tree.Scalar) there).text())
                .orElse(key.defaultText().orElse(""));
        String[] ends = written.split(" *\\.\\. *");
        String middle = ends.length == 2
                ? DurationText.print((nanos(scalar(ends[0])).orElseThrow()
                                + nanos(scalar(ends[1])).orElseThrow())
                        / 2)
                : written.replaceAll(" *(±|\\+-).*", "");
        return middle.equals(written) ? file : with(file, scalar(middle), section, key.name());
    }
}
