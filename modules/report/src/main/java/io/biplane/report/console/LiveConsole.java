package io.biplane.report.console;

import io.biplane.kernel.trace.StateChange;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.VariantResult;
import io.biplane.scenario.model.Arrivals;
import io.biplane.scenario.model.ClusterSpec;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.VirtualClusterSpec;
import io.biplane.scenario.timeline.Amounts;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.Tick;

import java.io.PrintStream;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Prints a run while it goes on: header, rows, and the steps of the timeline between them. */
public final class LiveConsole implements RunObserver {
    /** Rows between two headers, as {@code cockroach workload} has it. */
    private static final int ROWS_PER_HEADER = 20;

    private final Lines lines;
    private final Options options;

    /** Rows since the last header; negative: none printed yet. */
    private int rows = -1;

    /** More variants than this are told in a word each, so that all fit into a line. */
    private static final int WHOLE_PROGRESS_MAX = 2;

    /** How far each variant is that runs now, by label. */
    private final Map<String, Progress> progressByVariant = new TreeMap<>();

    /** Steps whose healing is told, and whose nodes may not serve again yet. */
    private final Set<String> healed = new TreeSet<>();

    /** How far one variant is; negative: it is being set up. */
    private record Progress(Scenario scenario, long atNanos) {
        String wholly() {
            String label = scenario.variant().label();
            String done = atNanos < 0
                    ? "setting up the cluster"
                    : scenario.times().isAuto()
                            ? "virtual " + Rows.time(atNanos)
                            : Rows.format(
                                    "virtual %s of %s  %d%%",
                                    Rows.time(atNanos),
                                    Rows.time(scenario.horizonNanos()),
                                    percent());
            return label.isEmpty() ? done : label + " " + done;
        }

        String briefly() {
            return scenario.variant().label() + " "
                    + (scenario.times().isAuto()
                            ? Rows.time(Math.max(0, atNanos))
                            : percent() + "%");
        }

        private long percent() {
            return Math.max(0, Math.min(100, 100 * atNanos / Math.max(1, scenario.horizonNanos())));
        }
    }

    /**
     * What to print.
     *
     * @param style colour and symbols
     * @param rows whether rows and steps are printed at all
     * @param json rows as one JSON object a line ({@code --display-format incremental-json})
     * @param verbose whether changes of the cluster's state are printed among the rows
     * @param progress where the progress line goes; empty when there is no terminal
     */
    public record Options(
            Style style,
            boolean rows,
            boolean json,
            boolean verbose,
            Optional<PrintStream> progress) {
        /** The same without a progress line. */
        public Options withoutProgress() {
            return new Options(style, rows, json, verbose, Optional.empty());
        }
    }

    /** A console that prints to {@code out}. */
    public LiveConsole(PrintStream out, Options options) {
        this.lines = new Lines(out, options.progress(), options.style());
        this.options = options;
    }

    @Override
    public void runStarted(RunHeader header) {
        if (options.json()) {
            return;
        }
        line(options.rows() ? header(header.first(), header.buildId()) : shortHeader(header));
        omitted(header);
        boolean open = header.first().loads().stream()
                .anyMatch(load -> load.arrivals().model() == Arrivals.Model.OPEN);
        boolean closed = header.first().loads().stream()
                .anyMatch(load -> load.arrivals().model() == Arrivals.Model.CLOSED);
        if (open && options.rows()) {
            line(options.style()
                    .dim("# latency is measured from the time an operation was due (open model)"));
        }
        if (closed) {
            line(
                    options.style()
                            .dim(
                                    "# closed model: each client waits for its answer, so latency excludes queueing"));
        }
    }

    /** A run that is not what the file says has to say so. */
    private void omitted(RunHeader header) {
        IntSummaryStatistics steps = header.scenarios().stream()
                .mapToInt(scenario -> scenario.omitted().steps().size())
                .summaryStatistics();
        IntSummaryStatistics expectations = header.scenarios().stream()
                .mapToInt(scenario -> scenario.omitted().expectations())
                .summaryStatistics();
        if (steps.getMax() + expectations.getMax() > 0) {
            line(options.style()
                    .dim("# " + perVariant(steps) + " steps of the timeline and "
                            + perVariant(expectations) + " expectations are left out"));
        }
    }

    private static String perVariant(IntSummaryStatistics counts) {
        return (counts.getMin() == counts.getMax() ? "" : counts.getMin() + " to ")
                + counts.getMax();
    }

    private String shortHeader(RunHeader header) {
        Scenario scenario = header.first();
        int nodes = scenario.clusters().stream()
                .mapToInt(cluster -> cluster.founders().size())
                .sum();
        String rest = Rows.format(
                "  seed=%d  %d %s  horizon %s  build %s",
                scenario.seed(),
                nodes,
                nodes == 1 ? "node" : "nodes",
                horizon(scenario),
                header.buildId());
        return Screen.clip(options.style().plain(scenario.name()), Screen.COLUMNS / 3) + rest;
    }

    static String horizon(Scenario scenario) {
        return scenario.times().isAuto() ? "auto" : Rows.time(scenario.horizonNanos());
    }

