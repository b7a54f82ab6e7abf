package io.biplane.report.page;

import io.biplane.report.picture.TimeAxis;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.result.ErrorTotal;

/** What clients were told whose operations did not end well; nothing when all did. */
final class ErrorTable {
    private ErrorTable() {}

    static void write(VariantResult variant, Html html) {
        if (variant.traffic().errors().isEmpty()) {
            return;
        }
        String label = variant.variant().label();
        html.element("h3", "", "Errors" + (label.isEmpty() ? "" : ", " + label));
        html.raw("\n<div class=\"wide\"><table cellpadding=\"4\">");
        html.raw("<tr><th>load</th><th>operations</th><th>first due</th><th>last"
                + " due</th><th>first message</th></tr>\n");
        for (ErrorTotal error : variant.traffic().errors()) {
            html.raw("<tr>").element("td", "", error.load());
            html.element("td", " class=\"n\"", String.valueOf(error.count()));
            html.element("td", " class=\"n\"", TimeAxis.seconds(error.firstDueAtNanos()));
            html.element("td", " class=\"n\"", TimeAxis.seconds(error.lastDueAtNanos()));
            html.element("td", "", error.text()).raw("</tr>\n");
        }
        html.raw("</table></div>\n");
    }
}
