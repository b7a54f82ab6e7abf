package io.biplane.scenario.language;

import static io.biplane.scenario.language.StepTies.id;

import io.biplane.base.random.SimRandom;
import io.biplane.scenario.language.draw.StepIds;
import io.biplane.scenario.language.grammar.BuggifyPoints;
import io.biplane.scenario.language.grammar.Forks;
import io.biplane.scenario.language.grammar.KeyPath;
import io.biplane.scenario.language.grammar.ScenarioKeys;
import io.biplane.scenario.language.grammar.StepKeys;
import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.syntax.Overlay;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.scenario.model.Fork;
import io.biplane.scenario.timeline.VerbFacts;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What one seed of a swarm changes in a file: it leaves steps out, narrows how often the others
 * come and how long they last, and sets conditions the file says nothing of. A function of file and
 * seed.
 *
 * <p>A run that has every fault at once hides what only some of them together bring about: one
 * fault keeps another from getting far. So each seed draws the faults it has at all. Source: Groce,
 * Zhang, Eide, Chen, Regehr, "Swarm Testing", ISSTA 2012; half of all features a configuration is
 * their choice, too.
 */
final class SwarmDraw {
    private static final String TIMELINE = ScenarioKeys.TIMELINE.name();

    /** What a later seed draws anew. Our choice: some of the thirty draws of a usual file. */
    private static final double ANEW_SHARE = 0.125;

    private final Tree file;
    private final List<Long> seeds;

    /** All have their mark, and each step on the same side of it. */
    private final List<Tree> variants;

    /** Its seed draws conditions, and the steps that may fire before it. */
    private final Optional<Fork> fork;

    private final List<KeyPath> compared;
    private final StepTies ties;
    private final List<Change> changes = new ArrayList<>();

    /** A value that the swarm puts into the file. */
    record Change(KeyPath path, Tree value) {}

    /**
     * A condition that is drawn where the file says nothing of it.
     *
     * @param path as {@link KeyPath} takes it
     * @param values of which one is drawn, with half of all seeds; with the others the default
     *     stays. Our choice: what a data centre shows on a bad day, and bounds on latencies of tens
     *     of milliseconds still hold.
     */
    record Knob(String path, List<String> values) {}

    /** All of them; docs/swarm.md lists them for users. */
    static final List<Knob> KNOBS = List.of(
            new Knob("network.between_zones", List.of("0.2ms ± 0.1ms", "2ms ± 1ms")),
            new Knob("network.loss", List.of("0.01%", "0.1%")),
            new Knob("clocks.offset", List.of("20ms", "100ms")),
            new Knob("clocks.drift", List.of("100ppm")),
            new Knob("disk.sync", List.of("0.1ms ± 0.05ms", "3ms ± 2ms")),
            new Knob("timings.raft_log_truncation_threshold", List.of("4KiB")),
            new Knob("cache", List.of("1MiB")),
            new Knob("version", List.of("24.1")),
            new Knob(ScenarioKeys.EXPLORE_INTERLEAVINGS.name(), List.of("true")),
            new Knob(ScenarioKeys.BUGGIFY.name(), List.of(BuggifyPoints.DRAWN)));

    private SwarmDraw(Tree file, List<Long> seeds) {
        this.file = file;
        this.seeds = seeds;
        this.variants = Variants.of(file, new ReadContext(0)).stream()
                .map(each -> each.tree())
                .toList();
        this.fork = Forks.of(variants.get(0));
        this.compared = KeyPath.comparedIn(file);
        this.ties = new StepTies(StepKeys.stepsOf(file));
    }

    /**
     * The changes for a seed; or for several, of which the first draws all and each later one a
     * part anew. So what was drawn for one run can be had again with a small change.
     *
     * @param file without mistakes, {@code compare} included
     * @param seeds at least one
     */
    static List<Change> of(Tree file, List<Long> seeds) {
        SwarmDraw draw = new SwarmDraw(withIds(file), seeds);
        draw.omissions();
        draw.strengths();
        draw.knobs();
        return List.copyOf(draw.changes);
    }

