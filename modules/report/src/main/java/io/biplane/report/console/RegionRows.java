package io.biplane.report.console;

import io.biplane.report.outline.Account;
import io.biplane.report.outline.Durations;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.result.OperationTotal;
import io.biplane.testbed.result.Phase;
import io.biplane.testbed.result.RegionTotal;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the clients of each region saw before, during and after each step, as lines of text. */
@NullMarked
final class RegionRows {
    static final String TITLE = "CLIENT REGIONS   p50 / p99 of all operations, and errors";

    private static final int NAME_COLUMNS = 21;
    private static final int CHART_COLUMNS = 16;
    private static final String ROW = "    %-" + NAME_COLUMNS + "s %-25s %-25s %-25s %s";

    private RegionRows() {}

    /** An entry per step, load and region; the first of a step begins with the table's head. */
    static List<List<String>> of(VariantResult variant, Style style) {
        List<Phase> phases = variant.traffic().phases();
        if (phases.isEmpty() || phases.getFirst().regions().isEmpty()) {
            return List.of();
        }
        List<String> steps = phases.stream()
                .map(Phase::step)
                .filter(step -> !step.isEmpty())
                .distinct()
                .toList();
        List<List<String>> entries = new ArrayList<>();
        for (String step : steps.isEmpty() ? List.of("") : steps) {
            List<Optional<Phase>> columns = List.of(
                    steps.isEmpty()
                            ? Optional.of(phases.getLast())
                            : variant.traffic().usual(),
                    phase(phases, step, "during "),
                    phase(phases, step, "after "));
            boolean hasChart = entries.isEmpty();
            List<String> lines = new ArrayList<>(head(variant, step, hasChart, style));
            for (RegionTotal row : phases.getFirst().regions()) {
                if (row.total().operation().isEmpty()) {
                    lines.add(row(
                            Screen.clip(style.plain(row.name()), NAME_COLUMNS),
                            columns.stream().map(phase -> cell(phase, row)).toList(),
                            hasChart ? chart(variant, row, style) : ""));
                    entries.add(List.copyOf(lines));
                    lines.clear();
                }
            }
        }
        return entries;
    }

    private static List<String> head(
            VariantResult variant, String step, boolean hasChart, Style style) {
        String variantName = new Account(variant).label(" with ", "");
        String label = variant.course().faults().stream()
                .filter(fault -> fault.step().equals(step))
                .map(fault -> fault.label() + " at " + Durations.seconds(fault.fromNanos()))
                .findFirst()
                .orElse("no step");
        return List.of(
                Screen.clip("    " + style.plain(label + variantName), Screen.COLUMNS),
                row(
                        "",
                        step.isEmpty()
                                ? List.of("after the warm-up", "", "")
                                : List.of("before", "during", "after"),
                        hasChart ? "p99 over the run" : ""));
    }

    private static Optional<Phase> phase(List<Phase> phases, String step, String word) {
        return phases.stream()
                .filter(phase -> !step.isEmpty()
                        && phase.step().equals(step)
                        && phase.name().startsWith(word))
                .findFirst();
    }

    private static String row(String name, List<String> cells, String chart) {
        return Screen.clip(
                Rows.format(ROW, name, cells.get(0), cells.get(1), cells.get(2), chart)
                        .stripTrailing(),
                Screen.COLUMNS);
    }

    private static String chart(VariantResult variant, RegionTotal row, Style style) {
        return OverTime.chart(
                variant,
                style,
                sample -> sample.load().equals(row.total().load())
                        && sample.region().equals(row.region()),
                CHART_COLUMNS);
    }

    private static String cell(Optional<Phase> phase, RegionTotal row) {
        return phase.map(one -> one.regions().stream())
                .orElseGet(Stream::empty)
                .filter(one -> one.name().equals(row.name()))
                .map(RegionTotal::total)
                .filter(total -> total.ok() + total.errors() > 0)
                .map(RegionRows::figures)
                .findFirst()
                .orElse("-");
    }

    private static String figures(OperationTotal total) {
        String errors = total.errors() + (total.errors() == 1 ? " error" : " errors");
        return total.ok() == 0
                ? "no answer, " + errors
                : (Durations.rounded(total.response().p50Nanos()) + " / "
                                        + Durations.rounded(total.response().p99Nanos()))
                                .replace(" m", "m")
                                .replace(" s", "s")
                        + (total.errors() == 0 ? "" : ", " + total.errors() + " err");
    }
}
