package io.biplane.search.shrink;

import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.base.random.Decision;
import io.biplane.base.random.DrawOverride;
import io.biplane.runner.shrink.Cuts;
import io.biplane.runner.shrink.DeltaDebugging;
import io.biplane.scenario.language.grammar.ScenarioKeys;
import io.biplane.scenario.language.syntax.Overlay;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.syntax.TreeWriter;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.NetworkFault;
import io.biplane.search.shrink.Sentences.Sentence;
import io.biplane.testbed.result.Decided;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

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
    /** Up to so many of the last are tried alone. Our choice. */
    private static final int LAST_MAX = 3;
    /** Draws of a stream that are closer than this have one time. Our choice: below any latency. */
    private static final long TOGETHER_NANOS = 100_000L;
    /** A draw is found again if it comes up to so much sooner. Our choice: a few hops. */
    private static final long SOONER_NANOS = 2_000_000L;

    private final Judge judge;
    private final Trials trials;
    private final Tree file;
    private final List<DrawOverride> written;
    private final List<String> kinds;

    private RareDecisions(Judge judge, Trials trials, Tree file, List<String> kinds) {
        this.judge = judge;
        this.trials = trials;
        this.file = file;
        this.written = scenario(file, judge).environment().overrides();
        this.kinds = kinds;
    }

    private static Scenario scenario(Tree file, Judge judge) {
        return judge.read(TreeWriter.write(file)).orElseThrow();
    }

    /**
     * The file with all kinds settled, if a few runs find that the last decisions before its
     * failure are enough; else the one given. While the seed draws them, each operation that goes
     * moves them.
     */
    static Tree settledAtOnce(Tree given, Judge judge, Trials trials) {
        return new RareDecisions(judge, trials, given, drawnBySeed(scenario(given, judge)))
                .settled(false)
                .orElse(given);
    }

    /**
     * The file with all kinds settled, else with each of which few are enough; it fails as the one
     * given does. All come first, as one kind may seem needed for the draws that it gives another.
     */
    static Tree settled(Tree given, Judge judge, Trials trials) {
        Scenario scenario = scenario(given, judge);
        List<String> drawn = drawnBySeed(scenario);
        List<String> idle =
                KINDS.stream().filter(kind -> !mayDraw(scenario, kind)).toList();
        Tree best = Cuts.withOverrides(given, without(scenario.environment().overrides(), idle));
        Optional<Tree> all = new RareDecisions(judge, trials, best, drawn).settled(true);
        if (all.isPresent() || drawn.size() < 2) {
            return all.orElse(best);
        }
        for (String kind : drawn) {
            best = new RareDecisions(judge, trials, best, List.of(kind))
                    .settled(true)
                    .orElse(best);
        }
        return best;
    }

    /** @param isThorough whether delta debugging follows, which may take a hundred runs */
    private Optional<Tree> settled(boolean isThorough) {
        List<Decided> drawn = kinds.isEmpty() ? List.of() : decisions(file);
        if (drawn.isEmpty()) {
            return Optional.empty();
        }
        if (firstFailing(List.of(List.of())).isPresent()) {
            return Optional.of(tidy(List.of()));
        }
        List<DrawOverride> byIndex = drawn.stream()
                .map(Decided::decision)
                .filter(RareDecisions::makesSomethingHappen)
                .map(DrawOverride::of)
                .toList();
        // First those behind the failure go, which shifts no other.
        List<DrawOverride> needed =
                byTime(DeltaDebugging.shortestBeginning(byIndex, this::firstFailing));
        if (isThorough) {
            needed = DeltaDebugging.smallest(needed, KEPT_MAX, this::firstFailing);
        }
        return needed.size() > KEPT_MAX ? Optional.empty() : Optional.of(tidy(needed));
    }

    private OptionalInt firstFailing(List<List<DrawOverride>> candidates) {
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

    /**
     * Names some decisions by their times, and keeps the last few if they alone are enough. A
     * packet that is sent again draws again, so by indexes a loss would seem needed for those
     * behind it.
     */
    private List<DrawOverride> byTime(List<DrawOverride> enough) {
        List<DrawOverride> timed = timed(decisions(with(enough)));
        List<List<DrawOverride>> ends = IntStream.rangeClosed(1, timed.size())
                .filter(count -> count <= LAST_MAX || count == timed.size())
                .mapToObj(count -> timed.subList(timed.size() - count, timed.size()))
                .toList();
        return firstFailing(ends).stream().mapToObj(ends::get).findFirst().orElse(enough);
    }

    /** Those that make something happen, each counted from a moment shortly before it. */
    private static List<DrawOverride> timed(List<Decided> all) {
        Map<String, Decided> last = new TreeMap<>();
        Map<String, Long> fromNanos = new TreeMap<>();
        Map<String, Long> fromIndex = new TreeMap<>();
        List<DrawOverride> timed = new ArrayList<>();
        for (Decided one : all) {
            Decision decision = one.decision();
            String stream = decision.stream();
            Decided before = last.put(stream, one);
            long gapNanos = before == null ? Long.MAX_VALUE : one.atNanos() - before.atNanos();
            if (one.atNanos() >= 0 && gapNanos >= TOGETHER_NANOS) {
                long nanos = Math.max(0, one.atNanos() - Math.min(gapNanos / 2, SOONER_NANOS));
                fromNanos.put(stream, nanos - nanos % (TOGETHER_NANOS / 10));
                fromIndex.put(stream, decision.index());
            }
            if (makesSomethingHappen(decision)) {
                long index = decision.index() - fromIndex.getOrDefault(stream, 0L);
                timed.add(new DrawOverride(
                        stream,
                        fromNanos.containsKey(stream)
                                ? OptionalLong.of(fromNanos.get(stream))
                                : OptionalLong.empty(),
                        index,
                        index,
                        new DrawOverride.Exact(decision.value())));
            }
        }
        return timed;
    }

    private static List<String> drawnBySeed(Scenario scenario) {
        return KINDS.stream()
                .filter(kind -> mayDraw(scenario, kind)
                        && !scenario.environment().overrides().contains(none(kind)))
                .toList();
    }

    /** In a burst, as on a link that is cut, nothing is left to draw. */
    private static boolean mayDraw(Scenario scenario, String kind) {
        return switch (kind) {
            case BUGGIFY -> !scenario.environment().processes().buggify().isEmpty();
            case ORDER -> scenario.environment().exploresInterleavings();
            default ->
                scenario.environment().network().lossFraction() > 0
                        || scenario.timeline().stream()
                                .anyMatch(
                                        step -> step.verb() instanceof NetworkFault.SlowNetwork slow
                                                && drawsLosses(slow));
        };
    }

    private static boolean drawsLosses(NetworkFault.SlowNetwork slow) {
        return slow.spoiledFraction() < 1
                && (slow.noise().corruptFraction() > 0
                        || slow.burstNanos() == 0 && slow.lossFraction() > 0);
    }

    private Tree with(List<DrawOverride> kept) {
        return with(kept, kinds);
    }

    private Tree with(List<DrawOverride> kept, List<String> zeros) {
        List<DrawOverride> items = new ArrayList<>(without(written, kinds));
        zeros.forEach(kind -> items.add(none(kind)));
        items.addAll(kept);
        return Cuts.withOverrides(file, items);
    }

    /** Without the points that never fire, and without a drawn order that is the usual one. */
    private Tree tidy(List<DrawOverride> kept) {
        Predicate<String> isKept =
                name -> kept.stream().anyMatch(one -> DrawOverride.isNameOf(name, one.streams()));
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
        return drawnBySeed(scenario).stream()
                .map(kind -> "the seed still decides "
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

    /** Whether it is of one of the kinds, and not 0. */
    static boolean makesSomethingHappen(Decision decision) {
        return decision.value() != 0 && isOf(KINDS, decision.stream());
    }

    /** What has come of one that does, if its file names it alone. */
    static Optional<Sentence> sentence(Decided decided) {
        String[] words = decided.decision().stream().split("\\.", 2);
        String what = switch (words[0]) {
            case BUGGIFY ->
                (decided.host().isEmpty() ? "" : "on " + decided.host() + " ") + summary(words[1]);
            case LOSSES -> "the link " + words[1] + " loses a packet";
            default -> "an actor runs before one that was ready earlier";
        };
        return decided.override()
                .filter(item -> item.first() == item.last())
                .map(item -> new Sentence(decided.atNanos(), what + " (" + item + ")"));
    }

    private static String summary(String word) {
        return Arrays.stream(BuggifyPoint.values())
                .filter(point -> point.word().equals(word))
                .findFirst()
                .orElseThrow()
                .summary();
    }
}
