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
                "Time runs downwards. A blue arrow is a message, from when it was sent to when it"
                        + " arrived; a dashed one was lost. Point at it to read it. It began because"
                        + " of the message that arrived there last, unless something else stands in"
                        + " brackets; a square is where something got durable before. Diamonds are"
                        + " changes of state, orange ones a client's. In grey"
                        + " bars nothing that belongs here happened: they say what was waited for,"
                        + " and how many other messages there were.");
        return page.append("</main></body></html>\n").toString();
    }

    private static boolean isViolation(SpaceTime picture) {
        return picture.marks().stream().anyMatch(mark -> mark.kind() == SpaceTime.Kind.VIOLATION);
    }

    private static void paragraph(StringBuilder page, String words) {
        page.append("<p>").append(Svg.escape(words)).append("</p>\n");
    }
}
