package io.biplane.runner.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.kernel.sim.Simulation;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.ScenarioEngine.RunCrashed;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.Variant;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.testbed.result.Outcome;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Two seeds that met the same bug fall into one class, two bugs into two. */
class FailureClassTest {
    /** Left and middle are of one class, which is called as on the right. */
    @Test
    void values_of_a_seed_are_no_part_of_an_invariants_class() {
        String[][] rows = {
            {
                "n3 may serve r2 under lease 2 while n2 would serve under 1",
                "n1 may serve r17 under lease 12 while n5 would serve under 11",
                "n# may serve r# under lease # while n# would serve under #"
            },
            {
                "n3 serves r7 under a lease from 1767225612.076,0, but n2 has served up to 17.1,3",
                "n1 serves r7 under a lease from 1767225613.5,12, but n3 has served up to 18.2,0",
                "n# serves r# under a lease from #, but n# has served up to #"
            },
            {
                "DurableStaysDurable: r1 (term 6, log to 6/2429) comes back, durable was 2418",
                "DurableStaysDurable: r12 (term 7, log to 9/3, [1, 2]) comes back, durable was 9",
                "DurableStaysDurable: r# # comes back, durable was #"
            },
            {
                "east.n2 reached service 'clock' of another cluster on west.n3 with Ping",
                "east.n1 reached service 'store-liveness' of another cluster on west.n1 with Ask",
                "# reached service # of another cluster on # with #"
            },
            {
                "n1 applies Put[key=a, value=Text[b]] to r7 at 12",
                "n1 applies Delete[key=a] to r8 at 9",
                "n# applies # to r# at #"
            },
            {
                "n1 has promised n2 7 and gives null",
                "n2 has promised n3 8 and gives 4",
                "n# has promised n# # and gives #"
            },
            {
                "the server works by sql.defaults.distsql = 1, 2 and waits for n1, n2, n4",
                "the server works by server.time_until_store_dead = 3 and waits for n3",
                "the server works by # = # and waits for n#"
            },
        };
        for (String[] row : rows) {
            FailureClass first = crash(new InvariantViolation(row[0]));
            assertThat(first).hasToString(row[2]).isEqualTo(crash(new InvariantViolation(row[1])));
            assertThat(first.kind()).isEqualTo(FailureClass.Kind.INVARIANT);
        }
        assertThat(crash(new InvariantViolation("n1 serves r7 twice")))
                .isNotEqualTo(crash(new InvariantViolation("n1 serves r7 late")));
    }

    /** As the engine tells it: what was thrown, in what says seed, time and event. */
    @Test
    void where_and_when_a_run_stopped_is_no_part_of_its_class() {
        FailureClass first = crash(stopped(1, 10, new InvariantViolation("n1 is lost")));

        assertThat(first)
                .hasToString("n# is lost")
                .isEqualTo(crash(stopped(2, 99, new InvariantViolation("n2 is lost"))));
    }

    @Test
    void a_stop_names_each_variant_that_has_stopped() throws Exception {
        List<RunCrashed> stops =
                ScenarioFile.parse("a.yaml", """
                        scenario: a
                        clusters: { east: { nodes: 3 } }
                        horizon: 1s
                        compare: { clusters.east.nodes: [3, 4, 5] }
                        """, Overrides.NONE).scenarios(1).stream()
                        .map(one ->
                                new RunCrashed(one.variant(), 5, 6, new InvariantViolation("lost")))
                        .toList();
        stops.get(0).addSuppressed(stops.get(2));

        SeedRun run = SeedRun.of(7, stops.get(0));

        assertThat(run.variantsWith(run.failures().get(0))).containsExactly("nodes=3", "nodes=5");
    }

    @Test
    void code_that_threw_is_known_by_its_place() {
        FailureClass thrown = crash(stopped(1, 1, new IllegalStateException("no 17")));

        assertThat(thrown.kind()).isEqualTo(FailureClass.Kind.EXCEPTION);
        assertThat(thrown)
                .hasToString("IllegalStateException in FailureClassTest."
                        + "code_that_threw_is_known_by_its_place");
    }

