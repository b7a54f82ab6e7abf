package io.biplane.search.blame;

import io.biplane.kernel.trace.StateChange;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.VariantResult;
import io.biplane.scenario.model.Scenario;
import io.biplane.search.explain.Narrator;
import io.biplane.search.shrink.Judge;
import io.biplane.search.shrink.NotableChange;
import io.biplane.search.store.Aside;
import io.biplane.testbed.detail.Following;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.Inspection;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * What happened around the moment at which a run was lost.
 *
 * @param events what was done to the cluster between two moments, and what changed in it
 * @param troubles what was wrong with it at the later one
 * @param faults all that was done to it until the failure, for the picture
 */
public record Around(List<String> events, List<String> troubles, List<FaultWindow> faults) {
    /** Our choice: a screen holds them. */
    private static final int EVENTS_MAX = 24;

    /** Keeps what happens between two moments. */
    private record Listener(long fromNanos, long untilNanos, List<String> lines)
            implements RunObserver {
        @Override
        public void stepFired(FaultWindow window) {
            add(window.fromNanos(), window.step() + ": " + window.label());
        }

        @Override
        public void change(long atNanos, String host, StateChange change) {
            NotableChange.text(change).ifPresent(text -> add(atNanos, host + " " + text));
        }

        private void add(long atNanos, String text) {
            if (atNanos >= fromNanos && atNanos <= untilNanos) {
                lines.add(String.format(Locale.ROOT, "%9.3fs  %s", atNanos / 1e9, text));
            }
        }
    }

    /**
     * Makes the run once more and looks.
     *
     * @param failedNanos the run is made until here
     */
    static Around of(Scenario scenario, Judge judge, Bisection.Turn turn, long failedNanos)
            throws IOException {
        long until = Math.min(turn.after().atNanos(), failedNanos);
        Listener listener = new Listener(turn.before().atNanos(), until, new ArrayList<>());
        try (Aside aside = Aside.create()) {
            RunRequest request = new RunRequest(
                            judge.header(scenario), aside.path(), Long.MAX_VALUE, () -> false)
                    .inspecting(
                            new Inspection(Long.MAX_VALUE, failedNanos, (at, number, event) -> {}))
                    .following(new Following(true, OptionalInt.empty(), OptionalLong.of(until)));
            VariantResult result = judge.engine()
                    .runAsFarAsItGoes(request, listener)
                    .variants()
                    .get(0);
            return new Around(
                    shortened(listener.lines()),
                    shortened(new Narrator(result).troubles(until)),
                    result.course().faults());
        }
    }

    private static List<String> shortened(List<String> lines) {
        if (lines.size() <= EVENTS_MAX) {
            return lines;
        }
        List<String> kept = new ArrayList<>(lines.subList(0, EVENTS_MAX));
        kept.add("and " + (lines.size() - EVENTS_MAX) + " more");
        return kept;
    }
}
