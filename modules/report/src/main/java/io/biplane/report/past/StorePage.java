package io.biplane.report.past;

import io.biplane.report.page.PageStyle;
import io.biplane.report.svg.Svg;

import java.util.List;
import java.util.Locale;

/**
 * {@code index.html} of a store: past runs, newest first, with relative links, for any static web
 * server or none.
 */
public final class StorePage {
    /** By which the page is known. */
    public static final String TITLE = "Biplane runs";
    /**
     * Newer ones first; a page of all that a build server ever ran would take long to open. Our
     * choice.
     */
    public static final int ROWS_MAX = 1_000;

    private StorePage() {}

    /**
     * A past run.
     *
     * @param scenario folder of its scenario
     * @param folder its own, below that
     * @param page its report, below that
     * @param time when it was made, in UTC
     * @param what its seed, or how many
     * @param verdict in capitals; empty when its files do not tell
     */
    public record Row(
            String scenario, String folder, String page, String time, String what, String verdict) {
        private String link() {
            return Svg.href(String.join("/", scenario, folder, page));
        }
    }

    /**
     * Draws the page.
     *
     * @param rows newest first
     * @param older how many there are beside them
     */
    public static String render(List<Row> rows, int older) {
        StringBuilder html = new StringBuilder(16_384);
        html.append(PageStyle.begin(TITLE, "Runs", STYLE));
        html.append("<table><tr><th>scenario</th><th>verdict</th>");
        html.append("<th>seed</th><th>made (UTC)</th></tr>\n");
        for (Row row : rows) {
            html.append("<tr><td><a href=\"").append(Svg.escape(row.link())).append("\">");
            html.append(Svg.escape(row.scenario())).append("</a></td><td class=\"");
            html.append(row.verdict().toLowerCase(Locale.ROOT)).append("\">");
            html.append(Svg.escape(row.verdict())).append("</td><td>");
            html.append(Svg.escape(row.what())).append("</td><td>");
            html.append(Svg.escape(row.time())).append("</td></tr>\n");
        }
        html.append("</table>\n");
        if (older > 0) {
            html.append("<p>").append(older).append(" older runs are in their folders.</p>\n");
        }
        return html.append("</main></body></html>\n").toString();
    }

    /** Verdicts as the reports colour them. */
    private static final String STYLE =
            "td.passed,td.held{background:var(--good);color:var(--good-ink);font-weight:bold}"
                    + "td.failed,td.crashed,td.broken,td.diverged"
                    + "{background:var(--bad);color:var(--bad-ink);font-weight:bold}"
                    + "td.inconclusive,td.interrupted{background:var(--doubt);color:var(--doubt-ink)}";
}
