package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.ScenarioEngine;
import io.biplane.runner.api.ScenarioEngine.RunCrashed;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * {@code run --seeds}: each run is the one that {@code --seed} gives, and what is told of all
 * follows from them.
 */
class SeedsTest {
    private static final String SMALL = """
            scenario: a small cluster loses its leaseholder
            horizon: 6s
            clusters: { e: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
            load: { kv: { workload: kv, clients: 4, rate: 50/s, keys: 5 } }
            timeline:
              - { at: 1s, id: crash, kill: { node: leaseholder(main.kv) } }
            expect:
              always: [linearizable(kv)]
              overall: { kv.unavailable: < 3300ms }
            """;

    @TempDir
    private Path folder;

    private Path scenario() throws Exception {
        return Files.writeString(folder.resolve("small.yaml"), SMALL, StandardCharsets.UTF_8);
    }

    private Session session() {
        return new Session()
                .with("BIPLANE_OUT", folder.resolve("store").toString())
                .with("LANG", "C.UTF-8");
    }

    /** Lines of {@code seeds.tsv} as cells. */
    private List<String[]> table() throws Exception {
        return Files.readAllLines(folder.resolve("store/latest/seeds.tsv")).stream()
                .map(line -> line.split("\t", -1))
                .toList();
    }

    /**
     * Seed 4 is one whose outage is longer than the bound: with it the whole fails, and it is the
     * worst.
     */
    @Test
    void when_seedsRunTogether_then_eachIsTheRunOfItsSeedAndTheWorstDecides() throws Exception {
        Session many = session();
        int code = many.run(
                "run",
                scenario().toString(),
                "--seeds",
                "1..2,4",
                "--jobs",
                "2",
                "--annotate",
                "github");
        assertThat(code).as(many.out() + many.err()).isEqualTo(1);
        List<String[]> table = table();
        String summary = Files.readString(folder.resolve("store/latest/summary.json"));
        assertThat(many.out())
                .containsSubsequence(
                        "         1  PASSED", "         2  PASSED", "         4  FAILED")
                .containsPattern("PASSED +2 of 3")
                .contains("failed with 1 of 3", "worst   seed 4, FAILED", "small.yaml --seed 4")
                .contains("store/latest/summary.html")
                .containsOnlyOnce("::error")
                .containsPattern(
                        "::error file=.*small.yaml,line=9,col=\\d+::.*failed in 1 of 3 runs, seed 4: ");
        assertThat(summary).contains("\"seeds\" : \"1..2,4\"", "\"worst_seed\" : 4");

        assertThat(table).hasSize(4).allMatch(line -> line.length == table.get(0).length);
        int compared = table.get(0).length - 1;
        assertThat(table.get(0)[compared]).isEqualTo("kv.unavailable < 3300ms");
        assertThat(Double.parseDouble(table.get(1)[compared])).isBetween(0.5, 3.3);
        assertThat(Double.parseDouble(table.get(3)[compared])).isGreaterThan(3.3);
        for (String[] line : table.subList(1, 4)) {
            Session one = session();
            one.run("run", scenario().toString(), "--seed", line[0], "-q");
            assertThat(one.out()).contains("trace " + line[3]).contains(line[2]);
        }
    }

    @Test
    void when_theSimulatorFailsWithASeed_then_theOthersAreRunAndTheCodeIsItsOwn() throws Exception {
        ScenarioEngine real = ScenarioEngine.installed().orElseThrow();
        ScenarioEngine failing = (request, observer) -> {
            if (request.header().first().seed() == 2) {
                throw new RunCrashed(
                        request.header().first().variant(),
                        1_500_000_000L,
                        77,
                        new IllegalStateException("two leaders"));
            }
            return real.run(request, observer);
        };
        Session session = session().with(failing);
        List<String> command = List.of(
                "run",
                scenario().toString(),
                "--seeds",
                "1..2,4",
                "--jobs",
                "1",
                "--annotate",
                "github");
        assertThat(session.run(command.toArray(String[]::new))).isEqualTo(70);
        assertThat(session.out())
                .contains("2  CRASHED        1.500000s of the set-up, event 77: two leaders")
                .containsPattern("CRASHED +1 of 3")
                .contains("worst   seed 2, CRASHED")
                .containsPattern("STOPPED.*\n.* IllegalStateException in .*   seed 2\n")
                // The gravest first: a code host shows few.
                .containsSubsequence(
                        "small.yaml,line=1,col=1::",
                        "seed 2: 1.500000s of the set-up, event 77: two leaders",
                        "small.yaml,line=9,",
                        "seed 4: ");
        assertThat(table()).hasSize(4);
    }

