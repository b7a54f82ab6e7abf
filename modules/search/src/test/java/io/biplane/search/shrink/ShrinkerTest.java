package io.biplane.search.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.runner.api.ScenarioEngine.RunCrashed;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.runner.shrink.Cuts;
import io.biplane.runner.shrink.Size;
import io.biplane.runner.shrink.Size.Operation;
import io.biplane.runner.sweep.FailureClass;
import io.biplane.scenario.expect.Check;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.syntax.TreeWriter;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.search.threads.VariantThreads;
import io.biplane.testbed.detail.Details;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.Outcome;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.function.ToLongBiFunction;
import java.util.stream.Stream;

/** With an engine that fails when certain things are in a scenario, those alone are left. */
class ShrinkerTest {
    private static final String FILE = """
            scenario: ten faults and two loads
            description: two faults and one write are to blame
            clusters:
              east: { nodes: 5, cores: 8, virtual_clusters: { main: { ranges: 3 }, other: {} } }
            network: { loss: 1% }
            load:
              kv: { workload: kv, clients: 4, rate: 20/s }
              other: { workload: bank, virtual_cluster: other }
            timeline:
              - { every: 1s..3s, between: [1s, 20s], id: dies, kill: any_node, for: 1s }
              - { at: 5s, id: still, pause: any_node, for: 16s }
              - { at: 6s, id: apart, isolate: n2, for: 2s }
              - { at: 9s, id: moved, transfer_lease: { range: main.kv, to: n3 } }
            horizon: 40s
            expect:
              always: [no_lost_writes(kv)]
              overall: { kv.errors: 0 }
            """;

    /** Fails as the first bug, or as another one where that is not to be had. */
    private static ScenarioEngine engine(Predicate<Scenario> first, Predicate<Scenario> other) {
        return (request, observer) -> {
            Scenario scenario = request.header().first();
            observer.progress(scenario, 10_000_000_000L);
            if (first.test(scenario)) {
                throw crash(scenario, "n" + scenario.timeline().size() + " serves r1 twice");
            }
            if (other.test(scenario)) {
                throw crash(scenario, "a write is lost");
            }
            return RunResult.of(request.header(), List.of());
        };
    }

    private static RunCrashed crash(Scenario scenario, String text) {
        return new RunCrashed(scenario.variant(), 1, 1, new InvariantViolation(text));
    }

    private static boolean has(Scenario scenario, String step) {
        return scenario.timeline().stream().anyMatch(one -> one.id().equals(step));
    }

    private static boolean needsTwoStepsAndAWrite(Scenario scenario) {
        return has(scenario, "still")
                && has(scenario, "moved")
                && scenario.load("kv")
                        .filter(load -> Size.operations(load, scenario.horizonNanos())
                                .contains(new Operation(3, 17)))
                        .isPresent();
    }

    private record Shrunk(Scenario scenario, String text, Trials trials) {}

    private static Shrunk shrink(ScenarioEngine engine, int jobs) throws Exception {
        return shrink(engine, jobs, FILE);
    }

    private static Shrunk shrink(ScenarioEngine engine, int jobs, String text) throws Exception {
        ScenarioFile file = ScenarioFile.parse("ten.yaml", text, Overrides.NONE);
        Judge judge = new Judge(engine, "ten.yaml", "test");
        Baseline baseline = Baseline.of(Failing.ofFile(file), Optional.empty(), judge, () -> false);
        try (VariantThreads threads = VariantThreads.of(jobs)) {
            Trials trials = new Trials(judge, baseline, threads.executor(), () -> false);
            Tree smallest = new Shrinker(judge, trials, baseline, file1 -> {}).shrink();
            String left = TreeWriter.write(smallest);
            return new Shrunk(judge.read(left).orElseThrow(), left, trials);
        }
    }

    @Test
    void what_a_failure_needs_is_left_and_nothing_else() throws Exception {
        Shrunk shrunk = shrink(engine(ShrinkerTest::needsTwoStepsAndAWrite, scenario -> false), 1);

        Scenario scenario = shrunk.scenario();
        assertThat(scenario.timeline())
                .extracting(step -> step.id())
                .containsExactly("still", "moved");
        assertThat(Size.of(scenario, scenario.horizonNanos()).operations()).isEqualTo(1);
        assertThat(scenario.loads()).hasSize(1);
        assertThat(scenario.horizonNanos()).isLessThan(12_000_000_000L);
        assertThat(shrunk.text())
                .contains("pause: n1")
                .doesNotContain("description", "expect", "cores", "loss", "other");
    }

