package io.biplane.report.past;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.biplane.report.console.Style;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Two folders written by hand, with one difference of each kind. */
class ComparisonTest {
    private static final String RESULTS = """
            { "build": "%s", "name": "kill", "replay": "biplane replay kill.yaml --seed %d", "seed": %d,
              "variants": [ { "checks": [ { "name": "raft_safety", "outcome": "held" } ], "digest": "%s",
                "measures": [ { "name": "kv.p99", "unit": "ns", "value": %s },
                              { "name": "kv.errors", "unit": "count", "value": 0 } ],
                "series": [ { "name": "reconnects", "total": 2 } ],
                "thresholds": [ { "measured": "x", "outcome": "%s", "step": "", "threshold": "kv.p99 < 1s" } ],
                "variant": "", "verdict": "%s" } ],
              "verdict": "%s" }
            """;

    @TempDir
    private Path folder;

    private PastRun run(String name, long seed, String build, String p99, String outcome)
            throws IOException {
        Path own = Files.createDirectories(folder.resolve(name));
        String verdict = outcome.equals("held") ? "passed" : "failed";
        Files.writeString(
                own.resolve("results.json"),
                String.format(
                        java.util.Locale.ROOT,
                        RESULTS,
                        build,
                        seed,
                        seed,
                        "d" + seed + p99,
                        p99,
                        outcome,
                        verdict,
                        verdict));
        Files.writeString(
                own.resolve("scenario.yaml"),
                "scenario: kill\nseed: " + seed + "\nhorizon: " + (p99.length() + 1) + "s\n");
        return PastRun.read(own);
    }

    @Test
    void whatDiffersIsToldAndTheRestCounted() throws IOException {
        PastRun first = run("a", 1, "0.1+a", "500000000", "held");
        PastRun second = run("b", 2, "0.1+b", "2000000000", "broken");

        List<String> lines =
                ComparisonText.of(Comparison.of(first, second), new Style(false, true));

        String text = String.join("\n", lines).replace(folder.toString(), "STORE") + "\n";
        Path golden = Path.of("../report/src/test/resources/past/comparison.txt");
        if (Boolean.getBoolean("golden.rewrite")) {
            Files.writeString(golden, text);
            fail("rewrote " + golden);
        }
        assertThat(text).isEqualTo(Files.readString(golden));
        assertThat(ComparisonJson.of(Comparison.of(first, second)))
                .contains("\"only_in\" : \"second\"", "\"name\" : \"kv.p99\"");
    }

    @Test
    void equalTracesAreSaidToBe() throws IOException {
        PastRun first = run("a", 1, "0.1+a", "500000000", "held");
        PastRun again = run("b", 1, "0.1+a", "500000000", "held");

        Comparison comparison = Comparison.of(first, again);

        assertThat(comparison.remarks()).containsExactly("the traces are the same, event by event");
        assertThat(comparison.variants().get(0).differences()).isEmpty();
    }

    private PastRun written(String name, String file, String json) throws IOException {
        Path own = Files.createDirectories(folder.resolve(name));
        Files.writeString(own.resolve(file), json);
        return PastRun.read(own);
    }

    @Test
    void aCauseThatDidNotOccurIsZero() throws IOException {
        PastRun first = run("a", 1, "0.1+a", "500000000", "held");
        PastRun calm = written("b", "results.json", "{ \"variants\": [ { \"variant\": \"\" } ] }");

        assertThat(ComparisonText.of(Comparison.of(first, calm), new Style(false, true)))
                .anyMatch(line -> line.matches(" *reconnects +2 +0 +-100%.*"));
    }

    @Test
    void seedsThatHaveNotFinishedAreTold() throws IOException {
        String sweep = "{ \"seeds\": \"1..9\", \"seeds_finished\": %d, \"seeds_wanted\": 9 }";

        assertThat(Comparison.of(
                                written("a", "summary.json", sweep.formatted(9)),
                                written("b", "summary.json", sweep.formatted(4)))
                        .remarks())
                .containsExactly("the seeds differ: 1..9 and 1..9 (4 finished)");
    }

    @Test
    void seedsAreComparedWithAllTheirDigits() throws IOException {
        PastRun first = run("a", 9_007_199_254_740_993L, "0.1+a", "500000000", "held");
        PastRun second = run("b", 9_007_199_254_740_992L, "0.1+a", "500000000", "held");

        assertThat(Comparison.of(first, second).remarks())
                .contains("the seeds differ: 9007199254740993 and 9007199254740992");
    }

    @Test
    void tracesAreNotTheSameWhereOnlySomeVariantsAre() throws IOException {
        List<PastRun> runs = new ArrayList<>();
        for (String own : List.of("a", "b")) {
            Path run = Files.createDirectories(folder.resolve(own));
            Files.writeString(run.resolve("results.json"), """
                    { "variants": [ { "variant": "both", "digest": "1" }, { "variant": "OWN", "digest": "OWN" } ] }
                    """.replace("OWN", own));
            runs.add(PastRun.read(run));
        }

        assertThat(Comparison.of(runs.get(0), runs.get(1)).remarks())
                .noneMatch(remark -> remark.contains("traces"));
    }

    @Test
    void linesOfOneTextAloneAreFound() {
        List<String> first = List.of("a", "b", "c", "d");
        List<String> second = List.of("b", "x", "d", "e");

        assertThat(TextDifference.of(first, second))
                .extracting(line -> (line.isFirst() ? "-" : "+") + line.text())
                .containsExactly("-a", "-c", "+x", "+e");
    }

    @Test
    void eachClusterHasCausesOfItsOwn() throws IOException {
        Files.writeString(folder.resolve("results.json"), """
                { "variants": [ { "series": [ { "cluster": "east", "name": "reconnects", "total": 2 },
                                              { "cluster": "west", "name": "reconnects", "total": 5 } ] } ] }
                """);

        assertThat(PastRun.read(folder).variants().get(0).entries().values())
                .extracting(entry -> entry.name() + " " + entry.text())
                .containsExactly("east: reconnects 2", "west: reconnects 5");
    }

    @Test
    void sweepsAreComparedBySharesAndTellWhatHasStoppedSeeds() throws IOException {
        Comparison comparison = Comparison.of(sweep("a", 2, 4, 0), sweep("b", 3, 6, 2));

        assertThat(comparison.variants().get(0).differences())
                .extracting(difference ->
                        difference.second().orElseThrow().name() + " " + difference.changePercent())
                .containsExactly(
                        "stopped by two leaders Optional.empty", "kv.errors = 0 Optional[0.0]");
    }

    private PastRun sweep(String name, int broken, int of, int stopped) throws IOException {
        Path own = Files.createDirectories(folder.resolve(name));
        Files.writeString(
                own.resolve("summary.json"),
                String.format(java.util.Locale.ROOT, """
                { "stops": [ { "name": "two leaders", "broken": { "count": %d, "of": 8 } } ],
                  "variants": [ { "thresholds": [
                    { "name": "kv.errors = 0", "broken": { "count": %d, "of": %d } } ] } ] }
                """, stopped, broken, of));
        return PastRun.read(own);
    }
}
