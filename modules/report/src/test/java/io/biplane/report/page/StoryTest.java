package io.biplane.report.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.report.outline.Story;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.VariantResult;
import io.biplane.scenario.model.Variant;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.testbed.detail.Details;
import io.biplane.testbed.detail.Explanations;
import io.biplane.testbed.detail.MessageLog;
import io.biplane.testbed.detail.Outage;
import io.biplane.testbed.detail.RawSample;
import io.biplane.testbed.measure.Silences;
import io.biplane.testbed.result.ChangesSeen;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.FaultWindow.Action;
import io.biplane.testbed.result.FaultWindow.Subject;
import io.biplane.testbed.result.Lane;
import io.biplane.testbed.result.LatencySummary;
import io.biplane.testbed.result.OperationTotal;
import io.biplane.testbed.result.Outcome;
import io.biplane.testbed.result.Phase;
import io.biplane.testbed.result.Series;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The sentences of a run: what stands out is told, once, in order of time; what does not is not.
 */
final class StoryTest {
    private static final long MS = 1_000_000L;
    private static final long SECOND = 1_000 * MS;
    private static final SourcePosition MARK = new SourcePosition("s.yaml", 1, 1, "");

    private final List<RawSample> operations = new ArrayList<>();
    private final List<Lane> lanes = new ArrayList<>();
    private final List<CheckResult> checks = new ArrayList<>();

    private static FaultWindow step(String id, String label, long fromMs, long untilMs) {
        return new FaultWindow(
                id,
                new Action("kill", true, false, Subject.NODE),
                label,
                List.of(),
                true,
                fromMs * MS,
                OptionalLong.of(untilMs * MS),
                OptionalLong.empty());
    }

    private void operation(long dueMs, long takesMs, RawSample.Ending ending) {
        operations.add(new RawSample("kv", "read", dueMs * MS, takesMs * MS, ending));
    }

    private List<String> story(List<FaultWindow> steps, List<Series> series) {
        LatencySummary usual = new LatencySummary(100, 0, 0, 2 * MS, 0, 2 * MS, 3 * MS, 0, 4 * MS);
        OperationTotal before =
                new OperationTotal("main", "kv", "read", 100, 0, 0, 0, usual, usual);
        List<Outage> outages = Silences.outages(operations, 20 * SECOND).stream()
                .map(one ->
                        new Outage("kv", one.fromNanos(), one.untilNanos(), List.of(), List.of()))
                .toList();
        VariantResult variant = new VariantResult(
                Variant.ONLY,
                RunVerdict.PASSED,
                new VariantResult.Trace(20 * SECOND, "0", 0),
                new VariantResult.Traffic(
                        List.of(),
                        List.of(before),
                        List.of(),
                        List.of(new Phase("before", 0, 5 * SECOND, List.of(before))),
                        List.of(),
                        List.of(),
                        List.of()),
                new VariantResult.Findings(checks, List.of(), List.of(), List.of(), List.of()),
                new VariantResult.Course(
                        steps, lanes, series, List.of(), ChangesSeen.NONE, Map.of()),
                new Details(
                        operations,
                        List.of(),
                        MessageLog.NONE,
                        new Explanations(List.of(), outages, List.of())));
        return Story.of(variant).stream()
                .map(line -> line.voice().word() + ": " + line.text())
                .toList();
    }

    @Test
    void a_node_that_is_started_again_is_not_told_as_down_until_it_serves() {
        Action kill = new Action("kill", true, false, Subject.NODE);
        OptionalLong healed = OptionalLong.of(1_100 * MS);
        List<FaultWindow> steps = Stream.of(OptionalLong.of(5 * SECOND), OptionalLong.empty())
                .map(end ->
                        new FaultWindow("a", kill, "kill n2", List.of(), true, SECOND, end, healed))
                .toList();

        assertThat(story(steps, List.of()))
                .containsExactly(
                        "timeline: kill n2, healed after 100 ms; its nodes served"
                                + " again 4.00 s after the fault began",
                        "timeline: kill n2, healed after 100 ms; a node was still down at the run's end");
    }

