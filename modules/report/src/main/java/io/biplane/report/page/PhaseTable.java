package io.biplane.report.page;

import io.biplane.runner.api.VariantResult;
import io.biplane.scenario.model.Variant;
import io.biplane.testbed.result.OperationTotal;
import io.biplane.testbed.result.Phase;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Latencies and errors by phase, one row an operation, one group of columns a variant; what is
 * worse than before stands out.
 */
final class PhaseTable {
    private static final String[] FIGURES = {"ok", "errors", "p50", "p95", "p99", "max"};
    /** From this factor over what was usual before on, a latency stands out. Our choice. */
    private static final long FELT_FACTOR = 2;
    /** A quantile stands out when it is of at least so many operations. */
    private static final long COUNT_MIN = 10;
    /** Longer tables show what stands out only, the rest on request. */
    private static final int PHASES_MAX = 5;

    private static final String FELT = " felt";
    private static final String ERRORS = " errors";

    private final List<VariantResult> variants;
    /** Of each of them, in their order. */
    private final List<Map<String, Phase>> phases;

    /** What its other phases are held against, by variant; thousands of rows ask for it. */
    private final List<Optional<Phase>> usual;

    private final Html html;

    private PhaseTable(List<VariantResult> variants, Html html) {
        this.variants = variants;
        this.phases = variants.stream().map(one -> one.phasesAmong(variants)).toList();
        this.usual = variants.stream().map(one -> one.traffic().usual()).toList();
        this.html = html;
    }

    static void write(List<VariantResult> variants, Html html) {
        PhaseTable table = new PhaseTable(variants, html);
        List<String> all = table.phaseNames();
        if (all.size() <= PHASES_MAX) {
            table.write(all);
            return;
        }
        List<String> notable = all.stream()
                .filter(name -> table.isUsual(name) || table.standsOut(name))
                .toList();
        boolean hasUsual = all.stream().anyMatch(table::isUsual);
        html.raw("<p>Only " + (hasUsual ? "the baseline and " : "")
                + "the phases with slowdowns or errors are shown; ");
        html.raw(all.size() - notable.size() + " others are folded below.</p>\n");
        table.write(notable);
        html.raw("<details><summary>All " + all.size() + " phases</summary>\n");
        table.write(all);
        html.raw("</details>\n");
    }

    /** Whether others are held against a phase. */
    private boolean isUsual(String name) {
        return usual.stream()
                .flatMap(Optional::stream)
                .anyMatch(one -> one.name().equals(name));
    }

