package io.biplane.report.page;

import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.result.LatencySummary;
import io.biplane.testbed.result.OperationTotal;
import io.biplane.testbed.result.Phase;
import io.biplane.testbed.result.RegionTotal;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Latencies and errors by phase, one row an operation, one group of columns a variant; what is
 * worse than before stands out.
 *
 * @param isUsual whether the other phases are held against this one
 * @param rows by operation, its figures in each variant; none where a variant lacks it
 */
@NullMarked
record PhaseTable(String phase, boolean isUsual, Map<String, List<List<Figure>>> rows) {
    static final List<String> FIGURES = List.of("ok", "errors", "p50", "p95", "p99", "max");

    /** Longer tables show what stands out only, the rest on request. */
    static final int PHASES_MAX = 5;

    /** From this factor over what was usual before on, a latency stands out. Our choice. */
    private static final long FELT_FACTOR = 2;

    /** A quantile stands out when it is of at least so many operations. */
    private static final long COUNT_MIN = 10;

    /** @param standsOut its class in the style sheet, after a blank; or empty */
    record Figure(String text, String standsOut) {}

    /** One for each phase of any variant. */
    static List<PhaseTable> of(List<VariantResult> variants) {
        return of(
                variants,
                phase -> byName(
                        phase.operations().stream().map(total -> Map.entry(nameOf(total), total))));
    }

    /** The same with a row per region of clients, load and operation. */
    static List<PhaseTable> ofRegions(List<VariantResult> variants) {
        return of(
                        variants,
                        phase -> byName(phase.regions().stream()
                                .filter(one -> !one.total().operation().isEmpty())
                                .sorted(Comparator.comparing(RegionTotal::region))
                                .map(one -> Map.entry(one.name(), one.total()))))
                .stream()
                .filter(table -> !table.phase.equals(Phase.WARM_UP))
                .toList();
    }

    private static Map<String, OperationTotal> byName(
            Stream<Map.Entry<String, OperationTotal>> rows) {
        Map<String, OperationTotal> named = new LinkedHashMap<>();
        rows.forEach(row -> named.put(row.getKey(), row.getValue()));
        return named;
    }

    private static List<PhaseTable> of(
            List<VariantResult> variants, Function<Phase, Map<String, OperationTotal>> totals) {
        List<Map<String, Phase>> phases =
                variants.stream().map(one -> one.phasesAmong(variants)).toList();
        List<Optional<Phase>> usual =
                variants.stream().map(one -> one.traffic().usual()).toList();
        return phases.stream()
                .flatMap(own -> own.keySet().stream())
                .distinct()
                .map(name -> of(
                        name,
                        phases.stream()
                                .map(own -> Optional.ofNullable(own.get(name)))
                                .toList(),
                        usual,
                        totals))
                .toList();
    }

    private static PhaseTable of(
            String name,
            List<Optional<Phase>> phases,
            List<Optional<Phase>> usual,
            Function<Phase, Map<String, OperationTotal>> totals) {
        Map<String, List<List<Figure>>> rows = new LinkedHashMap<>();
        phases.stream()
                .flatMap(Optional::stream)
                .flatMap(phase -> totals.apply(phase).entrySet().stream())
                .filter(row -> row.getValue().ok() + row.getValue().errors() > 0)
                .forEach(row -> rows.put(row.getKey(), new ArrayList<>()));
        rows.forEach((operation, row) -> {
            for (int i = 0; i < phases.size(); i++) {
                // The warm-up is held against itself: no step is felt in it, but clients that
                // connect.
                Optional<OperationTotal> before = usual.get(i)
                        .filter(_ -> !name.equals(Phase.WARM_UP))
                        .map(totals)
                        .flatMap(all -> baseline(all, operation));
                row.add(phases.get(i)
                        .map(totals)
                        .map(all -> all.get(operation))
                        .map(total -> figures(total, before.orElse(total).response()))
                        .orElse(List.of()));
            }
        });
        boolean isUsual = usual.stream()
                .flatMap(Optional::stream)
                .anyMatch(one -> one.name().equals(name));
        return new PhaseTable(name, isUsual, rows);
    }

    /** Whether it is the baseline, or anything in it is coloured. */
    boolean isNotable() {
        return isUsual
                || rows.values().stream()
                        .flatMap(List::stream)
                        .flatMap(List::stream)
                        .anyMatch(figure -> !figure.standsOut.isEmpty());
    }

    private static List<Figure> figures(OperationTotal total, LatencySummary before) {
        LatencySummary took = total.response();
        return List.of(
                new Figure(String.valueOf(total.ok()), ""),
                new Figure(String.valueOf(total.errors()), total.errors() > 0 ? " errors" : ""),
                latency(took.p50Nanos(), before.p50Nanos(), took.count()),
                latency(took.p95Nanos(), before.p95Nanos(), took.count()),
                latency(took.p99Nanos(), before.p99Nanos(), took.count()),
                latency(took.maxNanos(), before.maxNanos(), COUNT_MIN));
    }

    /** Of a handful of operations a quantile says nothing. */
    private static Figure latency(long nanos, long beforeNanos, long count) {
        boolean isFelt =
                count >= COUNT_MIN && beforeNanos > 0 && nanos >= FELT_FACTOR * beforeNanos;
        return new Figure(
                nanos == 0 ? "–" : Html.format("%.1f", nanos / 1e6), isFelt ? " felt" : "");
    }

    /** After a failover, a row has another virtual cluster's name than it had before. */
    private static Optional<OperationTotal> baseline(
            Map<String, OperationTotal> usual, String row) {
        return Optional.ofNullable(usual.get(row))
                .or(() -> usual.values().stream()
                        .filter(total ->
                                row.endsWith(": " + total.load() + " " + total.operation()))
                        .findFirst());
    }

    private static String nameOf(OperationTotal total) {
        return total.virtualCluster() + ": " + total.load() + " " + total.operation();
    }
}
