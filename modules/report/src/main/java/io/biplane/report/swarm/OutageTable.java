package io.biplane.report.swarm;

import io.biplane.report.svg.Lettering;
import io.biplane.report.svg.Svg;
import io.biplane.runner.swarm.PhaseOutages;
import io.biplane.runner.swarm.Swarm;

import java.util.List;
import java.util.Locale;

/**
 * Outages of a swarm's runs: a row a phase, with its histogram and the run that had the longest.
 */
final class OutageTable {
    private static final double BIN = 56;
    private static final double BAR = 26;
    private static final double WORDS = 13;
    private static final int BINS = PhaseOutages.BIN_SECONDS.size() + 1;

    private OutageTable() {}

    static void write(Swarm swarm, StringBuilder html) {
        List<PhaseOutages> phases = swarm.outages();
        if (phases.isEmpty()) {
            return;
        }
        html.append(
                "<h3>Outages by phase</h3>\n<p>Runs by the longest time in which a load had no");
        html.append(
                " answer. An outage counts in each phase with the part that lies there, and for");
        html.append(
                " each of several faults at once.</p>\n<div class=\"wide\"><table><tr><th>phase");
        html.append("</th><th>").append(bins()).append("</th><th class=\"n\">longest</th>");
        html.append("<th>replay command</th></tr>\n");
        for (PhaseOutages phase : phases) {
            html.append("<tr><td>").append(Svg.escape(phase.phase())).append("</td><td>");
            html.append(histogram(phase)).append("</td><td class=\"n\">");
            if (phase.longestNanos() > 0) {
                html.append(String.format(Locale.ROOT, "%.3f s", phase.longestNanos() / 1e9));
                html.append("</td><td><code>");
                html.append(Svg.escape(SwarmFiles.replayCommand(swarm, phase.longest())));
                html.append("</code>");
            } else {
                html.append("none</td><td>");
            }
            html.append("</td></tr>\n");
        }
        html.append("</table></div>\n");
    }

    private static String bins() {
        Svg svg = new Svg();
        for (int bin = 0; bin < BINS; bin++) {
            svg.label((bin + 0.5) * BIN, WORDS - 3, name(bin), Lettering.SMALL.centred());
        }
        return svg.finishAtOwnSize(BINS * BIN, WORDS, "length of the outage");
    }

    private static String name(int bin) {
        List<Integer> ends = PhaseOutages.BIN_SECONDS;
        if (bin == 0) {
            return "< " + ends.get(0) + " s";
        }
        return ends.get(bin - 1) + (bin == ends.size() ? " s +" : "–" + ends.get(bin) + " s");
    }

    /** A full bar is all runs of the phase; a single run still shows. */
    private static String histogram(PhaseOutages phase) {
        Svg svg = new Svg();
        int all = phase.runs().stream().mapToInt(runs -> runs).sum();
        double foot = WORDS + BAR;
        svg.line(0, foot, BINS * BIN, foot, "stroke=\"#829ab1\"");
        for (int bin = 0; bin < BINS; bin++) {
            int runs = phase.runs().get(bin);
            if (runs > 0) {
                double height = Math.max(1.5, BAR * runs / all);
                String fill = bin == 0 ? "fill=\"#9fb3c8\"" : "fill=\"#d9308c\"";
                svg.rect(bin * BIN + 3, foot - height, BIN - 6, height, fill, name(bin));
                svg.label(
                        (bin + 0.5) * BIN,
                        foot - height - 3,
                        String.valueOf(runs),
                        Lettering.SMALL.centred());
            }
        }
        return svg.finishAtOwnSize(BINS * BIN, foot + 1, "outages " + phase.phase());
    }
}
