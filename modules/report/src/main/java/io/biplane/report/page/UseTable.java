package io.biplane.report.page;

import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.result.MachineUse;

import java.util.List;
import java.util.Locale;

/** How busy each node's machine was. */
final class UseTable {
    private UseTable() {}

    static void write(VariantResult variant, Html html) {
        List<MachineUse> uses = variant.course().uses();
        if (uses.isEmpty()) {
            return;
        }
        html.raw("<h3>Machine utilization</h3>\n<div class=\"wide\"><table cellpadding=\"4\">");
        html.raw("<tr><th>node</th><th>processors, mean</th><th>busiest second</th>"
                + "<th>disk, mean</th><th>busiest second</th></tr>\n");
        for (MachineUse use : uses) {
            html.raw("<tr>").element("td", "", use.machine());
            cell(html, use.processors().mean());
            cell(html, use.processors().most());
            cell(html, use.disk().mean());
            cell(html, use.disk().most());
            html.raw("</tr>\n");
        }
        html.raw("</table></div>\n<p>Shares of the capacity per second. Waiting for a slow or"
                + " stalled sync does not count as busy.</p>\n");
    }

    private static void cell(Html html, double share) {
        html.element("td", " class=\"n\"", String.format(Locale.ROOT, "%.0f %%", 100 * share));
    }
}