    @Test
    void a_wait_for_a_descriptor_lease_is_told_with_its_end() {
        lanes.add(new Lane(
                Lane.Kind.DESCRIPTOR_LEASE,
                "n3 for main",
                List.of(
                        new Lane.Segment("AWAITED", "is released", SECOND, 3 * SECOND),
                        new Lane.Segment("AWAITED", "", 5 * SECOND, 6 * SECOND),
                        new Lane.Segment("AWAITED", "", 9 * SECOND, 20 * SECOND))));
        String wait = "cluster: schema changes wait for the descriptor lease of n3 for main, ";

        assertThat(story(List.of(), List.of()))
                .containsExactly(
                        wait + "until 3.000 s: it is released",
                        wait + "until 6.000 s: their own node is down",
                        wait + "to the end of the run");
    }

    @Test
    void an_outage_is_told_by_timeline_cluster_and_clients() {
        for (int i = 0; i < 50; i++) {
            operation(i * 100L, 2, RawSample.Ending.OK);
        }
        operation(5_000, 3_000, RawSample.Ending.OK);
        operation(5_100, 2_000, RawSample.Ending.INFO);
        operation(8_100, 2, RawSample.Ending.OK);
        lanes.add(new Lane(
                Lane.Kind.LEASE,
                "main.kv/1",
                List.of(
                        new Lane.Segment("n2", "", 0, 5 * SECOND),
                        new Lane.Segment("n3", "", 8 * SECOND, 20 * SECOND))));
        Series moves = new Series(
                "",
                "lease_moves",
                "Lease moves",
                "",
                10 * MS,
                List.of(new Series.Point(8 * SECOND, 3)));

        assertThat(story(List.of(step("crash", "kill n2", 5_000, 9_000)), List.of(moves)))
                .containsExactly(
                        "timeline: kill n2, lasted 4.00 s",
                        "cluster: meanwhile: 3 lease moves",
                        "cluster: main.kv/1 had no leaseholder for 3.00 s, until n3 took over at 8.000 s",
                        "clients: kv: up to 3.00 s for a read (p99 before: 3.0 ms)",
                        "clients: kv had no answer for 3.0 s from 5.0 s",
                        "clients: kv: 1 error (1 with an unknown outcome), the last at 7.100 s");
    }

    @Test
    void the_range_of_the_clients_is_named_before_a_system_range_with_a_longer_gap() {
        for (String range : List.of("main.kv/1", "system.meta")) {
            long backNanos = (range.equals("main.kv/1") ? 8 : 9) * SECOND;
            lanes.add(new Lane(
                    Lane.Kind.LEASE,
                    range,
                    List.of(
                            new Lane.Segment("n2", "", 0, 5 * SECOND),
                            new Lane.Segment("n3", "", backNanos, 20 * SECOND))));
        }

        assertThat(story(List.of(), List.of()))
                .containsExactly(
                        "cluster: main.kv/1 had no leaseholder for 3.00 s, until n3 took over at"
                                + " 8.000 s; the range system.meta had none for 4.00 s");
    }

    /** A drain moves its leases in its last milliseconds, and the restart begins at once. */
    @Test
    void steps_that_follow_each_other_share_no_counts() {
        Series moves = new Series(
                "",
                "lease_moves",
                "Lease moves",
                "",
                10 * MS,
                List.of(new Series.Point(7_010 * MS, 7), new Series.Point(7_500 * MS, 3)));
        List<FaultWindow> steps =
                List.of(step("a", "drain n2", 5_000, 7_009), step("b", "restart n2", 7_009, 9_000));

        assertThat(story(steps, List.of(moves)))
                .containsExactly(
                        "timeline: drain n2, lasted 2.01 s",
                        "cluster: meanwhile: 7 lease moves",
                        "timeline: restart n2, lasted 1.99 s",
                        "cluster: meanwhile: 3 lease moves");
        Action transfer = new Action("transfer_lease", false, false, Subject.RANGE);
        OptionalLong none = OptionalLong.empty();
        FaultWindow moment = new FaultWindow(
                "a", transfer, "transfer", List.of(), false, 7_001 * MS, none, none);
        assertThat(story(List.of(moment, steps.get(1)), List.of(moves)))
                .filteredOn(line -> line.contains("meanwhile"))
                .containsExactly("cluster: meanwhile: 10 lease moves");
        assertThat(moves.peak(500 * MS)).contains(new Series.Point(7_010 * MS, 10));
        assertThat(moves.peak(400 * MS)).contains(new Series.Point(7_010 * MS, 7));
    }