    @Test
    void when_theUserInterrupts_then_whatWasFinishedIsReported() throws Exception {
        Session session = session();
        List<Long> begun = new ArrayList<>();
        session.with((request, observer) -> {
            begun.add(request.header().first().seed());
            if (begun.size() == 3) {
                session.interruption().signal();
            }
            return Canned.PASSING.run(request, observer);
        });
        assertThat(session.run("run", scenario().toString(), "--seeds", "1..200", "--jobs", "1"))
                .isEqualTo(130);
        assertThat(begun).containsExactly(1L, 2L, 3L);
        assertThat(session.out()).contains("INTERRUPTED", "2 of 200 seeds");
        assertThat(table()).hasSize(3);
        assertThat(folder.resolve("store/latest/summary.html"))
                .content()
                .contains("interrupted, 200 were wanted");
        assertThat(folder.resolve("store/index.html")).content().contains(">INTERRUPTED<");
    }

    @Test
    void when_jsonIsWanted_then_standardOutputIsTheSummaryAndNothingElse() throws Exception {
        Session json = session().with(Canned.PASSING);
        assertThat(json.run("run", scenario().toString(), "--seeds", "2", "--format", "json"))
                .isEqualTo(0);
        assertThat(json.out())
                .isEqualTo(Files.readString(folder.resolve("store/latest/summary.json")));
    }

    @Test
    void when_seedsAreWrong_then_itSaysWhatToWrite() throws Exception {
        String[][] wrong = {
            {"5..1", "the range 5..1 runs backwards; write 1..5"},
            {"1,x", "'x' is no seed and no range of seeds; write 1..200, or 1,5,9"},
            {"-3", "'-3' is no seed"},
            {"1..", "'1..' is no seed"},
            {"", "'' is no seed"},
            {"1..99999999999", "too many"},
            {"99999999999999999999", "is no seed"},
        };
        for (String[] pair : wrong) {
            Session session = session();
            assertThat(session.run("run", scenario().toString(), "--seeds=" + pair[0]))
                    .as(pair[0])
                    .isEqualTo(2);
            assertThat(session.err()).contains("--seeds: ").contains(pair[1]);
        }
        Session both = session();
        assertThat(both.run("run", scenario().toString(), "--seeds", "1..2", "--seed", "3"))
                .isEqualTo(2);
        assertThat(both.err()).contains("--seed and --seeds exclude each other");
        assertThat(folder.resolve("store")).doesNotExist();
    }

    /** What only a single run can show is refused before anything runs. */
    @Test
    void when_detailsOfOneRunAreWanted_then_itIsSaidHowToGetThem() throws Exception {
        for (String[] flags : new String[][] {{"-v"}, {"--messages", "crash"}}) {
            List<String> line = new ArrayList<>(List.of("run", scenario().toString()));
            line.addAll(List.of("--seeds", "1..2"));
            line.addAll(List.of(flags));
            Session session = session();
            assertThat(session.run(line.toArray(String[]::new))).isEqualTo(2);
            assertThat(session.err()).contains("a single run; choose one with --seed N");
        }
        assertThat(folder.resolve("store")).doesNotExist();
    }