    /** The file, or a variant of it, with changes. */
    static Tree change(Tree file, List<Change> changes) {
        Tree changed = SwarmExpectations.ofSeed(withIds(file));
        for (Change change : changes) {
            changed = change.path().set(changed, change.value()).orElseThrow();
        }
        return changed;
    }

    /** Steps go by their ids, so that all need one. */
    private static Tree withIds(Tree file) {
        List<Tree> steps = StepKeys.stepsOf(file);
        return steps.isEmpty()
                ? file
                : Overlay.set(
                                file,
                                TIMELINE,
                                new Tree.Sequence(StepIds.assign(steps), file.position()))
                        .orElseThrow();
    }

    /**
     * Faults, and what comes again and again; an administrator's single steps build on each other.
     */
    private static boolean mayGo(Tree step) {
        return step.at(StepKeys.EVERY.name()).isPresent() || isFault(step);
    }

    private static boolean isFault(Tree step) {
        return StepTies.is(step, VerbFacts::fault);
    }

    /** Single steps above a mark are the way to it. */
    private List<Tree> omissible() {
        List<Tree> steps = new ArrayList<>();
        for (Tree step : StepKeys.stepsOf(file)) {
            if (Forks.markOf(step).isPresent()) {
                steps.removeIf(above -> above.at(StepKeys.EVERY.name()).isEmpty());
            } else if (mayGo(step)) {
                steps.add(step);
            }
        }
        return steps;
    }

    private List<String> gone(List<Tree> all, List<Long> seeds) {
        List<String> gone = new ArrayList<>(ids(all.stream()
                .filter(step -> random("omit." + id(step), seeds).chance(goneShare(step, all)))
                .toList()));
        for (Tree each : variants) {
            keepOne(all, all.stream().filter(step -> isLeftIn(step, each)).toList(), gone, seeds);
        }
        return gone;
    }

    /**
     * A step takes along what waits for it. The links behind the first of a chain share one half
     * among them, so that a quarter of all seeds have its end, however long it is.
     */
    private double goneShare(Tree step, List<Tree> all) {
        if (!ties.waitsFor(step, all::contains)) {
            return 0.5;
        }
        long links = all.stream()
                .filter(last -> last.equals(step) || ties.awaited(last).contains(step))
                .mapToLong(last ->
                        ties.awaited(last).stream().filter(all::contains).count())
                .max()
                .orElseThrow();
        return 1 - StrictMath.pow(0.5, 1.0 / links);
    }

    /** What waits for another step may never come; a run without any fault would tell nothing. */
    private void keepOne(List<Tree> all, List<Tree> left, List<String> gone, List<Long> seeds) {
        boolean hasFaults = left.stream().anyMatch(SwarmDraw::isFault);
        List<Tree> worth =
                left.stream().filter(step -> isFault(step) || !hasFaults).toList();
        List<String> firm = ids(worth.stream()
                .filter(step -> Forks.awaited(step).isEmpty()
                        && step.at(StepKeys.WHEN.name()).isEmpty())
                .toList());
        if (firm.isEmpty()) {
            // A remedy goes with its fault.
            firm = notWaiting(worth, other -> all.contains(other) || StepTies.endsOneFault(other));
        }
        if (firm.isEmpty()) {
            firm = notWaiting(worth, all::contains);
        }
        if (!firm.isEmpty() && gone.containsAll(firm)) {
            gone.remove(firm.get(random("omit", seeds).nextInt(firm.size())));
        }
    }

    private List<String> notWaiting(List<Tree> steps, Predicate<Tree> mayGo) {
        return ids(steps.stream().filter(step -> !ties.waitsFor(step, mayGo)).toList());
    }

    /** In some variant; what the file itself leaves out is not the swarm's to pair. */
    private boolean isCarriedOut(Tree step) {
        return variants.stream().anyMatch(variant -> isLeftIn(step, variant));
    }

