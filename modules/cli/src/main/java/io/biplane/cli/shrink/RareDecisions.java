package io.biplane.cli.shrink;

import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.base.random.Decision;
import io.biplane.base.random.DrawOverride;
import io.biplane.cli.shrink.Sentences.Sentence;
import io.biplane.scenario.language.grammar.ScenarioKeys;
import io.biplane.scenario.language.syntax.Overlay;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.syntax.TreeWriter;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.NetworkFault;
import io.biplane.testbed.result.Decided;
import io.biplane.testbed.runner.shrink.Cuts;
import io.biplane.testbed.runner.shrink.DeltaDebugging;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;

/**
 * Takes chance out of a failing file where it makes something happen that otherwise would not: a
 * packet is lost, a point of {@code buggify} fires, an actor runs out of its turn. The few such
 * decisions that the failure needs are written into the file, and all others are 0. One instance
 * does that for some kinds together.
 */
final class RareDecisions {
    private static final String LOSSES = "tcp";
    private static final String BUGGIFY = "buggify";
    private static final String ORDER = "kernel";
    /** First words of the streams in which 0 is what happens without them. */
    private static final List<String> KINDS = List.of(LOSSES, BUGGIFY, ORDER);
    /** More tell nobody more than the seed does. Our choice: a part of a screen. */
    private static final int KEPT_MAX = 8;
    /** Up to so many of the last are tried alone, at a run for each. Our choice. */
    private static final int LAST_MAX = 3;

    private final Judge judge;
    private final Trials trials;
    private final Tree file;
    private final List<DrawOverride> written;
    private final List<String> kinds;

    private RareDecisions(Judge judge, Trials trials, Tree file, List<String> kinds) {
        this.judge = judge;
        this.trials = trials;
        this.file = file;
        this.written =
                judge.read(TreeWriter.write(file)).orElseThrow().environment().overrides();
        this.kinds = kinds;
    }

    /**
     * The file with all kinds settled, else with each of which few are enough; it fails as the one
     * given does. All come first, as one kind may seem needed for the indexes that it gives
     * another.
     */
    static Tree settled(Tree given, Judge judge, Trials trials) {
        Scenario scenario = judge.read(TreeWriter.write(given)).orElseThrow();
        List<String> drawing =
                KINDS.stream().filter(kind -> mayDraw(scenario, kind)).toList();
        List<String> idle =
                KINDS.stream().filter(kind -> !drawing.contains(kind)).toList();
        Tree best = Cuts.withOverrides(given, without(scenario.environment().overrides(), idle));
        if (drawing.size() > 1) {
            Optional<Tree> all = new RareDecisions(judge, trials, best, drawing).settled();
            if (all.isPresent()) {
                return all.get();
            }
        }
        for (String kind : drawing) {
            best = new RareDecisions(judge, trials, best, List.of(kind))
                    .settled()
                    .orElse(best);
        }
        return best;
    }

    private Optional<Tree> settled() {
        List<Decided> drawn = decisions(file);
        if (drawn.isEmpty()) {
            return Optional.empty();
        }
        if (firstFailing(List.of(List.of())).isPresent()) {
            return Optional.of(tidy(List.of()));
        }
        // First those behind the failure go, which shifts no other.
        List<Decision> untilFailure = DeltaDebugging.shortestBeginning(
                happening(drawn).stream().map(Decided::decision).toList(), this::firstFailing);
        List<Decision> needed =
                lastOf(DeltaDebugging.smallest(lastOf(untilFailure), KEPT_MAX, this::firstFailing));
        return needed.size() > KEPT_MAX ? Optional.empty() : Optional.of(tidy(needed));
    }

    private OptionalInt firstFailing(List<List<Decision>> candidates) {
        return trials.firstFailing(
                candidates.stream().map(this::with).map(TreeWriter::write).toList());
    }

    private List<Decided> decisions(Tree of) {
        return trials.isOver()
                ? List.of()
                : judge.decisions(
                        TreeWriter.write(of), stream -> isOf(kinds, stream), trials::isOver);
    }

    private static boolean isOf(List<String> names, String stream) {
        return names.stream().anyMatch(name -> DrawOverride.isNameOf(name, stream));
    }

    private static List<Decided> happening(List<Decided> all) {
        return all.stream().filter(one -> one.decision().value() != 0).toList();
    }

    /** The last few of some that are enough, if they alone are; else all. */
    private List<Decision> lastOf(List<Decision> enough) {
        List<Decided> timed = enough.size() > 1 ? happening(decisions(with(enough))) : List.of();
        for (int count = 1; count < timed.size() && count <= LAST_MAX; count++) {
            List<Decision> last = atTheirTimes(timed.subList(timed.size() - count, timed.size()));
            if (firstFailing(List.of(last)).isPresent()) {
                return last;
            }
        }
        return enough;
    }

