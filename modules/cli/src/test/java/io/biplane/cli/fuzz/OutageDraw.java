package io.biplane.cli.fuzz;

import io.biplane.base.random.SimRandom;
import io.biplane.scenario.expect.LoadMetric;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Draws scenarios in which clients meet outages, with many bounds in every scope. Of those that
 * {@link ScenarioDraw} makes few have a bound where operations wait, fail or are cut off.
 */
final class OutageDraw {
    private static final String[] FAULTS = {
        "kill: leaseholder(kv)",
        "pause: leaseholder(kv)",
        "isolate: leaseholder(kv)",
        "kill: all_nodes",
        "pause: all_nodes",
        "pause: [n1, n2]",
        "kill: gateway(kv-1)",
        "pause: gateway(kv-1)",
        "disk_stall: leaseholder(kv)"
    };
    private static final String[] MOMENTS = {
        "mark: here", "sql: SELECT 1", "drain: n3", "restart: n2"
    };
    private static final int BOUNDS_A_SCOPE = 8;

    private final SimRandom random;

    private OutageDraw(SimRandom random) {
        this.random = random;
    }

    /** The well-formed scenario of that number. */
    static String scenario(int number) {
        Optional<String> text = Optional.empty();
        for (int i = 0; text.isEmpty(); i++) {
            text = Repaired.of(new OutageDraw(new SimRandom(number, "outage." + i)).file());
        }
        return text.get();
    }

    private String file() {
        int seconds = 4 + random.nextInt(7);
        List<String> lines = new ArrayList<>(List.of(
                "scenario: drawn outage",
                "horizon: " + seconds + "s",
                "grace: " + oneOf("100ms", "2s", "10s"),
                "clusters: { e: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }",
                "load:",
                "  kv:",
                "    workload: kv",
                "    read_percent: " + oneOf("50", "95"),
                "    clients: " + oneOf("1", "2", "6"),
                "    model: " + oneOf("open", "closed"),
                "    rate: " + oneOf("2/s", "10/s", "30/s"),
                "    timeout: " + oneOf("300ms", "1500ms", "10s"),
                "    from: " + oneOf("0s", "0s", "1500ms"),
                "    until: " + (seconds - Integer.parseInt(oneOf("0", "0", "2"))) + "s",
                "timeline:"));
        List<String> scopes = new ArrayList<>(List.of("overall", "before", "after"));
        for (int i = random.nextInt(3); i >= 0; i--) {
            String id = "s" + i;
            String verb = i > 0 && random.chance(0.4)
                    ? oneOf(MOMENTS)
                    : oneOf(FAULTS) + oneOf("", ", for: 500ms", ", for: 2s", ", for: 4s");
            int millis = 1_000 + 250 * random.nextInt(4 * (seconds - 1));
            lines.add("  - { at: " + millis + "ms, id: " + id + ", " + verb + " }");
            for (String scope : List.of("before ", "during ", "after ", "within 500ms of ")) {
                scopes.add(scope + id);
            }
        }
        lines.add("expect:");
        for (String scope : scopes) {
            lines.add("  " + scope + ":");
            lines.addAll(bounds());
        }
        return String.join("\n", lines) + "\n";
    }

    private List<String> bounds() {
        List<LoadMetric> metrics = new ArrayList<>(List.of(LoadMetric.values()));
        metrics.removeAll(List.of(LoadMetric.RETRIES, LoadMetric.TIME_TO_RECOVER));
        List<String> bounds = new ArrayList<>();
        while (bounds.size() < BOUNDS_A_SCOPE) {
            LoadMetric metric = metrics.remove(random.nextInt(metrics.size()));
            String limit = switch (metric.unit()) {
                case DURATION -> oneOf("50ms", "900ms", "2500ms", "20s");
                case COUNT -> oneOf("1", "5", "40");
                case RATE -> oneOf("1/s", "8/s");
                case PERCENT -> oneOf("50%", "99%");
            };
            bounds.add("    kv." + oneOf("", "", "read.", "write.")
                    + metric.name().toLowerCase(Locale.ROOT) + ": \"" + oneOf("<", "<=", ">", ">=")
                    + " " + (random.chance(0.2) ? "1.5x before" : limit) + "\"");
        }
        return bounds;
    }

    private String oneOf(String... words) {
        return words[random.nextInt(words.length)];
    }
}