    @Test
    void steps_come_as_soon_as_the_failure_lets_them() throws Exception {
        ToLongBiFunction<Scenario, String> at =
                (scenario, id) -> ((StepTrigger.At) scenario.steps(id).get(0).trigger()).atNanos();
        Predicate<Scenario> twoSecondsApart = scenario -> has(scenario, "still")
                && has(scenario, "moved")
                && at.applyAsLong(scenario, "moved") - at.applyAsLong(scenario, "still")
                        >= 2_000_000_000L;

        Shrunk shrunk = shrink(engine(twoSecondsApart, scenario -> false), 1);

        assertThat(at.applyAsLong(shrunk.scenario(), "still")).isEqualTo(1_000_000_000L);
        assertThat(at.applyAsLong(shrunk.scenario(), "moved")).isEqualTo(3_000_000_000L);
    }

    /** One fails at the same rate as an open load; the other has to wait for its answers. */
    @Test
    void when_loadsAreClosed_then_thoseThatFailAsOpenOnesLoseTheirOperations() throws Exception {
        String closed = FILE.replace("workload:", "model: closed, workload:");
        Predicate<Scenario> needs = scenario -> isClosed(scenario, "other")
                && (isClosed(scenario, "kv") || needsTwoStepsAndAWrite(scenario));
        Predicate<Scenario> both =
                needs.and(scenario -> has(scenario, "still") && has(scenario, "moved"));

        Shrunk shrunk = shrink(engine(both, scenario -> false), 1, closed);

        assertThat(Size.of(shrunk.scenario()))
                .asString()
                .startsWith("1 operation and 1 closed load, 2 steps");
    }

    private static boolean isClosed(Scenario scenario, String load) {
        return scenario.load(load).filter(Size::isClosed).isPresent();
    }

    /** The first and a middle link go; before, each step held on to all that it waited for. */
    @Test
    void when_stepsWaitForEachOther_then_anyOfThemCanGo() throws Exception {
        String chain = """
                scenario: a chain
                clusters: { east: { nodes: 3 } }
                timeline:
                  - { at: 700ms, id: first, restart: n1 }
                  - { after: first, id: second, restart: n2 }
                  - { after: second, id: third, restart: n3 }
                  - { after: third, wait: 1s, id: fourth, restart: n1 }
                horizon: 40s
                """;
        Predicate<Scenario> needs = scenario -> has(scenario, "second") && has(scenario, "fourth");

        Shrunk shrunk = shrink(engine(needs, scenario -> false), 1, chain);

        assertThat(shrunk.scenario().timeline())
                .extracting(step -> step.id())
                .containsExactly("second", "fourth");
        assertThat(shrunk.text()).contains("at: 700ms", "after: second");
    }

    @Test
    void when_aChainBeginsWithAState_then_itsFirstLinkCanGo() throws Exception {
        String chain = """
                scenario: a chain
                clusters: { east: { nodes: 3 } }
                timeline:
                  - { when: drained(n1), id: first, restart: n1 }
                  - { after: first, id: second, restart: n2 }
                horizon: 40s
                """;

        Shrunk shrunk =
                shrink(engine(scenario -> has(scenario, "second"), scenario -> false), 1, chain);

        assertThat(shrunk.scenario().timeline())
                .extracting(step -> step.id())
                .containsExactly("second");
    }

    @Test
    @Tag("slow")
    void when_aFaultOnlyBringsAStateAbout_then_itGoesAndWhatWaitedHasATime() throws Exception {
        String triggered = """
                scenario: a trigger
                clusters: { east: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
                timeline:
                  - { at: 100ms, id: trigger, kill: n3 }
                  - { when: down(n3), wait: 150ms, id: wrong, sql: { virtual_cluster: main, statement: SELECT 1, rows: ["2"] } }
                horizon: 20s
                """;

        Shrunk shrunk = shrink(ScenarioEngine.installed().orElseThrow(), 1, triggered);

        assertThat(shrunk.scenario().timeline())
                .extracting(step -> step.id())
                .containsExactly("wrong");
    }

    /** By that {@code blame} knows when the wait of a later step begins. */
    @Test
    void a_judge_tells_when_each_step_was_complete() {
        Judge judge = new Judge(ScenarioEngine.installed().orElseThrow(), "a.yaml", "test");

        Judge.Judged run = judge.run("""
                scenario: a
                clusters: { east: { nodes: 1, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
                timeline: [{ at: 100ms, pause: n1, for: 200ms }]
                horizon: 1s
                """, () -> false).orElseThrow();

        assertThat(run.fired())
                .extracting(step -> step.untilNanos())
                .containsExactly(OptionalLong.of(300_000_000L));
    }