    /** The step's time is drawn: with some seeds it is behind the horizon. */
    @Test
    void when_aSeedDrawsWhatCannotHappen_then_nothingRunsAndItIsNamed() throws Exception {
        Path drawn = Files.writeString(
                folder.resolve("drawn.yaml"), SMALL.replace("at: 1s", "at: 1s..10s"));
        long good = seedThatLints(drawn, 0, 1);
        long bad = seedThatLints(drawn, 4, good);
        Session session = session();
        assertThat(session.run("run", drawn.toString(), "--seeds", good + "," + bad))
                .isEqualTo(4);
        assertThat(session.err())
                .contains("seed " + bad + " chooses an impossible value", "drawn.yaml:6:");
        assertThat(folder.resolve("store")).doesNotExist();
    }

    /** Checking them all took minutes of a wide range, which no budget counted. */
    @Test
    @Tag("slow")
    void when_aSwarmsBudgetIsOver_then_itChecksNoFurtherSeeds() throws Exception {
        Path drawn = Files.writeString(
                folder.resolve("drawn.yaml"), SMALL.replace("at: 1s", "at: 1s..10s"));
        String all = seedsOfWhichThe65thCannotHappen(drawn);

        assertThat(session().run("swarm", drawn.toString(), "--seeds", all)).isEqualTo(4);
        AtomicLong now = new AtomicLong();
        Session hurried = session().with(() -> now.addAndGet(1_000_000_000L));
        assertThat(hurried.run("swarm", drawn.toString(), "--seeds", all, "--budget", "1s"))
                .isEqualTo(3);
    }

    @Test
    @Tag("slow")
    void when_aSeedThatWasNotCheckedCannotHappen_then_theRunsBeforeItAreSummedUp()
            throws Exception {
        Path drawn = sometimesBehindTheHorizon();
        String all = seedsOfWhichThe65thCannotHappen(drawn);
        // Too fast for the check of draws, and still in time for all runs.
        AtomicLong now = new AtomicLong();
        Session hurried = session()
                .with(Canned.PASSING)
                .with(() -> Math.min(now.incrementAndGet(), 30) * 1_000_000_000L);

        assertThat(hurried.run(
                        "swarm",
                        drawn.toString(),
                        "--seeds",
                        all,
                        "--budget",
                        "45s",
                        "--jobs",
                        "1",
                        "--repeat",
                        "0"))
                .as(hurried.out())
                .isEqualTo(4);
        assertThat(hurried.out()).contains("chooses an impossible value");
        assertThat(folder.resolve("store/current/summary.json"))
                .content()
                .contains("chooses an impossible value");
        assertThat(Files.readAllLines(folder.resolve("store/current/results.jsonl")))
                .hasSize(64);
    }