    /** Whether the keys {@code faults} and {@code omit} let a step be carried out. */
    private boolean isLeftIn(Tree step, Tree variant) {
        String verb = StepIds.verb(step).orElse("");
        List<String> omitted = words(file, ScenarioKeys.OMIT.name());
        return (variant.at(ScenarioKeys.FAULTS.name()).isEmpty()
                        || words(variant, ScenarioKeys.FAULTS.name()).contains(verb))
                && !omitted.contains(verb)
                && !omitted.contains(id(step));
    }

    private static List<Tree> items(Tree tree, String key) {
        return tree.at(key)
                .map(written ->
                        written instanceof Tree.Sequence list ? list.items() : List.of(written))
                .orElse(List.of());
    }

    private static List<String> words(Tree tree, String key) {
        return items(tree, key).stream()
                .filter(Tree.Scalar.class::isInstance)
                .flatMap(words -> Arrays.stream(((Tree.Scalar) words).text().split(",")))
                .map(String::strip)
                .toList();
    }

    /** Who draws what all seeds share, where they share anything. */
    private List<Long> shared() {
        return fork.map(at -> Forks.drawsOf(variants.get(0), at)).orElse(seeds);
    }

    private boolean isBehindFork(Tree step) {
        int index = StepKeys.stepsOf(file).indexOf(step);
        return fork.filter(at -> variants.stream()
                        .map(StepKeys::stepsOf)
                        .allMatch(steps -> Forks.isBehind(steps.get(index), steps, at)))
                .isPresent();
    }

    /** A remedy goes with its fault, and one that looks out for a state does so from the start. */
    private boolean isAwaitedBeforeFork(Tree fault) {
        return ties.steps().stream()
                .anyMatch(remedy -> remedy.at(StepKeys.WHEN.name()).isPresent()
                        && (StepTies.isNamedBy(remedy, fault)
                                || ties.endedBy(remedy).contains(fault)));
    }

    private void omissions() {
        List<Tree> all = omissible();
        List<String> gone = gone(all, shared());
        // What all seeds share is what the seed of the mark has without a mark.
        new RemedyPairing(ties, this::isCarriedOut, step -> false).pair(gone);
        RemedyPairing pairing = new RemedyPairing(ties, this::isCarriedOut, this::isBehindFork);
        List<Tree> drawn = ties.steps().stream()
                .filter(this::isBehindFork)
                .filter(step -> !isAwaitedBeforeFork(step))
                .filter(step -> !pairing.lacksSharedRemedy(step, gone))
                .toList();
        List<Tree> own = all.stream().filter(drawn::contains).toList();
        // The seed of the mark needs a fault behind it as all others do.
        if (!seeds.equals(shared()) || gone.containsAll(ids(own))) {
            gone.removeAll(ids(drawn));
            gone.addAll(gone(own, seeds));
            pairing.pair(gone);
        }
        List<Tree> omitted = new ArrayList<>(items(file, ScenarioKeys.OMIT.name()));
        gone.forEach(id -> omitted.add(scalar(id)));
        if (!gone.isEmpty()) {
            set(ScenarioKeys.OMIT.name(), new Tree.Sequence(omitted, file.position()));
        }
    }

    private static List<String> ids(List<Tree> steps) {
        return steps.stream().flatMap(step -> StepIds.written(step).stream()).toList();
    }

    /** A range of times becomes its lower half, its upper half, or stays. */
    private void strengths() {
        for (Tree step : StepKeys.stepsOf(file)) {

            for (String key : List.of(StepKeys.EVERY.name(), StepKeys.FOR.name())) {
                String path = TIMELINE + "." + id(step) + "." + key;
                int part = random(path, isBehindFork(step) ? seeds : shared()).nextInt(3);
                step.at(key)
                        .filter(value -> part < 2)
                        .flatMap(value -> half(value, part == 0))
                        .ifPresent(half -> set(path, scalar(half)));
            }
        }
    }