    /** Whether anything in a phase is coloured. */
    private boolean standsOut(String name) {
        for (VariantResult variant : variants) {
            Optional<Phase> phase = phase(variant, name);
            if (phase.isEmpty()) {
                continue;
            }
            for (OperationTotal total : phase.get().operations()) {
                OperationTotal before = before(variant, name, total);
                boolean felt =
                        isFelt(total.response().maxNanos(), before.response().maxNanos(), COUNT_MIN)
                                || isFelt(
                                        total.response().p99Nanos(),
                                        before.response().p99Nanos(),
                                        total.response().count());
                if (felt || total.errors() > 0) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * What an operation of a phase is held against; itself in the warm-up, in which no step is felt
     * but clients that connect.
     */
    private OperationTotal before(VariantResult variant, String phase, OperationTotal total) {
        return usual.get(placeOf(variant))
                .filter(one -> !phase.equals(Phase.WARM_UP))
                .flatMap(one -> total(variant, one.name(), nameOf(total)))
                .orElse(total);
    }

    private void write(List<String> names) {
        head();
        for (String name : names) {
            Set<String> operations = new LinkedHashSet<>();
            for (VariantResult variant : variants) {
                phase(variant, name)
                        .ifPresent(phase -> phase.operations().forEach(total -> {
                            if (total.ok() + total.errors() > 0) {
                                operations.add(nameOf(total));
                            }
                        }));
            }
            boolean first = true;
            for (String operation : operations) {
                row(name, operation, first ? operations.size() : 0);
                first = false;
            }
        }
        html.raw("</table></div>\n");
    }

    private void head() {
        boolean several = variants.size() > 1;
        html.raw("<div class=\"wide\"><table cellpadding=\"4\"><tr>");
        if (several) {
            html.raw("<th></th><th></th>");
            for (VariantResult variant : variants) {
                html.element(
                        "th",
                        " class=\"group\" colspan=\"" + FIGURES.length + "\"",
                        variant.variant().label());
            }
            html.raw("</tr>\n<tr>");
        }
        html.raw("<th>phase</th><th>operation</th>");
        for (int i = 0; i < variants.size(); i++) {
            for (String figure : FIGURES) {
                boolean begins = figure.equals(FIGURES[0]) && several;
                html.element("th", begins ? " class=\"n group\"" : " class=\"n\"", figure);
            }
        }
        html.raw("</tr>\n");
    }

    private List<String> phaseNames() {
        return phases.stream().flatMap(own -> own.keySet().stream()).distinct().toList();
    }

    private void row(String phase, String operation, int rowsOfPhase) {
        html.raw("<tr>");
        if (rowsOfPhase > 0) {
            html.element("td", " valign=\"top\" rowspan=\"" + rowsOfPhase + "\"", phase);
        }
        html.element("td", "", operation);
        for (VariantResult variant : variants) {
            Optional<OperationTotal> total = total(variant, phase, operation);
            if (total.isPresent()) {
                figures(total.get(), before(variant, phase, total.get()));
            } else {
                html.element("td", " class=\"group\" colspan=\"" + FIGURES.length + "\"", "");
            }
        }
        html.raw("</tr>\n");
    }

    private void figures(OperationTotal total, OperationTotal before) {
        boolean several = variants.size() > 1;
        cell(String.valueOf(total.ok()), several ? "n group" : "n", "");
        cell(String.valueOf(total.errors()), "n", total.errors() > 0 ? ERRORS : "");
        cell(
                total.response().p50Nanos(),
                before.response().p50Nanos(),
                total.response().count());
        cell(
                total.response().p95Nanos(),
                before.response().p95Nanos(),
                total.response().count());
        cell(
                total.response().p99Nanos(),
                before.response().p99Nanos(),
                total.response().count());
        cell(total.response().maxNanos(), before.response().maxNanos(), COUNT_MIN);
    }

    /** Of a handful of operations a quantile says nothing. */
    private static boolean isFelt(long nanos, long beforeNanos, long count) {
        return count >= COUNT_MIN && beforeNanos > 0 && nanos >= FELT_FACTOR * beforeNanos;
    }

    private void cell(long nanos, long beforeNanos, long count) {
        boolean felt = isFelt(nanos, beforeNanos, count);
        cell(
                nanos == 0 ? "–" : String.format(Locale.ROOT, "%.1f", nanos / 1e6),
                "n",
                felt ? FELT : "");
    }

    private void cell(String text, String css, String standsOut) {
        html.element("td", " align=\"right\" class=\"" + css + standsOut + "\"", text);
    }

    private Optional<Phase> phase(VariantResult variant, String name) {
        return Optional.ofNullable(phases.get(placeOf(variant)).get(name));
    }

    private int placeOf(VariantResult variant) {
        List<Variant> order = variants.stream().map(VariantResult::variant).toList();
        return order.indexOf(variant.variant());
    }

    private Optional<OperationTotal> total(VariantResult variant, String phase, String operation) {
        return phase(variant, phase)
                .flatMap(found -> found.operations().stream()
                        .filter(total -> nameOf(total).equals(operation))
                        .findFirst());
    }

    private static String nameOf(OperationTotal total) {
        return total.virtualCluster() + ": " + total.load() + " " + total.operation();
    }
}
