package io.biplane.report.swarm;

import com.fasterxml.jackson.annotation.JsonProperty;

import io.biplane.report.export.JsonText;
import io.biplane.report.sweep.ShareJson;
import io.biplane.runner.swarm.CanaryRun;
import io.biplane.runner.swarm.ChangeCoverage;
import io.biplane.runner.swarm.Floors;
import io.biplane.runner.swarm.PhaseOutages;
import io.biplane.runner.swarm.Swarm;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.runner.sweep.FailureClass;
import io.biplane.scenario.expect.Coverage;
import io.biplane.testbed.result.ChangesSeen;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * {@code summary.json}: what the swarm tried and what it found. Keys are sorted.
 *
 * @param verdict last, because the store's list looks for it at the end of the file
 */
record SwarmJson(
        String build,
        Map<String, Point> buggify,
        List<Canary> canaries,
        Map<String, Change> changes,
        List<String> changesMissing,
        long exploring,
        List<Failure> failures,
        Map<String, Integer> faults,
        List<String> files,
        int format,
        List<String> missed,
        Outages outages,
        ShareJson repeated,
        int runs,
        long runsWanted,
        String seeds,
        ShareJson served,
        Map<String, ShareJson> shares,
        List<Sometimes> sometimes,
        Worst toLookAt,
        String verdict) {
    /** Grows when a key changes its meaning or goes away. */
    private static final int FORMAT = 1;

    /** Runs in which a point could fire, in which it did, and how often. */
    record Point(int active, long fired, int reached) {}

    record Canary(String file, List<String> foundBy, String planted, long seed) {}

    /** Runs by kind of change, and there by fault; those that saw it at all are under "runs". */
    record Change(Map<String, Integer> during, int runs) {}

    record Failure(
            Map<String, Integer> alsoBroken,
            Enum<?> kind,
            String replay,
            List<Failed> runs,
            Map<String, ShareJson> shared,
            String what) {}

    record Failed(String file, SwarmRun.Confirmation repeated, long seed, List<String> variants) {}

    /** Runs in each bin, by phase; the last bin has no end. */
    record Outages(List<Integer> binEndsSeconds, List<OfPhase> phases) {}

    record OfPhase(
            @JsonProperty("longest_nanos") long longest,
            String phase,
            String replay,
            List<Integer> runs) {}

    record Sometimes(String file, ShareJson runs, String what) {}

    /** The runs to look at first; one that has not come to its end has no outage. */
    record Worst(List<Run> runs, Map<String, ShareJson> shared) {}

    record Run(
            String file,
            @JsonProperty("longest_outage_nanos") Optional<Long> outage,
            String replay,
            long seed,
            SwarmRun.Verdict verdict) {}

    static String of(Swarm swarm, String verdict, List<String> missed) {
        ChangeCoverage changes = swarm.changes();
        List<SwarmRun> worst = swarm.worst(SwarmPage.WORST_COUNT);
        List<OfPhase> phases = swarm.outages().stream()
                .map(one -> new OfPhase(
                        one.longestNanos(), one.phase(), replay(swarm, one.longest()), one.runs()))
                .toList();
        return JsonText.of(new SwarmJson(
                swarm.files().getFirst().header().buildId(),
                keyed(
                        swarm.buggified(),
                        one -> one.point().word(),
                        one -> new Point(one.active(), one.fired(), one.reached())),
                swarm.canaries().stream().map(SwarmJson::canary).toList(),
                keyed(changes.runs().keySet(), kind -> kind, kind -> change(changes, kind)),
                changes.missing().stream().map(Coverage.Word::word).toList(),
                swarm.exploring(),
                swarm.failures().entrySet().stream()
                        .map(one -> failure(swarm, one.getKey(), one.getValue()))
                        .toList(),
                swarm.faults(),
                swarm.files().stream().map(Swarm.File::path).toList(),
                FORMAT,
                missed,
                new Outages(PhaseOutages.BIN_SECONDS, phases),
                ShareJson.of(swarm.repeated()),
                swarm.runs().size(),
                swarm.wanted(),
                swarm.seeds(),
                ShareJson.of(Floors.served(swarm)),
                keyed(
                        List.of(SwarmRun.Verdict.values()),
                        RunLines::word,
                        one -> ShareJson.of(swarm.share(one))),
                swarm.sometimes().stream()
                        .map(one -> new Sometimes(
                                one.file().path(), ShareJson.of(one.share()), one.what()))
                        .toList(),
                new Worst(
                        worst.stream().map(run -> run(swarm, run)).toList(), shared(swarm, worst)),
                verdict.toLowerCase(Locale.ROOT)));
    }

    private static Canary canary(CanaryRun one) {
        List<String> foundBy =
                one.foundBy().stream().map(FailureClass::toString).toList();
        return new Canary(
                one.run().file(), foundBy, one.canary().words(), one.run().seed());
    }

    private static Change change(ChangeCoverage changes, String kind) {
        return new Change(
                keyed(changes.faults(), fault -> fault, fault -> changes.runs(kind, fault)),
                changes.runs(kind, ChangesSeen.WHOLE_RUN));
    }

    private static Failure failure(Swarm swarm, FailureClass failure, List<SwarmRun> runs) {
        var others = Swarm.alsoBroken(runs);
        return new Failure(
                keyed(others.keySet(), FailureClass::toString, others::get),
                failure.kind(),
                replay(swarm, runs.getFirst()),
                runs.stream()
                        .map(run -> new Failed(
                                run.file(), run.confirmation(), run.seed(), run.brokenVariants()))
                        .toList(),
                shared(swarm, runs),
                failure.toString());
    }

    private static Run run(Swarm swarm, SwarmRun run) {
        Optional<Long> outage = run.run()
                .filter(made -> !made.isStopped())
                .map(whole -> Math.round(whole.outageNanos()));
        return new Run(run.file(), outage, replay(swarm, run), run.seed(), run.verdict());
    }

    /** What each of these runs has and not all others, with its share of all runs. */
    private static Map<String, ShareJson> shared(Swarm swarm, List<SwarmRun> runs) {
        Map<String, ShareJson> shared = new TreeMap<>();
        swarm.sharedBy(runs).forEach((trait, share) -> shared.put(trait, ShareJson.of(share)));
        return shared;
    }

    private static String replay(Swarm swarm, SwarmRun run) {
        return swarm.file(run).replayCommand(run);
    }

    private static <T, V> Map<String, V> keyed(
            Collection<T> all, Function<T, String> key, Function<T, V> value) {
        Map<String, V> map = new LinkedHashMap<>();
        all.forEach(one -> map.put(key.apply(one), value.apply(one)));
        return map;
    }
}
