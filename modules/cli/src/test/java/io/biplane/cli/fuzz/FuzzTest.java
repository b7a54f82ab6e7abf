package io.biplane.cli.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.ThresholdResult;
import io.biplane.scenario.expect.Scope;
import io.biplane.testbed.result.Outcome;
import io.biplane.testkit.Slice;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * What {@code lint} accepts can be run, and its summary says what its files say: of scenarios drawn
 * from the language, none makes the simulator fail, loses a result or disagrees with
 * {@link SummaryOracle}.
 *
 * <p>A few are run with {@code -Pthorough}. {@code mvn test -pl modules/cli -Pnightly
 * -Dtest=FuzzTest} runs 5,000, and 1,000 of {@link OutageDraw}; {@code -Dfuzz.from=N} and
 * {@code -Dfuzz.runs=N} say which. What is found is told with its smallest file, which belongs
 * among the golden runs once it is mended.
 */
class FuzzTest {
    /** A second of processor time each, with the start of the JVM. */
    private static final int RUNS = 8;

    private static final int RUNS_NIGHTLY = 5_000;

    private static final int OUTAGES_NIGHTLY = 1_000;

    /** Scenarios drawn for a word of which the one before had nothing to measure. */
    private static final int TRIES_MAX = 10;

    @TempDir
    private Path folder;

    /** Words of expectations that were held or broken. */
    private final TreeSet<String> measured = new TreeSet<>();

    @Test
    @Tag("slow")
    void when_scenariosAreDrawn_then_allWordsOfTheLanguageComeUp() {
        TreeSet<String> missing = new TreeSet<>(Fuzzing.words());
        for (int i = 0; i < Fuzzing.words().size(); i++) {
            missing.removeAll(List.of(Fuzzing.scenario(i).split("[^a-z_0-9]+")));
        }
        assertThat(missing).isEmpty();
    }

    @Test
    @Tag("slow")
    void when_aScenarioIsWellFormed_then_itsRunHasAResultAsItsFilesSay() throws Exception {
        assertThat(found(0, RUNS)).isEmpty();
        // An expectation without anything to measure says nothing of the second reading.
        for (String scope : Fuzzing.SCOPES) {
            int first = Fuzzing.words().indexOf(scope);
            for (int tries = 1; !measured.contains(scope); tries++) {
                assertThat(tries).as("scenarios about '%s'", scope).isLessThan(TRIES_MAX);
                assertThat(found(first + tries * Fuzzing.words().size(), 1)).isEmpty();
            }
        }
    }

    @Test
    @Tag("slow")
    @ExtendWith(Slice.class)
    void when_theSliceDrawsScenarios_then_theirRunsHaveResults() throws Exception {
        assertThat(found(Slice.number(), RUNS)).isEmpty();
    }

    /** Drawn as 10046: the summary had nothing to measure where the files have no operations. */
    @Test
    void when_aLoadRunsInAnotherVirtualCluster_then_thisOneHasNoOperationsOfIt() throws Exception {
        assertThat(complaints("""
                scenario: elsewhere
                horizon: 2s
                clusters: { e: { nodes: 1, storage: heap, virtual_clusters: { main: {}, other: {} } } }
                load: { kv: { workload: kv, clients: 1, rate: 10/s } }
                expect:
                  for other: { kv.throughput: < 1/s, kv.operations: 0 }
                """)).isEmpty();
        assertThat(measured).contains("throughput", "operations");
    }

    /** Drawn as 21078: the second reading compared counts of times that differ in length. */
    @Test
    void when_aBoundLooksBack_then_bothReadingsLookAtTheSameTime() throws Exception {
        assertThat(complaints("""
                scenario: looking back
                horizon: 6s
                clusters: { e: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 10/s, timeout: 200ms } }
                timeline: [{ every: 2s, between: [3s, 5500ms], id: p, pause: n1, for: 1s }]
                expect:
                  overall: { kv.operations: < 1.5x before, kv.errors: < 2x before }
                  before p: { kv.errors: 0 }
                  after p: { kv.errors: 0 }
                """)).isEmpty();
    }

    /** Drawn as 469 and 18 more: between two rare operations nobody misses an answer. */
    @Test
    void when_nothingIsDueForSeconds_then_nobodyAsksWhyThereIsNoAnswer() throws Exception {
        assertThat(complaints("""
                scenario: rare operations
                horizon: 4s
                clusters: { e: { nodes: 1, storage: heap, virtual_clusters: { main: {} } } }
                load: { kv: { workload: kv, clients: 1, rate: 0.5/s } }
                expect:
                  overall: { kv.unavailable: < 100ms }
                """)).isEmpty();
        assertThat(measured).contains("unavailable");
    }

    @Test
    void when_oneRangeOfSeveralHasAnOutage_then_bothReadingsAgree() throws Exception {
        assertThat(complaints("""
                scenario: one range
                horizon: 8s
                clusters:
                  e: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 3 } } }
                load: { kv: { workload: kv, clients: 20, rate: 30/s, timeout: 1s } }
                timeline:
                  - { at: 2s, id: still, pause: leaseholder(main.kv/2), for: 2500ms }
                  - { at: 3s, id: half, mark: half }
                  - { at: 6s, pause: leaseholder(main.kv/3) }
                expect:
                  before half: { kv.unavailable: "> 1s" }
                  during still: { kv.write.unavailable: < 1s }
                  overall: { kv.unavailable: < 20s }
                """)).isEmpty();
        assertThat(measured).contains("unavailable");
    }