    private static Optional<String> half(Tree value, boolean isLower) {
        if (!(value instanceof Tree.Scalar scalar) || !scalar.text().contains("..")) {
            return Optional.empty();
        }
        int at = scalar.text().indexOf("..");
        try {
            long from = DurationText.parse(scalar.text().substring(0, at).strip());
            long to = DurationText.parse(scalar.text().substring(at + 2).strip());
            long middle = (from + to) / 2;
            return Optional.of(DurationText.print(isLower ? from : middle) + ".."
                    + DurationText.print(isLower ? middle : to));
        } catch (BadValue wrong) {
            throw new IllegalStateException("the file was checked", wrong);
        }
    }

    private void knobs() {
        for (Knob knob : KNOBS) {
            SimRandom random = random(knob.path(), shared());
            boolean isWanted = random.chance(0.5);
            String value = knob.values().get(random.nextInt(knob.values().size()));
            if (isWanted && !isWritten(KeyPath.parse(knob.path()))) {
                set(knob.path(), scalar(value.equals(BuggifyPoints.DRAWN) ? points() : value));
            }
        }
    }

    /**
     * Written out: left to the run's own seed, they would not be those of the run that it learns
     * from.
     */
    private String points() {
        return BuggifyPoints.drawn(word -> {
            String name = ScenarioKeys.BUGGIFY.name() + "." + word;
            return drawer(name, shared()).random(name);
        });
    }

    /**
     * Whether the file says something of it; of versions also by steps, settings and features that
     * need one.
     */
    private boolean isWritten(KeyPath path) {
        String last = path.end(1);
        if (last.equals("offset") && limitsOffsets()) {
            return true;
        }
        return last.equals("version")
                ? LaterFeatures.areUsedIn(file)
                        || Stream.of("version", "settings")
                                .anyMatch(key -> names(file, key)
                                        || compared.stream()
                                                .anyMatch(one -> one.keys().contains(key)))
                : stands(file, path.keys());
    }

    /** The offsets that are drawn fit the default limit, and need not fit another. */
    private boolean limitsOffsets() {
        KeyPath limit = KeyPath.parse("clocks.max_offset");
        return stands(file, limit.keys()) || compared.stream().anyMatch(limit::overlaps);
    }

    private static boolean stands(Tree tree, List<String> keys) {
        if (keys.isEmpty()) {
            return true;
        }
        List<String> rest = keys.subList(1, keys.size());
        return keys.get(0).equals("*")
                ? tree.keys().stream().anyMatch(key -> stands(tree.at(key).orElseThrow(), rest))
                : tree.at(keys.get(0)).filter(below -> stands(below, rest)).isPresent();
    }

    /** Whether a key of that name stands anywhere. */
    private static boolean names(Tree tree, String key) {
        if (tree instanceof Tree.Sequence list) {
            return list.items().stream().anyMatch(item -> names(item, key));
        }
        return tree instanceof Tree.Mapping mapping
                && mapping.entries().stream()
                        .anyMatch(entry ->
                                entry.key().text().equals(key) || names(entry.value(), key));
    }

    /** What the file compares keeps the compared values. */
    private void set(String path, Tree value) {
        KeyPath place = KeyPath.parse(path);
        // A variant with a timeline of its own may lack the steps that are omitted.
        boolean namesSteps = path.equals(ScenarioKeys.OMIT.name())
                && compared.contains(KeyPath.parse(ScenarioKeys.TIMELINE.name()));
        if (!namesSteps && compared.stream().noneMatch(place::overlaps)) {
            changes.add(new Change(place, value));
        }
    }

    private Tree.Scalar scalar(String text) {
        return new Tree.Scalar(text, true, file.position());
    }

    private static SimRandom random(String name, List<Long> seeds) {
        return drawer(name, seeds).random("swarm." + name);
    }

    private static ReadContext drawer(String name, List<Long> seeds) {
        int last = seeds.size() - 1;
        while (last > 0 && !draws(seeds.get(last), name)) {
            last--;
        }
        return new ReadContext(seeds.get(last));
    }

    /** Whether a later seed draws that anew. */
    private static boolean draws(long seed, String name) {
        return new ReadContext(seed).random("swarm.anew." + name).chance(ANEW_SHARE);
    }
}
