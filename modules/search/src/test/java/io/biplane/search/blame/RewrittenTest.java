package io.biplane.search.blame;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.RunRequest.Reseeding;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.testbed.result.FaultWindow;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;

/** Futures are timelines that the file could have drawn, with the run's own past. */
class RewrittenTest {
    private static final long SECOND = 1_000_000_000L;

    /** Thirty futures of the step {@code still}. */
    private static List<TimelineStep> futures(String steps, long fromNanos, FaultWindow... fired)
            throws Exception {
        ScenarioFile file = ScenarioFile.parse(
                "a.yaml",
                "{ scenario: a, horizon: 20s, clusters: { e: { nodes: 3 } }, timeline: [" + steps
                        + "] }",
                Overrides.NONE.withSeed(1));
        Rewritten written =
                new Rewritten(file.scenarios(1).get(0), Optional.of(file), "", List.of(fired));
        return LongStream.rangeClosed(2, 31)
                .mapToObj(seed -> written.from(new Reseeding(fromNanos, seed)))
                .map(Scenario::timeline)
                .flatMap(List::stream)
                .filter(step -> step.group().equals("still"))
                .toList();
    }

    private static FaultWindow fired(String step, long atNanos) {
        return fired(step, atNanos, OptionalLong.empty());
    }

    private static FaultWindow fired(String step, long atNanos, OptionalLong untilNanos) {
        return new FaultWindow(
                step,
                new FaultWindow.Action("pause", true, true, FaultWindow.Subject.PROCESSOR),
                step,
                List.of(),
                true,
                atNanos,
                untilNanos,
                OptionalLong.empty());
    }

    @Test
    void a_step_with_a_drawn_time_happens_once_in_each_future() throws Exception {
        for (long from = 0; from <= 9 * SECOND; from += SECOND) {
            long moment = from;
            List<Long> instants =
                    futures("{ at: 1s..9s, id: still, pause: n1, for: 1s }", moment).stream()
                            .map(step -> ((StepTrigger.At) step.trigger()).atNanos())
                            .toList();
            assertThat(instants).hasSize(30);
            assertThat(instants.stream().filter(at -> at < moment).distinct()).hasSizeLessThan(2);
        }
    }

    @Test
    void a_repeated_step_keeps_its_intervals_across_the_moment() throws Exception {
        String step = "{ every: 2s..3s, between: [0s, 15s], id: still, pause: n1, for: 1s }";
        for (long from = 0; from <= 15 * SECOND; from += 700_000_000L) {
            List<Long> instants = futures(step, from).stream()
                    .map(firing -> ((StepTrigger.At) firing.trigger()).atNanos())
                    .toList();
            for (int i = 1; i < instants.size(); i++) {
                // Each future begins with a firing at zero.
                if (instants.get(i) > 0) {
                    assertThat(instants.get(i) - instants.get(i - 1))
                            .isBetween(2 * SECOND, 3 * SECOND);
                }
            }
            assertThat(instants).allMatch(at -> at <= 15 * SECOND);
            if (from < 10 * SECOND) {
                assertThat(instants.stream().distinct()).hasSizeGreaterThan(30);
            }
        }
    }

    @Test
    void firings_that_are_not_left_to_chance_stay() throws Exception {
        ScenarioFile file = ScenarioFile.parse("a.yaml", """
                scenario: a
                clusters: { e: { nodes: 3 } }
                budget: { quiet: [[2s, 8s]] }
                timeline: [{ every: 2s, between: [1s, 25s], pause: n1, for: 100ms }]
                """, Overrides.NONE);
        Scenario run = file.scenarios(1).get(0);
        Rewritten written = new Rewritten(run, Optional.of(file), "", List.of());

        assertThat(written.from(new Reseeding(12 * SECOND, 2)).timeline())
                .isEqualTo(run.timeline());
    }

    @Test
    void a_step_that_waits_for_another_is_drawn_anew_until_it_has_fired() throws Exception {
        String steps = "{ at: 1s, id: go, mark: go },"
                + " { after: go, wait: 2s..3s, id: still, pause: n1, for: 1s..9s }";
        FaultWindow[] fired = {
            fired("go", SECOND, OptionalLong.of(SECOND)), fired("still", 3 * SECOND)
        };
        List<TimelineStep> early = futures(steps, 0, fired);
        List<TimelineStep> waiting = futures(steps, 2 * SECOND, fired);
        List<TimelineStep> late = futures(steps, 4 * SECOND, fired);

        assertThat(early.stream().map(TimelineStep::trigger).distinct()).hasSizeGreaterThan(1);
        assertThat(waiting.stream().map(TimelineStep::trigger).distinct()).hasSize(1);
        assertThat(waiting.stream().map(TimelineStep::forNanos).distinct()).hasSizeGreaterThan(1);
        assertThat(late.stream().distinct()).hasSize(1);
    }

