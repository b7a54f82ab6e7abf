package io.biplane.report.swarm;

import io.biplane.report.page.PageStyle;
import io.biplane.report.picture.OutagePicture;
import io.biplane.report.svg.Svg;
import io.biplane.runner.swarm.BuggifyCoverage;
import io.biplane.runner.swarm.Floors;
import io.biplane.runner.swarm.Swarm;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.runner.sweep.FailureClass;
import io.biplane.runner.sweep.Share;
import io.biplane.runner.sweep.Sweep;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** {@code summary.html}: the failures, the distributions and the worst seeds, then coverage. */
final class SwarmPage {
    /** Runs to look at first. */
    static final int WORST_COUNT = 10;

    private static final int SEEDS_NAMED_MAX = 20;

    /** A swarm of more files only links to their charts. */
    private static final int CHARTS_MAX = 2;

    private final Swarm swarm;
    private final StringBuilder html = new StringBuilder(32_768);

    SwarmPage(Swarm swarm) {
        this.swarm = swarm;
    }

    String render(String verdict, List<String> missed) {
        String title = "Swarm of " + swarm.runs().size() + " runs";
        html.append(PageStyle.begin(title, title));
        head(verdict, missed);
        contents();
        failures();
        distributions();
        worst();
        verdicts();
        faults();
        sometimes();
        ChangeTable.write(swarm.changes(), html);
        buggified();
        canaries();
        return html.append("</main></body></html>\n").toString();
    }

    private void head(String verdict, List<String> missed) {
        String colour = verdict.equals("HELD")
                ? ""
                : verdict.equals("BROKEN") || verdict.equals("DIVERGED")
                        ? " failed"
                        : " inconclusive";
        html.append("<p class=\"verdict").append(colour).append("\"><b>").append(verdict);
        long failed = swarm.share(SwarmRun.Verdict.BROKEN).count();
        long passed = swarm.share(SwarmRun.Verdict.HELD).count();
        String ofAll = " of " + swarm.runs().size() + " runs ";
        html.append("</b> ");
        html.append(failed == 0 ? passed + ofAll : failed + ofAll + "failed, " + passed + " ");
        html.append("passed");
        if (swarm.runs().size() < swarm.wanted()) {
            html.append(
                    swarm.ending() == Swarm.Ending.BUDGET
                            ? "; the budget ended the swarm, "
                            : "; ");
            html.append(swarm.wanted()).append(" were wanted");
        }
        html.append("</p>\n");
        if (!missed.isEmpty()) {
            html.append("<p>Too little coverage:</p><ul>");
            missed.forEach(floor -> html.append("<li>")
                    .append(Svg.escape(withOwnCommands(floor)))
                    .append("</li>"));
            html.append("</ul>\n");
        }
        html.append("<p class=\"meta\">Run the commands in this page's folder.<br>seeds ")
                .append(swarm.seeds())
                .append(" · build ");
        html.append(Svg.escape(swarm.files().get(0).header().buildId()));
        html.append(
                " · <a href=\"results.jsonl\">every run</a> · <a href=\"seeds.tsv\">as a table");
        html.append("</a> · <a href=\"summary.json\">these figures as JSON</a></p>\n");
    }

    private void contents() {
        html.append("<nav>");
        html.append(swarm.failures().isEmpty() ? "" : "<a href=\"#failures\">Failures</a>");
        html.append(
                "<a href=\"#distributions\">Distributions</a><a href=\"#worst\">Worst seeds</a>");
        html.append("<a href=\"#verdicts\">What the verdicts mean</a>");
        html.append("<a href=\"#coverage\">Coverage</a></nav>\n");
    }

    private void failures() {
        Map<FailureClass, List<SwarmRun>> failures = swarm.failures();
        if (failures.isEmpty()) {
            return;
        }
        html.append(
                "<h2 id=\"failures\">Failures</h2>\n<div class=\"wide\"><table><tr><th>failure</th>");
        html.append(
                "<th class=\"n\">runs</th><th>seeds</th><th>replay command of the first</th></tr>\n");
        failures.forEach(
                (failure, runs) -> swarm.byFile(runs).forEach(own -> failure(failure, own)));
        html.append("</table></div>\n<p>Each failure was rerun in a separate process; its seed"
                + " links to that report. ");
        List<String> marks = failures.values().stream()
                .flatMap(List::stream)
                .map(SwarmPage::mark)
                .toList();
        html.append(marks.contains("*") ? "* The rerun diverged. This is a simulator bug. " : "");
        html.append(marks.contains("?") ? "? It was not rerun." : "").append("</p>\n");
        failures.forEach((failure, runs) ->
                shared("those that failed " + FailureWords.of(failure, runs), runs));
    }

