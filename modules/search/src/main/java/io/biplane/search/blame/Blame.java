package io.biplane.search.blame;

import io.biplane.report.export.JsonText;
import io.biplane.runner.sweep.FailureClass;
import io.biplane.runner.sweep.Moment;
import io.biplane.runner.sweep.Share;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;

/**
 * What came out.
 *
 * @param moments with the share of futures that fail; the last is that of the failure itself
 * @param others how many futures failed in another way, and so count as not failed
 * @param turn where that share rises most
 * @param replay the command that shows each event between the two moments
 * @param keepsSteps whether the file is not known, so that all futures have the run's own steps
 * @param cutNanos where the futures end, if that is before the file's horizon
 */
public record Blame(
        FailureClass failure,
        List<Moment> moments,
        SortedMap<FailureClass, Integer> others,
        Bisection.Turn turn,
        Around around,
        String replay,
        boolean keepsSteps,
        Optional<Long> cutNanos) {
    private static final int BAR = 30;
    /** A run that fails so often from the beginning needs no bad luck. Our choice. */
    private static final double BOUND_TO = 0.9;

    /** Where the interval has to begin for that to be said. Our choice: four futures of four. */
    private static final double BOUND_TO_AT_LEAST = 0.5;

    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add(FailureClass.inWords(failure.toString()));
        for (Moment moment : moments) {
            lines.add(String.format(
                    Locale.ROOT,
                    "%9.3fs  %3d of %-3d  %-15s  %s",
                    moment.atNanos() / 1e9,
                    moment.failed().count(),
                    moment.failed().total(),
                    moment.failed().interval(),
                    "#".repeat((int) Math.round(BAR * moment.probability()))));
        }
        others.forEach((other, count) ->
                lines.add("not counted: " + count + (count == 1 ? " future fails" : " futures fail")
                        + " in another way: " + FailureClass.inWords(other.toString())));
        cutNanos.ifPresent(at -> lines.add(String.format(
                Locale.ROOT, "not counted: futures end at %.3fs, and may fail later", at / 1e9)));
        lines.add(verdict());
        if (isBound() || isDecidedLater()) {
            return lines;
        }
        around.events().forEach(event -> lines.add("  " + event));
        around.troubles().forEach(trouble -> lines.add("  " + trouble));
        return lines;
    }

    private boolean needsNoBadLuck() {
        return moments.get(0).probability() >= BOUND_TO;
    }

    /** A run may get past what ends most others, and be lost at a later moment all the same. */
    private boolean isBound() {
        return needsNoBadLuck() && !turn.isClear();
    }

    private boolean isDecidedLater() {
        Bisection.Turn whole = new Bisection.Turn(moments.get(0), moments.get(moments.size() - 1));
        return !turn.isClear() && !whole.isClear() && whole.after().probability() < BOUND_TO;
    }

    /** What the moments say, in a sentence. */
    public String verdict() {
        String change = String.format(
                Locale.ROOT,
                "between %.3fs and %.3fs the probability of failing rises from %.0f%% to %.0f%%",
                turn.before().atNanos() / 1e9,
                turn.after().atNanos() / 1e9,
                100 * turn.before().probability(),
                100 * turn.after().probability());
        String kept = keepsSteps
                ? "; the steps were not sampled again, because the run's file is gone or has changed"
                : "";
        Share first = moments.get(0).failed();
        if (isBound() && first.low() < BOUND_TO_AT_LEAST) {
            return first.count() + " of " + first.total()
                    + " futures fail from the beginning, too few to decide whether all would; use"
                    + " more --futures, or run biplane shrink to find the conditions"
                    + kept;
        }
        if (isBound() && keepsSteps) {
            return "with these steps it fails from the beginning" + kept;
        }
        if (isBound()) {
            return "there is no way back from the beginning: it fails "
                    + (first.count() < first.total() ? "nearly " : "")
                    + "whatever the random choices after 0 s are, given the cluster, loads and"
                    + " conditions that its seed chose; biplane shrink finds which of them matter";
        }
        if (isDecidedLater()) {
            return "in these futures, the failure depends only on random choices during the"
                    + " recovery after the horizon; give the file a later horizon" + kept;
        }
        String anyway = needsNoBadLuck()
                ? "; from the beginning " + first.count() + " of " + first.total()
                        + " futures fail too, and biplane shrink finds the conditions"
                : "";
        return turn.isClear()
                ? "point of no return: " + change + anyway + kept
                : "no moment stands out; " + change + ", which may be chance" + kept;
    }

    private record Json(
            boolean clear,
            List<String> events,
            String failure,
            long fromNanos,
            Optional<Long> futuresEndNanos,
            List<Tried> moments,
            List<Other> otherFailures,
            String replay,
            List<String> troubles,
            long untilNanos,
            String verdict) {}

    private record Tried(long atNanos, int failed, double high, double low, int tried) {}

    private record Other(String failure, int futures) {}

    public String json() {
        return JsonText.of(new Json(
                turn.isClear(),
                around.events(),
                failure.toString(),
                turn.before().atNanos(),
                cutNanos,
                moments.stream()
                        .map(one -> new Tried(
                                one.atNanos(),
                                one.failed().count(),
                                one.failed().high(),
                                one.failed().low(),
                                one.failed().total()))
                        .toList(),
                others.entrySet().stream()
                        .map(other -> new Other(other.getKey().toString(), other.getValue()))
                        .toList(),
                replay,
                around.troubles(),
                turn.after().atNanos(),
                verdict()));
    }
}
