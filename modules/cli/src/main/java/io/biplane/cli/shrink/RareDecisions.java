package io.biplane.cli.shrink;

import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.base.random.Decision;
import io.biplane.base.random.DrawOverride;
import io.biplane.cli.shrink.Sentences.Sentence;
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
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Takes chance out of a failing file where it makes something happen that otherwise would not: a
 * point of {@code buggify} fires, a packet is lost, an actor runs out of its turn. The few such
 * decisions that the failure needs are written into the file, and all others of their kind are 0.
 * One instance does that for one kind.
 */
final class RareDecisions {
    private static final String BUGGIFY = "buggify";
    private static final String LOSSES = "tcp";
    private static final String ORDER = "kernel";
    /** First words of the streams in which 0 is what happens without them. */
    private static final List<String> KINDS = List.of(BUGGIFY, LOSSES, ORDER);
    /** More of one kind tell nobody more than the seed does. Our choice: a part of a screen. */
    private static final int KEPT_MAX = 8;
    /** Up to so many of the last are tried alone, at a run for each. Our choice. */
    private static final int LAST_MAX = 3;

    private final Judge judge;
    private final Trials trials;
    private final Tree file;
    private final Scenario scenario;
    private final String kind;

    private RareDecisions(Judge judge, Trials trials, Tree file, String kind) {
        this.judge = judge;
        this.trials = trials;
        this.file = file;
        this.scenario = judge.read(TreeWriter.write(file)).orElseThrow();
        this.kind = kind;
    }

    /** The file with each kind settled of which few are enough; it fails as the one given does. */
    static Tree settled(Tree file, Judge judge, Trials trials) {
        Tree best = file;
        for (String kind : KINDS) {
            best = new RareDecisions(judge, trials, best, kind).settled();
        }
        return best;
    }

    private Tree settled() {
        if (!mayDraw()) {
            return Cuts.withOverrides(file, others().toList());
        }
        List<Decided> drawn = decisions(file, kind);
        if (drawn.isEmpty()) {
            return file;
        }
        if (firstFailing(List.of(List.of())).isPresent()) {
            return with(List.of());
        }
        // First those behind the failure go, which shifts no other.
        List<Decision> untilFailure = DeltaDebugging.shortestBeginning(
                happening(drawn).stream().map(Decided::decision).toList(), this::firstFailing);
        List<Decision> few =
                DeltaDebugging.smallest(lastOf(untilFailure), KEPT_MAX, this::firstFailing);
        List<Decision> needed = lastOf(few);
        return needed.size() > KEPT_MAX ? file : with(needed);
    }

    private OptionalInt firstFailing(List<List<Decision>> candidates) {
        return trials.firstFailing(
                candidates.stream().map(this::with).map(TreeWriter::write).toList());
    }

    private List<Decided> decisions(Tree of, String name) {
        return trials.isOver()
                ? List.of()
                : judge.decisions(TreeWriter.write(of), name, trials::isOver);
    }

    private static List<Decided> happening(List<Decided> all) {
        return all.stream().filter(one -> one.decision().value() != 0).toList();
    }

    /** The last few of some that are enough, if they alone are; else all. */
    private List<Decision> lastOf(List<Decision> enough) {
        List<Decided> timed =
                enough.size() > 1 ? happening(decisions(with(enough), kind)) : List.of();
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
            long value = one.decision().value();
            decisions(with(moved), one.decision().stream()).stream()
                    .filter(other ->
                            other.decision().value() == 0 && other.decision().bound() > value)
                    .min(Comparator.comparingLong(
                            other -> Math.abs(other.atNanos() - one.atNanos())))
                    .map(Decided::decision)
                    .map(near -> new Decision(near.stream(), near.index(), near.bound(), value))
                    .ifPresent(moved::add);
        }
        return moved;
    }

    private boolean mayDraw() {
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
        Stream<DrawOverride> own =
                Stream.concat(Stream.of(none(kind)), kept.stream().map(DrawOverride::of));
        return Cuts.withOverrides(file, Stream.concat(others(), own).toList());
    }

    private static DrawOverride none(String kind) {
        return DrawOverride.ofAll(kind, new DrawOverride.Exact(0));
    }

    private Stream<DrawOverride> others() {
        return scenario.environment().overrides().stream()
                .filter(override -> !DrawOverride.isNameOf(kind, override.streams()));
    }

    /** Whether more would be left to chance without an item of a file. */
    static boolean settles(DrawOverride override) {
        return KINDS.stream().map(RareDecisions::none).anyMatch(override::equals);
    }

    /** Whether a file names a decision that makes something happen, so that its story tells it. */
    static boolean isTold(Scenario scenario, Decision decision) {
        return decision.value() != 0
                && KINDS.stream().anyMatch(kind -> DrawOverride.isNameOf(kind, decision.stream()))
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
