package io.biplane.report.past;

import io.biplane.report.page.Html;
import io.biplane.report.svg.Svg;

import java.util.List;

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
        String link() {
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
        return Html.of((out, tags) -> JteStoreGenerated.render(out, tags, rows, older));
    }
}