    @Test
    void a_query_amid_a_fault_is_not_blamed_for_it() {
        for (int i = 0; i < 190; i++) {
            operation(i * 100L, i == 61 ? 40 : 2, RawSample.Ending.OK);
        }
        FaultWindow query = new FaultWindow(
                "look",
                new Action("sql", false, false, Subject.VIRTUAL_CLUSTER),
                "sql in main: SELECT 1",
                List.of(),
                false,
                6_100 * MS,
                OptionalLong.of(6_101 * MS),
                OptionalLong.empty());

        assertThat(story(List.of(step("crash", "kill n2", 6_000, 9_000), query), List.of()))
                .containsExactly(
                        "timeline: kill n2, lasted 3.00 s",
                        "clients: kv: up to 40 ms for a read (p99 before: 3.0 ms)",
                        "timeline: sql in main: SELECT 1");
    }

    /** A long step that hurts nobody is not to blame for what a short one does meanwhile. */
    @Test
    void what_is_felt_while_two_steps_last_is_told_of_the_later() {
        for (int i = 0; i < 190; i++) {
            operation(i * 100L, i == 80 ? 40 : 2, RawSample.Ending.OK);
        }
        List<FaultWindow> steps = List.of(
                step("apart", "partition n1 | n9", 5_000, 15_000),
                step("crash", "kill n2", 8_000, 9_000));

        assertThat(story(steps, List.of()))
                .containsExactly(
                        "timeline: partition n1 | n9, lasted 10.00 s",
                        "timeline: kill n2, lasted 1.00 s",
                        "clients: kv: up to 40 ms for a read (p99 before: 3.0 ms)");
    }

    @Test
    void what_is_answered_before_a_step_is_not_told_of_it() {
        for (int i = 0; i < 190; i++) {
            operation(i * 100L, i == 80 ? 40 : 2, RawSample.Ending.OK);
        }
        List<FaultWindow> steps = List.of(
                step("crash", "kill n2", 7_900, 8_050),
                step("apart", "partition n1 | n9", 8_100, 9_000));

        assertThat(story(steps, List.of()).get(1)).startsWith("clients: kv: up to 40 ms");
    }

    @Test
    void a_step_that_nobody_felt_is_one_sentence() {
        for (int i = 0; i < 190; i++) {
            operation(i * 100L, 2, RawSample.Ending.OK);
        }
        Series few = new Series(
                "",
                "redirects",
                "Redirects",
                "",
                10 * MS,
                List.of(new Series.Point(5_010 * MS, 2)));

        assertThat(story(List.of(step("s", "set x in main", 5_000, 5_001)), List.of(few)))
                .containsExactly("timeline: set x in main, lasted 1.0 ms");
    }

    @Test
    void what_a_step_demanded_is_told_with_what_came_of_it() {
        checks.add(new CheckResult(
                "step early",
                CheckResult.Kind.STEP,
                Outcome.HELD,
                "refused: 55000 too early",
                OptionalLong.of(5_002 * MS),
                Optional.empty(),
                "",
                MARK));

        assertThat(story(List.of(step("early", "finalize main 24.1", 5_000, 5_001)), List.of()))
                .containsExactly(
                        "timeline: finalize main 24.1, lasted 1.0 ms",
                        "cluster: as expected: refused: 55000 too early");
    }

    /** Nobody can tell whose the counts are, so they are told once. */
    @Test
    void steps_at_one_instant_share_their_counts() {
        Series waits = new Series(
                "",
                "cpu_waits",
                "CPU waits",
                "",
                10 * MS,
                List.of(new Series.Point(5_010 * MS, 3)));
        Series retries = new Series(
                "", "retries", "Retries", "", 10 * MS, List.of(new Series.Point(5_010 * MS, 1)));
        List<FaultWindow> steps = List.of(
                step("a", "transfer_lease main.kv/1 to n2", 5_000, 5_000),
                step("b", "transfer_lease main.kv/2 to n3", 5_000, 5_000));

        assertThat(story(steps, List.of(waits, retries)))
                .containsOnlyOnce("cluster: meanwhile: 3 CPU waits, 1 retry");
    }
}
