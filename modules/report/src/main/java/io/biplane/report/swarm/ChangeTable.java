package io.biplane.report.swarm;

import io.biplane.report.svg.Svg;
import io.biplane.runner.swarm.ChangeCoverage;
import io.biplane.testbed.result.ChangesSeen;

import java.util.stream.Collectors;

/** What a swarm has reached, as a table: a row a kind of state change, a column a kind of fault. */
final class ChangeTable {
    private ChangeTable() {}

    static void write(ChangeCoverage changes, StringBuilder html) {
        html.append(
                "<details><summary>State coverage</summary>\n<p>The number of runs with each state change: ");
        html.append("in total, and during each kind of fault. ");
        html.append(changes.pairs()).append(" of ");
        html.append(changes.runs().size() * changes.faults().size());
        html.append(
                " combinations were seen.</p>\n<div class=\"wide\"><table><tr><th>state change");
        html.append("</th><th class=\"n\">runs</th>");
        changes.faults()
                .forEach(fault -> html.append("<th style=\"text-align:right\">")
                        .append(Svg.escape(fault).replace("_", "_<wbr>"))
                        .append("</th>"));
        html.append("</tr>\n");
        changes.runs().keySet().forEach(kind -> {
            html.append("<tr><td>").append(Svg.escape(kind)).append("</td>");
            cell(changes.runs(kind, ChangesSeen.WHOLE_RUN), html);
            changes.faults().forEach(fault -> cell(changes.runs(kind, fault), html));
            html.append("</tr>\n");
        });
        html.append("</table></div>\n");
        if (!changes.missing().isEmpty()) {
            html.append("<p>Seen in no run: ");
            html.append(changes.missing().stream()
                    .map(word -> Svg.escape(word.summary()) + " (<code>" + word.word() + "</code>)")
                    .collect(Collectors.joining("; ")));
            html.append(".</p>\n");
        }
        html.append("</details>\n");
    }

    private static void cell(int runs, StringBuilder html) {
        html.append(runs == 0 ? "<td class=\"n errors\">0" : "<td class=\"n\">" + runs);
        html.append("</td>");
    }
}
