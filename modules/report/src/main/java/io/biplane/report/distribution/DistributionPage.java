package io.biplane.report.distribution;

import io.biplane.report.page.PageStyle;
import io.biplane.report.picture.DistributionPicture;
import io.biplane.report.svg.Svg;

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
        StringBuilder html = new StringBuilder(65_536);
        html.append(PageStyle.begin(Svg.escape(title), Svg.escape(title)));
        html.append("<p>").append(Svg.escape(reading)).append("</p>\n");
        for (Section section : sections) {
            html.append("<h3>").append(Svg.escape(section.title()));
            html.append("</h3>\n<div class=\"wide\">");
            html.append(
                    PageStyle.chart(DistributionPicture.draw(section.title(), section.curves())));
            html.append("</div>\n");
        }
        html.append("<h2>The same in figures</h2>\n<pre style=\"white-space:pre-wrap\">");
        html.append(Svg.escape(table)).append("</pre>\n");
        return html.append("</main></body></html>\n").toString();
    }
}
