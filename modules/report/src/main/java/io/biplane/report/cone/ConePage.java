package io.biplane.report.cone;

import io.biplane.report.page.PageStyle;
import io.biplane.report.svg.Svg;
import io.biplane.runner.cone.SpaceTime;

import java.util.List;

/** A page with the picture, and what explains it; self-contained, without script. */
public final class ConePage {
    private ConePage() {}

    /**
     * Writes it.
     *
     * @param heading of the run
     * @param words what else there is to say, a paragraph each
     */
    public static String of(String heading, SpaceTime picture, List<String> words) {
        String title = Svg.escape(heading);
        StringBuilder page = new StringBuilder(16_384)
                .append(PageStyle.begin(title, title))
                .append(isViolation(picture) ? "<p class=\"bad\">" : "<p>")
                .append(Svg.escape(picture.title()))
                .append("</p>\n");
        words.forEach(each -> paragraph(page, each));
        page.append("<div class=\"wide\">\n").append(ConePicture.draw(picture)).append("</div>\n");
        picture.leftOut().forEach(each -> paragraph(page, "Left out: " + each + "."));
        paragraph(
                page,
                "Time runs downwards. A blue arrow is a message from sending to arrival; a"
                        + " dashed one was lost. Point at an arrow for details. Each message was caused"
                        + " by the last one that arrived at its sender, unless brackets name another"
                        + " cause. A square marks an earlier durable write. Diamonds are state changes,"
                        + " and orange ones are a client's. Grey bars skip time without relevant"
                        + " events, and show what was awaited and how many other messages were sent.");
        return page.append("</main></body></html>\n").toString();
    }

    private static boolean isViolation(SpaceTime picture) {
        return picture.marks().stream().anyMatch(mark -> mark.kind() == SpaceTime.Kind.VIOLATION);
    }

    private static void paragraph(StringBuilder page, String words) {
        page.append("<p>").append(Svg.escape(words)).append("</p>\n");
    }
}