    @Test
    void a_wait_is_drawn_anew_while_the_step_before_it_lasts() throws Exception {
        String steps = "{ at: 1s, id: go, pause: n2, for: 2s },"
                + " { after: go, wait: 2s..3s, id: still, pause: n1, for: 1s }";
        FaultWindow[] fired = {
            fired("go", SECOND, OptionalLong.of(3 * SECOND)), fired("still", 5 * SECOND)
        };

        assertThat(futures(steps, 2 * SECOND, fired).stream().distinct()).hasSizeGreaterThan(1);
        assertThat(futures(steps, 4 * SECOND, fired).stream().distinct()).hasSize(1);
    }

    /** Seen to fail: most futures killed the node and never started it. */
    @Test
    void a_step_that_a_swarm_leaves_out_takes_those_along_that_wait_for_it() throws Exception {
        ScenarioFile file = ScenarioFile.parse("a.yaml", """
                scenario: a
                clusters: { e: { nodes: 3 } }
                timeline:
                  - { at: 1s, id: dies, kill: n2 }
                  - { after: dies, wait: 1s, id: back, restart: n2 }
                  - { at: 5s, id: other, pause: n3, for: 1s }
                """, Overrides.NONE).swarming();

        for (long seed = 1; seed <= 6; seed++) {
            Scenario run = file.scenarios(seed).get(0);
            Rewritten written = new Rewritten(run, Optional.of(file), "", List.of());
            Set<Integer> early = new TreeSet<>();
            Set<Integer> late = new TreeSet<>();
            for (long future = 10; future < 30; future++) {
                early.add(ofKill(written.from(new Reseeding(0, future))));
                late.add(ofKill(written.from(new Reseeding(SECOND + 1, future))));
            }

            assertThat(early).containsExactly(0, 2);
            assertThat(late).containsExactly(ofKill(run));
        }
    }

    private static int ofKill(Scenario scenario) {
        return scenario.steps("dies").size() + scenario.steps("back").size();
    }

    @Test
    void a_fault_of_the_past_keeps_its_heal_and_no_heal_comes_without_its_fault() throws Exception {
        ScenarioFile file = ScenarioFile.parse("a.yaml", """
                scenario: a
                clusters: { e: { nodes: 3 } }
                timeline:
                  - { at: 4s, id: short, pause: n1 }
                  - { at: 6s, id: back, heal: short }
                  - { at: 7s, id: still, pause: n2, for: 1s }
                """, Overrides.NONE).swarming();
        for (long seed = 1; seed <= 10; seed++) {
            Rewritten written =
                    new Rewritten(file.scenarios(seed).get(0), Optional.of(file), "", List.of());
            for (long future = 11; future <= 20; future++) {
                List<String> ids =
                        written.from(new Reseeding(5 * SECOND, future)).timeline().stream()
                                .map(TimelineStep::id)
                                .toList();

                assertThat(ids.contains("back")).as("%s", ids).isEqualTo(ids.contains("short"));
            }
        }
    }

    @Test
    void no_resume_comes_for_the_pause_of_another_node() throws Exception {
        ScenarioFile file = ScenarioFile.parse("a.yaml", """
                scenario: a
                clusters: { e: { nodes: 3 } }
                timeline:
                  - { at: 2s, id: other, pause: n2, for: 1s }
                  - { at: 4s, id: short, pause: n1 }
                  - { at: 6s, id: back, resume: n1 }
                """, Overrides.NONE);
        Scenario run =
                ScenarioFile.parse("a.yaml", """
                scenario: a
                clusters: { e: { nodes: 3 } }
                timeline: [{ at: 2s, id: other, pause: n2, for: 1s }]
                """, Overrides.NONE).scenarios(1).get(0);
        Rewritten written = new Rewritten(run, Optional.of(file), "", List.of());

        assertThat(written.from(new Reseeding(5 * SECOND, 2)).timeline()).isEqualTo(run.timeline());
    }
}