    @Test
    @Tag("slow")
    @Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void when_suchASeedIsLeftToAWorker_then_theSwarmEndsOverIt() throws Exception {
        Path drawn = sometimesBehindTheHorizon();
        String all = seedsOfWhichThe65thCannotHappen(drawn);
        String address;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            address = "127.0.0.1:" + free.getLocalPort();
        }
        AtomicLong now = new AtomicLong();
        Session hurried =
                session().with(() -> Math.min(now.incrementAndGet(), 30) * 1_000_000_000L);
        Session worker = session().with(Canned.PASSING);
        try (Background _ = new Background(worker, "worker", "--join", address, "--jobs=1")) {
            int code = hurried.run(
                    "swarm",
                    "" + drawn,
                    "--seeds",
                    all,
                    "--budget=45s",
                    "--jobs=0",
                    "--repeat=0",
                    "--bind",
                    address);

            assertThat(code).as(hurried.out() + hurried.err()).isEqualTo(4);
            assertThat(hurried.out()).contains("chooses an impossible value");
        }
    }

    private Path sometimesBehindTheHorizon() throws Exception {
        return Files.writeString(folder.resolve("drawn.yaml"), """
                scenario: drawn
                horizon: 100ms
                warmup: 0s
                clusters: { e: { nodes: 1, storage: heap } }
                timeline: [{ at: 10ms..150ms, mark: here }]
                """);
    }

    private String seedsOfWhichThe65thCannotHappen(Path drawn) {
        List<String> seeds = new ArrayList<>();
        long seed = 0;
        while (seeds.size() < 64) {
            seed = seedThatLints(drawn, 0, seed + 1);
            seeds.add(String.valueOf(seed));
        }
        seeds.add(String.valueOf(seedThatLints(drawn, 4, seed + 1)));
        return String.join(",", seeds);
    }

    /** The node may still be down at the second step; a swarm has lengths of its own. */
    @Test
    @Tag("slow")
    void when_onlyASwarmsDrawCannotHappen_then_itIsABadFileToo() throws Exception {
        String file = timeline("""
                  - { at: 1s, kill: n1, for: 500ms..1500ms }
                  - { at: 2s, kill: n1 }
                """);
        List<Integer> codes = new ArrayList<>();
        for (long seed = 0; !codes.contains(4) && codes.size() < 20; ) {
            seed = seedThatLints(Path.of(file), 0, seed + 1);
            codes.add(session()
                    .with(Canned.PASSING)
                    .run("run", file, "--swarm", "--seed", String.valueOf(seed)));
        }
        assertThat(codes).contains(4).doesNotContain(70);
    }

    @Test
    void when_aFaultComesAgainWhileItsNodeIsDown_then_theFileHasNoMistake() throws Exception {
        String file = timeline("  - { every: 200ms..1s, between: [1s, 2s], kill: n1, for: 1s }\n");
        assertThat(session().run("lint", file)).isZero();
    }

    @Test
    void when_aFolderIsReplayed_then_itsLineKeepsTheFlags() throws Exception {
        String file = timeline("  - { at: 1s, pause: n1, for: 100ms }\n");
        session().run("run", file, "--seed", "3", "--swarm");
        Path first = folder.resolve("store/latest").toRealPath();
        session().run("replay", first.toString());
        assertThat(folder.resolve("store/latest").toRealPath()).isNotEqualTo(first);
        assertThat(folder.resolve("store/latest/replay.txt"))
                .content()
                .contains("--seed 3 --swarm");
    }

    private String timeline(String steps) throws Exception {
        return Files.writeString(folder.resolve("steps.yaml"), """
                        scenario: steps
                        horizon: 3s
                        clusters: { e: { nodes: 3, storage: heap } }
                        load: { kv: { workload: kv, clients: 1, rate: 5/s } }
                        timeline:
                        """ + steps).toString();
    }

    /** The first seed from one on with which {@code lint} ends so. */
    private long seedThatLints(Path file, int code, long from) {
        long seed = from;
        while (session().run("lint", file.toString(), "--seed", String.valueOf(seed)) != code) {
            seed++;
        }
        return seed;
    }

    @Test
    void when_aBoundAsksForOneValueOrARatio_then_theWorstSeedAndAComparisonAreRight()
            throws Exception {
        Path file = Files.writeString(folder.resolve("any.yaml"), """
                scenario: any node dies
                horizon: 12s
                clusters: { c: { nodes: 3, storage: heap } }
                load: { kv: { workload: kv, clients: 4, rate: 20/s, timeout: 1s } }
                timeline: [{ at: 4s, id: k, kill: any_node }]
                expect: { after k: { kv.availability: 100%, kv.p50: < 1000x before } }
                """);
        Session first = session();
        assertThat(first.run("run", file.toString(), "--seeds", "1..2")).isEqualTo(1);
        assertThat(first.out()).containsPattern("kv.availability = 100% .*100.00% +1\n");
        Path before = folder.resolve("store/latest").toRealPath();
        session().run("run", file.toString(), "--seeds", "2..3", "--set", "load.kv.keys=50");
        Session compare = session();
        compare.run("compare", before.toString(), folder.resolve("store/latest").toString());
        assertThat(compare.out())
                .containsPattern("1000x before.* [0-9]\\.[0-9]{2}x ")
                .contains("the scenario's text differs", "load.kv.keys=50");
    }
}
