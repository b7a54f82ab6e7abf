package io.biplane.search.failover;

import io.biplane.report.distribution.DistributionPage;
import io.biplane.report.picture.DistributionPicture;

import java.util.List;
import java.util.Locale;

/** What was measured, for programs and as pictures. */
public final class FailoverFiles {
    private static final String READING =
            "Each line is a phase, with its times sorted from the shortest on the left to"
                    + " the longest on the right, so the middle is the median. Times count from the"
                    + " node's failure, except for latencies. A bar in a phase's colour is its"
                    + " published range, and a thin line is a published upper limit.";

    private FailoverFiles() {}

    /** A line for each time of each sample. */
    public static String csv(List<Cell> cells) {
        StringBuilder csv = new StringBuilder("event,condition,seed,of,phase,seconds\n");
        for (Cell cell : cells) {
            for (Phase phase : cell.phases()) {
                for (Phase.Sample sample : phase.samples()) {
                    csv.append(String.join(
                            ",",
                            cell.event(),
                            cell.condition(),
                            String.valueOf(sample.seed()),
                            sample.of(),
                            phase.name(),
                            String.format(Locale.ROOT, "%.6f", sample.nanos() / 1e9)));
                    csv.append('\n');
                }
            }
        }
        return csv.toString();
    }

    /** A page with a picture for each cell. */
    public static String page(String table, List<Cell> cells) {
        return DistributionPage.render(
                "Node failures and departures",
                READING,
                table,
                cells.stream().map(FailoverFiles::section).toList());
    }

    private static DistributionPage.Section section(Cell cell) {
        return new DistributionPage.Section(
                cell.event() + ", " + cell.condition(),
                cell.phases().stream()
                        .map(phase -> new DistributionPicture.Curve(
                                phase.name(),
                                phase.nanos(),
                                phase.published()
                                        .map(times -> new DistributionPicture.Band(
                                                times.fromSeconds(), times.toSeconds()))))
                        .toList());
    }
}