    /** Each of the two would make a file that is refused, and the run as long as it was. */
    @Test
    void a_cut_takes_quiet_windows_and_waiting_steps_that_lie_behind_it() throws Exception {
        Tree file = ScenarioFile.parse("late.yaml", """
                scenario: much comes later
                clusters: { east: { nodes: 3 } }
                budget: { quiet: [[1s, 2s], [30s, 38s]] }
                timeline:
                  - { at: 10s, id: outage, kill: n1, for: 10s }
                  - { after: outage, id: second, pause: n2, for: 1s }
                  - { after: second, id: third, pause: n3, for: 1s }
                  - { at: 3s, id: early, pause: n3, for: 1s }
                  - { after: early, wait: 10s, id: in-time, pause: n3, for: 1s }
                  - { every: 2s, between: [22s, 27s], id: flaps, pause: n2, for: 1s }
                  - { after: flaps, id: last, pause: n3, for: 1s }
                  - { at: 39s, heal: {} }
                horizon: 40s
                """, Overrides.NONE).shortened(1);

        String cut = TreeWriter.write(Cuts.until(file, 15_000_000_000L));

        Scenario scenario =
                new Judge(BREAKS_BOUNDS, "late.yaml", "test").read(cut).orElseThrow();
        assertThat(scenario.timeline())
                .extracting(step -> step.id())
                .containsExactlyInAnyOrder("outage", "early", "in-time");
        assertThat(cut).contains("1s, 2s").doesNotContain("38s");
    }

    @Test
    void a_cut_keeps_a_step_whose_wait_is_ended_before_it() throws Exception {
        Tree file = ScenarioFile.parse("early.yaml", """
                scenario: a pause is cut short
                clusters: { east: { nodes: 3 } }
                timeline:
                  - { at: 1s, id: still, pause: n1, for: 30s }
                  - { at: 3s, id: on, resume: n1 }
                  - { after: still, id: dies, kill: n2 }
                  - { at: 1s, id: long, kill: n3, for: 30s }
                  - { after: long, id: late, pause: n1, for: 1s }
                """, Overrides.NONE).shortened(1);

        assertThat(Cuts.ids(Cuts.until(file, 10_000_000_000L)))
                .contains("dies")
                .doesNotContain("late");
    }

    @Test
    void even_latencies_have_no_spread_however_it_was_written() throws Exception {
        Tree file = ScenarioFile.parse("uneven.yaml", """
                scenario: uneven
                clusters: { east: { nodes: 3 }, west: { nodes: 3 } }
                network: { between_clusters: 20ms +- 2ms }
                disk: { sync: 5ms  ..  20ms }
                """, Overrides.NONE).shortened(1);

        Tree even = Cuts.withEvenLatencies(file);

        assertThat(TreeWriter.write(even))
                .contains("between_clusters: 20ms", "sync: 12.5ms")
                .doesNotContain("+-", "..");
    }

    /** The budget is over after the first smaller run: the names take no run of their own. */
    @Test
    void when_thereIsNoTimeLeft_then_theNodesThatWereHitAreNamed() throws Exception {
        String drawn = """
                scenario: left to chance
                clusters: { east: { nodes: 5, spare_nodes: 1 } }
                load: { kv: { workload: kv } }
                timeline:
                  - { at: 1s, id: still, pause: any_node, for: 1s }
                  - { at: 3s, id: apart, partition: { between: [[any_minority], [others]] } }
                  - { at: 4s, id: deaf, one_way: { from: [n1, any_node], to: n2 } }
                  - { at: 5s, id: idle, kill: any_node }
                  - { at: 6s, id: far, slow_network: { from: [clients(kv), any_node], to: n1, extra: 1ms } }
                  - { at: 7s, id: moved, move_node: { node: any_node, to: n6 } }
                horizon: 40s
                """;
        int[] runs = {0};
        ScenarioEngine hitting = (request, observer) -> {
            observer.stepFired(fired("still", "n4"));
            observer.stepFired(fired("apart", "n2,n5", "n1,n3,n4"));
            observer.stepFired(fired("deaf", "n1,n3", "n2"));
            observer.stepFired(fired("far", "clients-kv,n5", "n1"));
            observer.stepFired(fired("moved", "n3", "n6"));
            observer.stepFired(fired("idle"));
            runs[0]++;
            return engine(scenario -> true, scenario -> false).run(request, observer);
        };
        Judge judge = new Judge(hitting, "drawn.yaml", "test");
        Failing failing = Failing.ofFile(ScenarioFile.parse("drawn.yaml", drawn, Overrides.NONE));
        Baseline baseline = Baseline.of(failing, Optional.empty(), judge, () -> false);
        Smallest smallest = Smallest.of(judge, baseline, () -> runs[0] >= 2);

        assertThat(smallest.scenario().timeline())
                .extracting(step -> step.verb().sides().toString())
                .containsExactly(
                        "[[n4]]",
                        "[[n2, n5], [others]]",
                        "[[n1, n3], [n2]]",
                        "[[clients(kv), n5], [n1]]",
                        "[[n3]]");
    }