    /** Drawn as 4889 and four more. */
    @Test
    void when_aStatementIsNeverAnswered_then_itsStepLastsToTheEnd() throws Exception {
        assertThat(complaints("""
                scenario: no answer
                horizon: 3s
                clusters: { e: { nodes: 3, storage: heap } }
                timeline:
                  - { at: 500ms, pause: all_nodes }
                  - { at: 1s, id: ask, sql: SELECT 1 }
                expect:
                  during ask: { duration: < 1s, lease_expired: 0 }
                """)).isEmpty();
    }

    /** Drawn as 2658, 2677, 3076, 3120 and 3265: rules that the second reading did not know. */
    @Test
    void when_scopesMeetMarksAndLateLoads_then_bothReadingsAgree() throws Exception {
        assertThat(complaints("""
                scenario: scopes
                horizon: 5s
                clusters: { e: { nodes: 1, storage: heap, virtualized: false } }
                load: { kv: { workload: kv, clients: 1, rate: 10/s, from: 1s } }
                timeline:
                  - { at: 2500ms, id: ask, sql: SELECT 1 }
                  - { after: ask, sql: SELECT 2 }
                  - { at: 4s, mark: late }
                expect:
                  for system: { kv.throughput: "> 1/s", kv.operations: "> 1.5x before" }
                  within 500ms of ask: { kv.errors: 0 }
                  after: { kv.errors: 0 }
                """)).isEmpty();
        assertThat(complaints("""
                scenario: no step
                horizon: 2s
                clusters: { e: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 10/s } }
                expect:
                  overall: { kv.p99: < 2x before }
                """)).isEmpty();
    }

    /** Drawn as 700860 and two more: the second reading knew of one warm-up for all loads. */
    @Test
    void when_anotherLoadRampsUp_then_aBoundStillHasItsTimeBefore() throws Exception {
        assertThat(complaints("""
                scenario: ramp beside
                horizon: 4s
                clusters: { e: { nodes: 1, storage: heap } }
                load:
                  kv: { workload: kv, clients: 1, rate: 10/s }
                  rising: { workload: bank, clients: 1, rate: 10/s, ramp: 3s }
                timeline: [{ at: 2500ms, sql: SELECT 1 }]
                expect:
                  after: { kv.operations: < 1.5x before }
                """)).isEmpty();
        assertThat(measured).contains("operations");
    }

    /** Drawn as 745: the second reading took all loads to be connected in the same second. */
    @Test
    void when_oneLoadNeverConnects_then_stateChangesStillHaveTheirTimeBefore() throws Exception {
        assertThat(complaints("""
                scenario: drawn
                horizon: 3s
                clusters: { east: {} }
                load:
                  order: { workload: kv }
                  bank-2: { workload: bank, clients: 1, timeout: 1500ms }
                timeline: [{ at: 2s, disk_stall: others }]
                network: { loss: 100% }
                expect:
                  overall: { cache_missed: <= 1.5x before }
                """)).isEmpty();
        assertThat(measured).contains("cache", "missed");
    }

    /** Between them they have the waits of closed loads, and the plain cases of LongerTimes. */
    @ParameterizedTest
    @ValueSource(ints = {15, 38, 40})
    @Tag("slow")
    void when_clientsMeetAnOutage_then_allBoundsAreJudgedAsTheFilesSay(int number)
            throws Exception {
        assertThat(found(OutageDraw::scenario, number, 1)).isEmpty();
    }

    @Test
    @Tag("nightly")
    void when_clientsMeetAThousandOutages_then_allBoundsAreJudgedAsTheFilesSay() throws Exception {
        int from = Integer.getInteger("fuzz.from", 0);
        int runs = Integer.getInteger("fuzz.runs", OUTAGES_NIGHTLY);
        assertThat(found(OutageDraw::scenario, from, runs)).isEmpty();
    }

    @Test
    @Tag("nightly")
    void when_thousandsAreWellFormed_then_allTheirRunsHaveResults() throws Exception {
        int from = Integer.getInteger("fuzz.from", 0);
        assertThat(found(from, Integer.getInteger("fuzz.runs", RUNS_NIGHTLY))).isEmpty();
    }

    private List<String> found(int from, int count) throws Exception {
        return found(Fuzzing::scenario, from, count);
    }

    private List<String> found(IntFunction<String> scenarios, int from, int count)
            throws Exception {
        List<String> found = new ArrayList<>();
        for (int i = from; i < from + count; i++) {
            String text = scenarios.apply(i);
            List<String> complaints = complaints(text);
            if (!complaints.isEmpty()) {
                String smallest = Smallest.of(text, less -> isAlike(complaints(less), complaints));
                found.add("scenario " + i + ": " + complaints + "\n" + smallest);
            }
        }
        return found;
    }

    private void judged(ThresholdResult expectation) {
        if (expectation.outcome() != Outcome.UNKNOWN) {
            String text = expectation.threshold().text();
            measured.addAll(List.of(text.split("[^a-z]+")));
            if (expectation.threshold().scope().window() instanceof Scope.Whole) {
                measured.add("overall");
            }
        }
    }

    /** Whether the first complaint is of the same sort, whatever its figures. */
    private static boolean isAlike(List<String> some, List<String> others) {
        return !some.isEmpty() && sort(some).equals(sort(others));
    }

    private static String sort(List<String> complaints) {
        return complaints.get(0).replaceAll("(?s)[0-9.]+|\n.*", "");
    }

    private List<String> complaints(String text) throws IOException {
        Path own = folder.resolve("run");
        List<String> complaints = Verdicts.complaints(text, own, this::judged);
        try (Stream<Path> files = Files.walk(own)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
        return complaints;
    }
}