    /**
     * The draws that stand for some decisions in a run without those before them: of each stream
     * the nearest in time. A packet that is sent again draws again, so a decision that has nothing
     * to do with the failure may seem needed, for the indexes that it gives later ones.
     */
    private List<Decision> atTheirTimes(List<Decided> wanted) {
        List<Decision> moved = new ArrayList<>();
        for (Decided one : wanted) {
            Decision was = one.decision();
            decisions(with(moved)).stream()
                    .filter(other -> other.decision().stream().equals(was.stream())
                            && other.decision().value() == 0
                            && other.decision().bound() > was.value())
                    .min(Comparator.comparingLong(
                            other -> Math.abs(other.atNanos() - one.atNanos())))
                    .map(Decided::decision)
                    .map(near ->
                            new Decision(near.stream(), near.index(), near.bound(), was.value()))
                    .ifPresent(moved::add);
        }
        return moved;
    }

    private static boolean mayDraw(Scenario scenario, String kind) {
        return switch (kind) {
            case BUGGIFY -> !scenario.environment().processes().buggify().isEmpty();
            case ORDER -> scenario.environment().exploresInterleavings();
            default ->
                scenario.environment().network().lossFraction() > 0
                        || scenario.timeline().stream()
                                .anyMatch(
                                        step -> step.verb() instanceof NetworkFault.SlowNetwork slow
                                                && slow.lossFraction() > 0);
        };
    }

    private Tree with(List<Decision> kept) {
        return with(kept, kinds);
    }

    private Tree with(List<Decision> kept, List<String> zeros) {
        List<DrawOverride> items = new ArrayList<>(without(written, kinds));
        zeros.forEach(kind -> items.add(none(kind)));
        kept.forEach(decision -> items.add(DrawOverride.of(decision)));
        return Cuts.withOverrides(file, items);
    }

    /** Without the points that never fire, and without a drawn order that is the usual one. */
    private Tree tidy(List<Decision> kept) {
        Predicate<String> isKept =
                name -> kept.stream().anyMatch(one -> DrawOverride.isNameOf(name, one.stream()));
        Tree less = with(
                kept,
                kinds.stream()
                        .filter(kind -> kind.equals(LOSSES) || isKept.test(kind))
                        .toList());
        if (kinds.contains(BUGGIFY)) {
            less = Cuts.withPoints(
                    less,
                    Cuts.points(less).stream()
                            .filter(word -> isKept.test(BUGGIFY + "." + word))
                            .toList());
        }
        if (kinds.contains(ORDER) && !isKept.test(ORDER)) {
            less = Overlay.without(less, ScenarioKeys.EXPLORE_INTERLEAVINGS.name());
        }
        return trials.firstFailing(List.of(TreeWriter.write(less))).isPresent() ? less : with(kept);
    }

    private static DrawOverride none(String kind) {
        return DrawOverride.ofAll(kind, new DrawOverride.Exact(0));
    }

    private static List<DrawOverride> without(List<DrawOverride> items, List<String> kinds) {
        return items.stream().filter(item -> !isOf(kinds, item.streams())).toList();
    }

    /** A line for each kind that a file leaves to its seed; its story names none of those. */
    static List<String> unsettled(Scenario scenario) {
        return KINDS.stream()
                .filter(kind -> mayDraw(scenario, kind)
                        && !scenario.environment().overrides().contains(none(kind)))
                .map(kind -> "the seed still draws "
                        + switch (kind) {
                            case BUGGIFY -> "when points of buggify fire";
                            case LOSSES -> "which packets are lost";
                            default -> "the order of actors";
                        }
                        + "; 'replay --decisions " + kind + "' lists that")
                .toList();
    }

    /** Whether more would be left to chance without an item of a file. */
    static boolean settles(DrawOverride override) {
        return KINDS.stream().map(RareDecisions::none).anyMatch(override::equals);
    }

    /** Whether a file names a decision that makes something happen, so that its story tells it. */
    static boolean isTold(Scenario scenario, Decision decision) {
        return decision.value() != 0
                && isOf(KINDS, decision.stream())
                && scenario.environment().overrides().contains(DrawOverride.of(decision));
    }

    /** What has come of one that {@link #isTold}. */
    static Sentence sentence(Decided decided) {
        String[] words = decided.decision().stream().split("\\.", 2);
        String what = switch (words[0]) {
            case BUGGIFY ->
                (decided.host().isEmpty() ? "" : "on " + decided.host() + " ") + summary(words[1]);
            case LOSSES -> "the link " + words[1] + " loses a packet";
            default -> "an actor runs before one that was ready earlier";
        };
        return new Sentence(
                decided.atNanos(), what + " (" + DrawOverride.of(decided.decision()) + ")");
    }

    private static String summary(String word) {
        return Arrays.stream(BuggifyPoint.values())
                .filter(point -> point.word().equals(word))
                .findFirst()
                .orElseThrow()
                .summary();
    }
}