    private static FaultWindow fired(String step, String... sides) {
        FaultWindow.Action action =
                new FaultWindow.Action(step, true, true, FaultWindow.Subject.NODE);
        List<List<String>> machines =
                Stream.of(sides).map(side -> List.of(side.split(","))).toList();
        return new FaultWindow(
                step, action, step, machines, true, 0, OptionalLong.empty(), OptionalLong.empty());
    }

    /** The step names a node that goes, and the one operation belongs to a client that goes. */
    @Test
    void of_nodes_ranges_and_clients_as_few_are_left_as_it_takes() throws Exception {
        String large = """
                scenario: many of everything
                clusters: { east: { nodes: 9, virtual_clusters: { main: { ranges: 20 } } } }
                load: { kv: { workload: kv, clients: 8, rate: 10/s, only: 7/2 } }
                timeline: [{ at: 1s, id: still, pause: n8 }]
                horizon: 2s
                """;
        Predicate<Scenario> needs = scenario -> has(scenario, "still")
                && scenario.clusters().get(0).founders().size() >= 5
                && scenario.clusters().get(0).virtualClusters().stream()
                        .anyMatch(virtual -> virtual.ranges() >= 6)
                && scenario.load("kv")
                        .filter(load ->
                                load.clients() >= 3 && !operations(scenario).isEmpty())
                        .isPresent();
        Shrunk shrunk = shrink(engine(needs, scenario -> false), 1, large);

        assertThat(shrunk.text()).contains("nodes: 5", "pause: n5", "ranges: 6", "clients: 3");
        assertThat(operations(shrunk.scenario()))
                .as("the fifteenth of the load, as before")
                .containsExactly(new Operation(3, 5));
    }

    /** Every bound is broken as long as there are operations, however few. */
    private static final ScenarioEngine BREAKS_BOUNDS = (request, observer) -> {
        Scenario scenario = request.header().first();
        List<ThresholdResult> broken = scenario.expectations().thresholds().stream()
                .filter(threshold -> !operations(scenario).isEmpty())
                .map(threshold -> new ThresholdResult(
                        threshold,
                        "",
                        Outcome.BROKEN,
                        "much",
                        OptionalDouble.empty(),
                        0,
                        scenario.horizonNanos(),
                        OptionalLong.empty(),
                        OptionalDouble.empty()))
                .toList();
        return RunResult.of(
                request.header(),
                List.of(new VariantResult(
                        scenario.variant(),
                        RunVerdict.FAILED,
                        new VariantResult.Trace(scenario.horizonNanos(), "", 1),
                        VariantResult.Traffic.NONE,
                        new VariantResult.Findings(
                                List.of(), broken, List.of(), List.of(), List.of()),
                        VariantResult.Course.NONE,
                        Details.NONE)));
    };

    /**
     * Of a share an even sample is left: one bad operation alone would be a share of nothing. The
     * longest outage needs no more than one.
     */
    @Test
    void of_the_points_of_buggify_those_that_matter_are_left() throws Exception {
        ScenarioEngine engine = engine(
                scenario -> scenario.environment()
                        .processes()
                        .buggify()
                        .containsAll(
                                List.of(BuggifyPoint.LEASE_MOVES, BuggifyPoint.GOSSIP_SKIPPED)),
                scenario -> false);

        assertThat(shrink(engine, 1, FILE + "buggify: all").text())
                .contains("buggify: \"lease.moves, gossip.skipped\"\n");
    }

    @Test
    void a_share_is_not_made_of_the_bad_operations_alone() throws Exception {
        String share = FILE.replace("kv.errors: 0", "kv.availability: \">= 60%\"");
        assertThat(operations(shrink(BREAKS_BOUNDS, 1, share).scenario())).hasSizeGreaterThan(1);
        String longest = FILE.replace("kv.errors: 0", "kv.unavailable: < 2s");
        assertThat(operations(shrink(BREAKS_BOUNDS, 1, longest).scenario())).hasSize(1);
    }

    private static List<Operation> operations(Scenario scenario) {
        return Size.operations(scenario.load("kv").orElseThrow(), scenario.horizonNanos());
    }

