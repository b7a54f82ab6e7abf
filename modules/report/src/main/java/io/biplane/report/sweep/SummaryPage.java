package io.biplane.report.sweep;

import io.biplane.report.outline.FailureWords;
import io.biplane.report.page.Html;
import io.biplane.runner.sweep.FailureClass;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.runner.sweep.Share;
import io.biplane.runner.sweep.Sweep;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * {@code summary.html}: verdicts, the picture of outages, the distributions.
 *
 * @param swarmVerdict of the swarm that the seeds are part of, if any
 */
@NullMarked
record SummaryPage(Sweep sweep, Optional<String> swarmVerdict) {
    /** Runs that did not pass and are listed with their command; {@code summary.json} has all. */
    static final int LISTED_MAX = 20;

    String render() {
        return Html.of((out, tags) -> JteSummaryGenerated.render(out, tags, this));
    }

    /** The worst ending comes first, so that its count stands beside the verdict. */
    String counts() {
        List<String> parts = new ArrayList<>();
        List<SeedRun.Ending> worstFirst = Stream.of(SeedRun.Ending.values())
                .sorted(Comparator.reverseOrder())
                .filter(ending -> sweep.share(ending).count() > 0)
                .toList();
        for (SeedRun.Ending ending : worstFirst) {
            String words = switch (ending) {
                case PASSED -> "passed";
                case INCONCLUSIVE -> "could not be decided";
                case FAILED -> "failed";
                case CRASHED -> "crashed the simulator";
            };
            String ofAll = parts.isEmpty() ? " of " + sweep.runs().size() + " seeds " : " ";
            parts.add(sweep.share(ending).count() + ofAll + words);
        }
        return parts.isEmpty() ? "no seed finished" : String.join(", ", parts);
    }

    /**
     * Each kind of failure, the worst first, with the number of its seeds and the first of them.
     */
    List<String> failures() {
        Map<FailureClass, List<SeedRun>> byFailure = new TreeMap<>();
        sweep.runs()
                .forEach(run -> run.failures()
                        .forEach(failure -> byFailure
                                .computeIfAbsent(failure, _ -> new ArrayList<>())
                                .add(run)));
        return byFailure.entrySet().stream()
                .map(one -> FailureWords.of(one.getKey(), one.getValue().getFirst()) + " ("
                        + one.getValue().size() + " of " + sweep.runs().size()
                        + " seeds; the first is " + one.getValue().getFirst().seed() + ")")
                .toList();
    }

    /** It names the folder's copy of the file, since the folder may be moved. */
    String replayCommand(SeedRun run) {
        return sweep.header().copiedTo(SweepFiles.SOURCE).command("replay", run.seed())
                + sweep.flagsOf(run.seed());
    }

    Map<String, Share> verdicts() {
        Map<String, Share> shares = new LinkedHashMap<>();
        Stream.of(SeedRun.Ending.values()).forEach(one -> shares.put(one.name(), sweep.share(one)));
        return shares;
    }
}
