package io.biplane.report.page;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/** The report of a test whose every commit was struck: a matrix of sites against faults. */
@NullMarked
public final class MatrixPage {

    private MatrixPage() {}

    /** A site with its statements, and the outcomes of its points. */
    public record Row(String site, List<String> statements, List<Entry> entries) {}

    /**
     * The outcome of a point.
     *
     * @param fault the heading of its column
     * @param isListed whether it deserves a look, though it is no finding
     */
    public record Entry(
            String fault, String label, boolean isFinding, boolean isListed, String story) {}

    /** The whole page. All arguments are plain text. */
    public static String of(String title, String summary, List<String> faults, List<Row> rows) {
        return Html.of(
                (out, tags) -> JteMatrixGenerated.render(out, tags, title, summary, faults, rows));
    }
}