    private String header(Scenario scenario, String buildId) {
        List<ClusterSpec> clusters = scenario.clusters();
        String described = clusters.size() == 1
                ? describe(clusters.get(0), "  ")
                : clusters.stream()
                        .map(cluster -> cluster.name() + ": " + describe(cluster, " "))
                        .collect(Collectors.joining("  "));
        String loads = scenario.loads().stream()
                .map(LiveConsole::describe)
                .collect(Collectors.joining(", ", "load ", ""));
        return options.style()
                .plain(String.join(
                        "  ",
                        scenario.name(),
                        "seed=" + scenario.seed(),
                        described,
                        scenario.loads().isEmpty() ? "no load" : loads,
                        "horizon " + horizon(scenario),
                        "build " + buildId));
    }

    private static String describe(ClusterSpec cluster, String separator) {
        int spare = cluster.nodes().size() - cluster.founders().size();
        return String.join(
                separator,
                cluster.founders().size() + " nodes"
                        + (spare == 0 ? "" : " and " + spare + " spare"),
                "v" + cluster.version(),
                cluster.virtualClusters().isEmpty()
                        ? "no virtual clusters"
                        : cluster.virtualClusters().stream()
                                .map(VirtualClusterSpec::name)
                                .collect(Collectors.joining(",", "virtual clusters ", "")));
    }

    private static String describe(LoadSpec load) {
        String rate = load.arrivals().ratePerSecond() == 0
                ? ""
                : " " + Amounts.number(load.arrivals().ratePerSecond()) + "/s";
        return load.name() + " (" + load.workload().word() + ", " + load.clients() + " clients"
                + rate + ")";
    }

    @Override
    public void variantStarted(Scenario scenario) {
        rows = -1;
        healed.clear();
        String label = scenario.variant().label();
        if (!label.isEmpty() && options.rows() && !options.json()) {
            line("");
            line("=== " + label + " ===");
        }
    }

    @Override
    public void tick(Tick tick) {
        if (!options.rows()) {
            return;
        }
        if (options.json()) {
            line(json(tick));
            return;
        }
        if (rows < 0 || rows >= ROWS_PER_HEADER) {
            line(Rows.TICKS);
            rows = 0;
        }
        rows++;
        line(Rows.tick(tick, tick.load() + " " + tick.operation()));
    }

    private static String json(Tick tick) {
        return Rows.format(
                "{\"time\":%.1f,\"virtual_cluster\":\"%s\",\"load\":\"%s\","
                        + "\"operation\":\"%s\",\"errors\":%d,"
                        + "\"avgt\":%.1f,\"avgl\":%.1f,\"p50l\":%.1f,"
                        + "\"p95l\":%.1f,\"p99l\":%.1f,\"maxl\":%.1f}",
                Rows.seconds(tick.atNanos()),
                tick.virtualCluster(),
                tick.load(),
                tick.operation(),
                tick.errorsTotal(),
                tick.rate(),
                Rows.millis(tick.latency().meanNanos()),
                Rows.millis(tick.latency().p50Nanos()),
                Rows.millis(tick.latency().p95Nanos()),
                Rows.millis(tick.latency().p99Nanos()),
                Rows.millis(tick.latency().maxNanos()));
    }

    @Override
    public void stepFired(FaultWindow window) {
        event(window.fromNanos(), window.action().isFault() ? "fault" : "step", window.label());
    }

    @Override
    public void stepHealed(long atNanos, FaultWindow window) {
        if (window.lasting() && window.action().heals() && healed.add(window.step())) {
            event(atNanos, "heal", window.label());
        }
    }

    @Override
    public void stepCompleted(FaultWindow window) {
        boolean wasTold = healed.remove(window.step());
        if (window.takesTime()
                && window.untilNanos().isPresent()
                && (!wasTold || window.healedNanos().isPresent())) {
            event(
                    window.untilNanos().getAsLong(),
                    window.lasting() && window.action().heals() && !wasTold ? "heal" : "done",
                    window.label());
        }
    }

    @Override
    public void note(long atNanos, String text) {
        event(atNanos, "note", text);
    }

    private void event(long atNanos, String word, String text) {
        if (options.rows() && !options.json()) {
            line(options.style()
                    .plain("--- " + Rows.time(atNanos) + " " + word + " " + text + " ---"));
        }
    }

    @Override
    public void change(long atNanos, String host, StateChange change) {
        if (options.verbose() && options.rows() && !options.json()) {
            StringBuilder fields = new StringBuilder();
            change.fields()
                    .forEach(field -> fields.append(' ')
                            .append(field.name())
                            .append('=')
                            .append(field.value()));
            line(options.style()
                    .dim(options.style()
                            .plain(Rows.format(
                                    "%11.6fs  %-12s %s%s",
                                    Rows.seconds(atNanos), host, change.kind(), fields))));
        }
    }

    @Override
    public void progress(Scenario scenario, long atNanos) {
        if (options.progress().isEmpty()) {
            return;
        }
        progressByVariant.put(scenario.variant().label(), new Progress(scenario, atNanos));
        boolean brief = progressByVariant.size() > WHOLE_PROGRESS_MAX;
        String text = progressByVariant.values().stream()
                .map(progress -> brief ? progress.briefly() : progress.wholly())
                .collect(Collectors.joining("   "));
        lines.progress(text);
    }

    @Override
    public void variantEnded(VariantResult result) {
        progressByVariant.remove(result.variant().label());
    }

    /** Prints a line of results, wiping the progress line first. */
    public void line(String text) {
        lines.print(text);
    }
}
