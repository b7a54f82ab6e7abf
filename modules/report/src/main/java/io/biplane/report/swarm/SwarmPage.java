package io.biplane.report.swarm;

import io.biplane.report.page.Html;
import io.biplane.runner.swarm.Floors;
import io.biplane.runner.swarm.Swarm;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.runner.sweep.Share;

import org.jspecify.annotations.NullMarked;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code summary.html}: the failures, the distributions and the worst seeds, then coverage. */
@NullMarked
record SwarmPage(Swarm swarm) {
    /** Runs to look at first. */
    static final int WORST_COUNT = 10;

    static final int SEEDS_NAMED_MAX = 20;

    /** A swarm of more files only links to their charts. */
    static final int CHARTS_MAX = 2;

    String render(String verdict, List<String> missed) {
        return Html.of((out, tags) -> JteSwarmGenerated.render(out, tags, this, verdict, missed));
    }

    /** Such as {@code 2 of 20 runs failed, 18 passed}. */
    String counts() {
        long failed = swarm.share(SwarmRun.Verdict.BROKEN).count();
        long passed = swarm.share(SwarmRun.Verdict.HELD).count();
        String ofAll = " of " + swarm.runs().size() + " runs ";
        String why =
                swarm.ending() == Swarm.Ending.BUDGET ? "; the budget ended the swarm, " : "; ";
        return (failed == 0 ? passed + ofAll : failed + ofAll + "failed, " + passed + " ")
                + "passed"
                + (swarm.runs().size() < swarm.wanted()
                        ? why + swarm.wanted() + " were wanted"
                        : "");
    }

    static String mark(SwarmRun run) {
        return switch (run.confirmation()) {
            case SAME, NOT_NEEDED -> "";
            case DIFFERENT -> "*";
            case MISSING -> "?";
        };
    }

    String withOwnCommands(String text) {
        return swarm.runs().stream()
                .filter(run -> text.endsWith(swarm.file(run).replayCommand(run)))
                .findFirst()
                .map(run -> text.replace(
                        swarm.file(run).replayCommand(run), SwarmFiles.replayCommand(swarm, run)))
                .orElse(text);
    }

    static String word(SwarmRun.Verdict verdict) {
        return Html.css(verdict).replace('_', ' ');
    }

    Map<String, Share> verdicts() {
        Map<String, Share> shares = new LinkedHashMap<>();
        Stream.of(SwarmRun.Verdict.values())
                .forEach(one -> shares.put(word(one), swarm.share(one)));
        shares.put("every load served after the last fault", Floors.served(swarm));
        if (swarm.repeated().total() > 0) {
            shares.put("the same in another process", swarm.repeated());
        }
        return shares;
    }

    Map<String, Share> sometimes() {
        Map<String, Share> shares = new LinkedHashMap<>();
        swarm.sometimes()
                .forEach(some ->
                        shares.put(swarm.nameOf(some.file()) + ": " + some.what(), some.share()));
        return shares;
    }

    /** A sentence on what some runs have in common; empty if there is nothing. */
    String shared(String which, List<SwarmRun> runs) {
        String traits = swarm.sharedBy(runs).entrySet().stream()
                .map(trait -> trait.getKey() + " (" + trait.getValue().count() + " of all "
                        + trait.getValue().total() + " runs)")
                .collect(Collectors.joining(", "));
        long known = runs.stream().filter(SwarmRun::isReachKnown).count();
        String part =
                known == runs.size() ? "" : ", as far as they came to their end (" + known + ")";
        return known > 1 && !traits.isEmpty()
                ? "In each of " + which + part + ": " + traits + "."
                : "";
    }
}
