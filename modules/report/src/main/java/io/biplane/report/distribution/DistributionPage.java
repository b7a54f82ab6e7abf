package io.biplane.report.distribution;

import io.biplane.report.page.Html;
import io.biplane.report.picture.DistributionPicture;

import java.util.List;

/** A self-contained page: words, a table as text, and a picture a section. */
public final class DistributionPage {
    private DistributionPage() {}

    /**
     * One picture.
     *
     * @param title above it
     * @param curves its phases; at least one
     */
    public record Section(String title, List<DistributionPicture.Curve> curves) {
        public Section {
            curves = List.copyOf(curves);
        }
    }

    /**
     * Draws the page.
     *
     * @param title of the whole
     * @param reading how to read the pictures
     * @param table as a terminal shows it
     */
    public static String render(
            String title, String reading, String table, List<Section> sections) {
        return Html.of((out, tags) ->
                JteDistributionGenerated.render(out, tags, title, reading, table, sections));
    }
}
