package io.biplane.report.cone;

import io.biplane.report.page.Html;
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
        return Html.of((out, tags) -> JteConeGenerated.render(out, tags, heading, picture, words));
    }
}