    private void failure(FailureClass failure, List<SwarmRun> runs) {
        html.append("<tr><td class=\"broken\">")
                .append(Svg.escape(
                        swarm.prefixOf(swarm.file(runs.get(0))) + FailureWords.of(failure, runs)));
        String variants = runs.stream()
                .flatMap(run -> run.brokenVariants().stream())
                .distinct()
                .collect(Collectors.joining("; "));
        html.append(variants.isEmpty() ? "" : Svg.escape(", with " + variants));
        Swarm.alsoBroken(runs)
                .forEach((other, count) -> html.append("<br>")
                        .append(Svg.escape(
                                "also failed, in " + count + ": " + FailureWords.of(other, runs))));
        html.append("</td><td class=\"n\">").append(runs.size()).append("</td><td>");
        html.append(runs.stream()
                .limit(SEEDS_NAMED_MAX)
                .map(run -> linked(run) + mark(run))
                .collect(Collectors.joining(", ")));
        html.append(runs.size() > SEEDS_NAMED_MAX ? ", …" : "").append("</td><td>");
        command(runs.get(0));
        html.append("</td></tr>\n");
    }

    private String linked(SwarmRun run) {
        if (run.confirmation() == SwarmRun.Confirmation.MISSING) {
            return String.valueOf(run.seed());
        }
        String report = swarm.storeOf(run) + "/latest/report.html";
        return "<a href=\"" + Svg.href(report) + "\">" + run.seed() + "</a>";
    }

    private static String mark(SwarmRun run) {
        return switch (run.confirmation()) {
            case SAME, NOT_NEEDED -> "";
            case DIFFERENT -> "*";
            case MISSING -> "?";
        };
    }

    private String withOwnCommands(String text) {
        return swarm.runs().stream()
                .filter(run -> text.endsWith(swarm.file(run).replayCommand(run)))
                .findFirst()
                .map(run -> text.replace(
                        swarm.file(run).replayCommand(run), SwarmFiles.replayCommand(swarm, run)))
                .orElse(text);
    }

    private void command(SwarmRun run) {
        html.append("<code>");
        html.append(Svg.escape(SwarmFiles.replayCommand(swarm, run))).append("</code>");
    }

    private void verdicts() {
        html.append("<h2 id=\"verdicts\">Verdicts</h2>\n<dl>");
        for (SwarmRun.Verdict verdict : SwarmRun.Verdict.values()) {
            html.append("<dt>").append(word(verdict)).append("</dt><dd>");
            html.append(meaning(verdict)).append("</dd>");
        }
        html.append("</dl>\n<div class=\"wide\"><table><tr><th>verdict</th><th class=\"n\">runs");
        html.append("</th><th>estimated share of all seeds, with 95% confidence</th></tr>\n");
        for (SwarmRun.Verdict verdict : SwarmRun.Verdict.values()) {
            row(word(verdict), swarm.share(verdict));
        }
        row("every load served after the last fault", Floors.served(swarm));
        if (swarm.repeated().total() > 0) {
            row("the same in another process", swarm.repeated());
        }
        html.append("</table></div>\n");
        if (swarm.exploring() > 0) {
            html.append("<p>").append(swarm.exploring());
            html.append(" runs reused the choices of earlier runs that reached new ");
            html.append("coverage, so the shares describe only this swarm.</p>\n");
        }
    }

    private static String word(SwarmRun.Verdict verdict) {
        return RunLines.word(verdict).replace('_', ' ');
    }

    private static String meaning(SwarmRun.Verdict verdict) {
        return switch (verdict) {
            case HELD ->
                "The run passed, a fault took effect (if the file has any), and operations were"
                        + " acknowledged.";
            case VACUOUS ->
                "Nothing failed, but the run shows nothing: no fault took effect, or no operation"
                        + " was acknowledged.";
            case RAN_OUT ->
                "Undecided: <code>--seed-budget</code> ended the run, or a check or threshold was"
                        + " inconclusive.";
            case BROKEN -> "A check, threshold or invariant failed.";
        };
    }

    private void row(String name, Share share) {
        html.append("<tr><td>").append(Svg.escape(name)).append("</td><td class=\"n\">");
        html.append(share.count()).append(" of ").append(share.total()).append("</td><td>");
        html.append(share.total() == 0 ? "" : share.interval()).append("</td></tr>\n");
    }

    private void faults() {
        html.append(
                "<h2 id=\"coverage\">Faults that took effect</h2>\n<div class=\"wide\"><table><tr><th>fault</th><th class=\"n\">times");
        html.append("</th><th class=\"n\">per run</th></tr>\n");
        int total = 0;
        for (Map.Entry<String, Integer> fault : swarm.faults().entrySet()) {
            fault(fault.getKey(), fault.getValue(), swarm.runsWith(fault.getKey()));
            total += fault.getValue();
        }
        fault("all", total, swarm.runs().size());
        html.append("</table></div>\n");
        named("Steps that never fired", swarm.neverFired());
        named("Decisions that no seed used", swarm.neverTaken());
    }

    private void named(String title, List<String> names) {
        if (!names.isEmpty()) {
            html.append("<p class=\"unknown\">").append(title).append(": ");
            html.append(Svg.escape(String.join(", ", names))).append("</p>\n");
        }
    }

