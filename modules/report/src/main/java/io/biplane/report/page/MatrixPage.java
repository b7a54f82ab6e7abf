package io.biplane.report.page;

import io.biplane.report.svg.Svg;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/** The report of a test whose every commit was struck: a matrix of sites against faults. */
@NullMarked
public final class MatrixPage {
    private static final String STYLE = "td a{color:inherit}.summary{white-space:pre-line}"
            + "pre{white-space:pre-wrap;overflow-wrap:anywhere;font-size:13px;padding:8px 12px;"
            + "background:var(--raised)}pre:target{outline:2px solid var(--link)}"
            + "td:first-child{min-width:280px}";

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
        long findings = rows.stream()
                .flatMap(row -> row.entries().stream())
                .filter(Entry::isFinding)
                .count();
        Html page = new Html().raw(PageStyle.begin(Svg.escape(title), Svg.escape(title), STYLE));
        page.element(
                "p",
                findings == 0 ? " class=\"verdict\"" : " class=\"verdict failed\"",
                findings == 0
                        ? "No finding"
                        : findings + (findings == 1 ? " point has" : " points have")
                                + " a finding");
        page.raw("<p class=\"summary\">");
        summary.lines().forEach(line -> page.words(line).raw("\n"));
        page.raw("</p>\n<div class=\"wide\"><table><tr><th>Site</th>");
        faults.forEach(fault -> page.element("th", "", fault.replace('_', ' ')));
        page.raw("</tr>\n");
        rows.forEach(row -> add(page, row, faults));
        page.raw("</table></div>\n");
        for (Row row : rows) {
            page.heading(row.site(), row.site());
            for (Entry entry : row.entries()) {
                page.raw("<pre id=\"").words(id(row, entry)).raw("\">");
                entry.story().lines().forEach(line -> page.words(line).raw("\n"));
                page.raw("</pre>\n");
            }
        }
        return page.raw("</main></body></html>\n").toString();
    }

    private static void add(Html page, Row row, List<String> faults) {
        page.raw("<tr><td>").element("b", "", row.site());
        row.statements().forEach(statement -> page.raw("<br>").element("code", "", statement));
        page.raw("</td>");
        for (String fault : faults) {
            List<Entry> cell = row.entries().stream()
                    .filter(entry -> entry.fault().equals(fault))
                    .toList();
            page.raw(
                    cell.stream().anyMatch(Entry::isFinding)
                            ? "<td class=\"broken errors\">"
                            : cell.stream().anyMatch(Entry::isListed)
                                    ? "<td class=\"unknown\">"
                                    : "<td>");
            cell.forEach(entry -> page.link("#" + id(row, entry), entry.label()).raw("<br>"));
            page.raw(cell.isEmpty() ? "–</td>" : "</td>");
        }
        page.raw("</tr>\n");
    }

    private static String id(Row row, Entry entry) {
        return row.site() + "-" + row.entries().indexOf(entry);
    }
}