    /** Tried at the same time, of several that fail the first has to count. */
    @Test
    @Tag("slow")
    void the_number_of_threads_changes_nothing() throws Exception {
        ScenarioEngine engine =
                engine(ShrinkerTest::needsTwoStepsAndAWrite, scenario -> has(scenario, "apart"));
        Shrunk alone = shrink(engine, 1);
        for (int jobs : List.of(2, 5)) {
            Shrunk together = shrink(engine, jobs);
            assertThat(together.text()).isEqualTo(alone.text());
            assertThat(together.trials().count()).isEqualTo(alone.trials().count());
            assertThat(together.trials().others()).isEqualTo(alone.trials().others());
        }
    }

    @Test
    void another_bug_on_the_way_is_kept_aside_and_not_followed() throws Exception {
        Shrunk shrunk = shrink(
                engine(ShrinkerTest::needsTwoStepsAndAWrite, scenario -> has(scenario, "apart")),
                1);

        assertThat(shrunk.scenario().timeline()).hasSize(2);
        assertThat(shrunk.trials().others().keySet())
                .extracting(FailureClass::toString)
                .containsExactly("a write is lost");
        assertThat(shrunk.trials().others().values()).allMatch(text -> text.contains("apart"));
    }

    @Test
    void a_sample_of_operations_has_some_of_each_client() throws Exception {
        Scenario scenario = ScenarioFile.parse("ten.yaml", FILE, Overrides.NONE)
                .scenarios(1)
                .get(0);
        LoadSpec load = scenario.load("kv").orElseThrow();
        List<Operation> all = Size.operations(load, scenario.horizonNanos());

        for (int every : List.of(4, 16, 64)) {
            assertThat(Size.sample(load, all, every))
                    .extracting(Operation::client)
                    .contains(1, 2, 3, 4);
        }
    }

    /** Its invariant is watched only where it is expected. */
    @Test
    void effective_settings_stays_expected_for_a_failure_that_needs_it() throws Exception {
        String file = FILE.replace("no_lost_writes(kv)", "no_lost_writes(kv), effective_settings");
        Predicate<Scenario> isWatched = scenario -> scenario.expectations().always().stream()
                .anyMatch(check -> check.kind() == Check.Kind.EFFECTIVE_SETTINGS);

        assertThat(shrink(engine(isWatched, any -> false), 1, file).text())
                .contains("effective_settings")
                .doesNotContain("no_lost_writes");
        assertThat(shrink(engine(any -> true, any -> false), 1, file).text())
                .doesNotContain("effective_settings");
    }

    @Test
    void a_check_that_every_run_has_keeps_no_other_expected() throws Exception {
        Judge judge = new Judge(engine(any -> true, any -> false), "ten.yaml", "test");
        Tree file = ScenarioFile.parse("ten.yaml", FILE, Overrides.NONE).shortened(1);
        FailureClass failure = new FailureClass(FailureClass.Kind.CHECK, "single_leaseholder", "");

        assertThat(Expected.only(file, failure, judge).at(Expected.EXPECT)).isEmpty();
    }

    @Test
    void a_step_goes_that_only_the_run_with_more_nodes_needed() throws Exception {
        Predicate<Scenario> fails = scenario -> {
            int nodes = scenario.clusters().get(0).founders().size();
            return has(scenario, "moved") && nodes >= 4 && (nodes == 4 || has(scenario, "apart"));
        };

        assertThat(shrink(engine(fails, any -> false), 1).scenario().timeline())
                .extracting(TimelineStep::id)
                .containsExactly("moved");
    }

    @Test
    void a_step_goes_that_only_the_run_without_load_needed() throws Exception {
        Predicate<Scenario> fails = scenario -> has(scenario, "still")
                && (has(scenario, "apart") || scenario.load("kv").isPresent());
        // A step that names the load's range would keep the load.
        String file = FILE.replaceAll(".*id: moved.*\n", "");

        assertThat(shrink(engine(fails, any -> false), 1, file).scenario().timeline())
                .extracting(TimelineStep::id)
                .containsExactly("still");
    }

    @Test
    void the_last_step_goes_too_if_only_the_run_with_little_load_needed_it() throws Exception {
        Predicate<Scenario> fails = scenario -> has(scenario, "apart")
                || scenario.load("kv")
                        .filter(load -> Size.operations(load, scenario.horizonNanos())
                                .contains(new Operation(3, 17)))
                        .isPresent();

        assertThat(shrink(engine(fails, any -> false), 1).scenario().timeline()).isEmpty();
    }
}