    private void fault(String name, int count, int runs) {
        html.append("<tr><td").append(count == 0 ? " class=\"unknown\">" : ">").append(name);
        html.append("</td><td class=\"n\">").append(count).append("</td><td class=\"n\">");
        html.append(String.format(Locale.ROOT, "%.1f", (double) count / Math.max(1, runs)));
        html.append("</td></tr>\n");
    }

    private void sometimes() {
        if (swarm.sometimes().isEmpty()) {
            return;
        }
        html.append(
                "<h2>Coverage of 'sometimes' events</h2>\n<div class=\"wide\"><table><tr><th></th><th class=\"n\">runs");
        html.append("</th><th>estimated share of all seeds, with 95% confidence</th></tr>\n");
        for (Swarm.Sometimes some : swarm.sometimes()) {
            row(swarm.nameOf(some.file()) + ": " + some.what(), some.share());
        }
        html.append("</table></div>\n");
    }

    private void buggified() {
        if (swarm.buggified().isEmpty()) {
            return;
        }
        html.append(
                "<details><summary>Buggify points</summary>\n<p>Points of the cluster's code (<code>buggify</code>");
        html.append(
                ") that were active in some runs.</p>\n<div class=\"wide\"><table><tr><th>point</th><th>what ");
        html.append(
                "happens there</th><th class=\"n\">active in runs</th><th class=\"n\">fired in");
        html.append("</th><th class=\"n\">times</th></tr>\n");
        for (BuggifyCoverage each : swarm.buggified()) {
            html.append("<tr><td>").append(each.point().word()).append("</td><td>");
            html.append(Svg.escape(each.point().summary())).append("</td><td class=\"n\">");
            html.append(each.active()).append("</td><td class=\"n\">").append(each.reached());
            html.append("</td><td class=\"n\">").append(each.fired()).append("</td></tr>\n");
        }
        html.append("</table></div></details>\n");
    }

    private void canaries() {
        if (swarm.canaries().isEmpty()) {
            return;
        }
        html.append(
                "<details><summary>Canaries</summary>\n<p>Each is a passing run, repeated with an injected ");
        html.append("violation to confirm that the checkers detect it.</p><ul>");
        swarm.canaries()
                .forEach(canary -> html.append("<li>")
                        .append(Svg.escape(FailureWords.of(canary)))
                        .append("</li>"));
        html.append("</ul></details>\n");
    }

    private void worst() {
        html.append(
                "<h2 id=\"worst\">Worst seeds</h2>\n<div class=\"wide\"><table><tr><th class=\"n\">seed</th><th>verdict</th>");
        html.append(
                "<th class=\"n\">longest outage</th><th>faults</th><th>replay command</th></tr>\n");
        for (SwarmRun run : swarm.worst(WORST_COUNT)) {
            html.append("<tr><td class=\"n\">");
            html.append(
                    run.verdict() == SwarmRun.Verdict.BROKEN
                            ? linked(run)
                            : String.valueOf(run.seed()));
            html.append("</td><td>").append(word(run.verdict()));
            html.append("</td><td class=\"n\">");
            html.append(run.run()
                    .filter(whole -> !whole.isStopped())
                    .map(whole -> String.format(Locale.ROOT, "%.3f s", whole.outageNanos() / 1e9))
                    .orElse("it has not ended"));
            html.append("</td><td>").append(RunLines.faults(run.reach().faults()));
            html.append("</td><td>");
            command(run);
            html.append("</td></tr>\n");
        }
        html.append("</table></div>\n");
        shared("these", swarm.worst(WORST_COUNT));
    }

    private void shared(String which, List<SwarmRun> runs) {
        String traits = swarm.sharedBy(runs).entrySet().stream()
                .map(trait -> trait.getKey() + " (" + trait.getValue().count() + " of all "
                        + trait.getValue().total() + " runs)")
                .collect(Collectors.joining(", "));
        long known = runs.stream().filter(SwarmRun::isReachKnown).count();
        if (known > 1 && !traits.isEmpty()) {
            html.append("<p>In each of ")
                    .append(Svg.escape(which))
                    .append(
                            known == runs.size()
                                    ? ""
                                    : ", as far as they came to their end (" + known + ")")
                    .append(": ")
                    .append(traits)
                    .append(".</p>\n");
        }
    }

    private void distributions() {
        html.append("<h2 id=\"distributions\">Distributions</h2>\n");
        for (int i = 0; i < swarm.files().size(); i++) {
            Sweep sweep = swarm.sweep(swarm.files().get(i));
            if (sweep.runs().isEmpty()) {
                continue;
            }
            html.append("<p><a href=\"").append(Svg.href(SwarmFiles.folderOf(swarm, i)));
            html.append("/summary.html\">All measures of ");
            html.append(Svg.escape(swarm.files().get(i).path())).append("</a></p>\n");
            if (swarm.files().size() <= CHARTS_MAX
                    && sweep.runs().stream().anyMatch(run -> run.outageNanos() > 0)) {
                html.append(PageStyle.chart(OutagePicture.draw(sweep)));
            }
        }
        OutageTable.write(swarm, html);
    }
}
