package io.biplane.report.page;

import io.biplane.report.picture.TimeAxis;
import io.biplane.report.svg.Svg;

import java.util.function.Function;

/** Writes the elements of a page, text escaped. */
final class Html {
    private final StringBuilder text = new StringBuilder(262_144);

    /** Markup as it is. */
    Html raw(String markup) {
        text.append(markup);
        return this;
    }

    /** Words. */
    Html words(String words) {
        text.append(Svg.escape(words));
        return this;
    }

    /** An element with words in it; attributes begin with a blank, or are empty. */
    Html element(String name, String attributes, String words) {
        text.append('<').append(name).append(attributes).append('>');
        words(words);
        text.append("</").append(name).append('>');
        return this;
    }

    /** A heading that the page's own links reach. */
    Html heading(String id, String words) {
        raw("<h2 id=\"").words(id).raw("\">").words(words);
        return raw("</h2>\n");
    }

    /** A link to a file beside the page, or to a place in it. */
    Html link(String address, String words) {
        raw("<a href=\"").words(address).raw("\">").words(words);
        return raw("</a>");
    }

    /** Whatever {@code content} writes, under a line that opens it. */
    Html folded(String summary, Runnable content) {
        raw("<details><summary>").words(summary).raw("</summary>\n");
        content.run();
        return raw("</details>\n");
    }

    /** A chart that keeps its text size on a narrow screen, and scrolls sideways there. */
    Html chart(String picture) {
        return raw(PageStyle.chart(picture));
    }

    /** A chart drawn once for wide and once for narrow screens, so that it never scrolls. */
    Html fittedChart(TimeAxis axis, Function<TimeAxis, String> draw) {
        raw("<div class=\"for-wide\">").raw(draw.apply(axis)).raw("</div>\n");
        return raw("<div class=\"for-narrow\" hidden>")
                .raw(draw.apply(axis.narrow()))
                .raw("</div>\n");
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
