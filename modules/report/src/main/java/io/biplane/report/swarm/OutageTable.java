package io.biplane.report.swarm;

import io.biplane.report.svg.Lettering;
import io.biplane.report.svg.Svg;
import io.biplane.runner.swarm.PhaseOutages;

import java.util.List;

/** The pictures in the table of a swarm's outages: the bins, and a histogram for each phase. */
final class OutageTable {
    private static final double BIN = 56;
    private static final double BAR = 26;
    private static final double WORDS = 13;
    private static final int BINS = PhaseOutages.BIN_SECONDS.size() + 1;

    private OutageTable() {}

    static String bins() {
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
    static String histogram(PhaseOutages phase) {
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