    /** What an event throws comes out of a simulation as its own failure. */
    private static RuntimeException stopped(long seed, long afterNanos, RuntimeException thrown) {
        try (Simulation simulation = Simulation.builder().seed(seed).build()) {
            simulation.after(afterNanos, () -> {
                throw thrown;
            });
            simulation.runFor(2 * afterNanos);
        } catch (RuntimeException surfaced) {
            return surfaced;
        }
        throw new AssertionError("the event was not run");
    }

    private static FailureClass crash(RuntimeException cause) {
        SeedRun run = SeedRun.of(7, new RunCrashed(Variant.ONLY, 5, 6, cause));
        assertThat(run.failures()).hasSize(1);
        return run.failures().get(0);
    }

    @Test
    void a_failure_of_the_simulator_is_not_hidden_by_an_invariant_of_an_earlier_variant() {
        RunCrashed first =
                new RunCrashed(Variant.ONLY, 5, 6, new InvariantViolation("two leaders"));
        first.addSuppressed(new RunCrashed(Variant.ONLY, 7, 8, new IllegalStateException("ours")));

        SeedRun run = SeedRun.of(7, first);

        assertThat(run.ending()).isEqualTo(SeedRun.Ending.CRASHED);
        assertThat(run.crash()).contains("ours");
    }

    @Test
    void a_run_has_each_of_its_classes_once_and_the_worst_first() {
        List<CheckResult> checks = List.of(
                check(CheckResult.Kind.SOMETIMES, "sometimes lease_expired", "never happened"),
                check(CheckResult.Kind.STEP, "quiet from 9s", "a load had errors"),
                check(CheckResult.Kind.STEP, "step kill#2", "n2 did not come up within 60 s"),
                check(CheckResult.Kind.STEP, "step kill#5", "n4 did not come up within 60 s"),
                check(CheckResult.Kind.ALWAYS, "no_lost_writes(kv)", "key 3: write 1-7 is lost"),
                check(CheckResult.Kind.ALWAYS, "linearizable(kv)", "1 of 20 parts is not"),
                check(CheckResult.Kind.ALWAYS, "linearizable(kv)", "2 of 20 parts are not"));

        assertThat(new SeedRun(
                                1,
                                SeedRun.Ending.FAILED,
                                List.of(),
                                "",
                                List.of(),
                                FailureClass.of(checks, List.of()).toList())
                        .failures())
                .extracting(FailureClass::toString)
                .containsExactly(
                        "linearizable(kv)",
                        "no_lost_writes(kv): key #: write # is lost",
                        "step kill: n# did not come up within # s",
                        "quiet from 9s: a load had errors",
                        "sometimes lease_expired");
    }

    @Test
    void anomalies_keep_their_names() {
        assertThat(FailureClass.of(
                        List.of(
                                check(CheckResult.Kind.ALWAYS, "serializable(lists)", "G1a"),
                                check(CheckResult.Kind.ALWAYS, "serializable(lists)", "G1b")),
                        List.of()))
                .extracting(FailureClass::toString)
                .containsExactly("serializable(lists): G1a", "serializable(lists): G1b");
    }

    private static CheckResult check(CheckResult.Kind kind, String name, String signature) {
        return new CheckResult(
                name,
                kind,
                Outcome.BROKEN,
                "what was seen, at length",
                OptionalLong.empty(),
                Optional.empty(),
                signature,
                new SourcePosition("f", 1, 1, ""));
    }

    /** The first took time with the square of its length, the second more than the stack has. */
    @Test
    void a_value_of_a_megabyte_and_a_long_list_of_values_are_values() {
        assertThat(FailureClass.ofInvariant("row " + "x".repeat(1 << 20) + "7 is lost")
                        .toString())
                .isEqualTo("row # is lost");
        assertThat(FailureClass.ofInvariant("rows " + "7, ".repeat(100_000) + "8 are lost")
                        .toString())
                .isEqualTo("rows # are lost");
    }

    @Test
    void a_heap_that_is_full_is_one_class_wherever_it_shows() {
        assertThat(FailureClass.ofException(new OutOfMemoryError("Java heap space"))
                        .toString())
                .startsWith("OutOfMemoryError: give Java a larger -Xmx");
    }
}
