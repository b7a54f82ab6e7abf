package io.biplane.checker.linear;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.checker.history.Context;
import io.biplane.checker.history.Event;
import io.biplane.checker.history.EventType;
import io.biplane.checker.history.Nil;
import io.biplane.checker.history.Operation;
import io.biplane.checker.history.Operations;
import io.biplane.checker.model.BankModel;
import io.biplane.checker.model.CounterModel;
import io.biplane.checker.verdict.Validity;
import io.biplane.checker.verdict.Verdict;
import io.biplane.checker.verdict.VerdictJson;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The worst case ends as unknown, inside its limits, the same way every time. */
class LimitsTest {
    /** Even numbers that may have been added, in 2^40 ways, and a sum that is odd. */
    private static List<Event> explosiveEvents() {
        List<Event> events = new ArrayList<>();
        for (long process = 0; process < 40; process++) {
            add(events, process, EventType.INVOKE, "add", 2L << process);
        }
        add(events, 99, EventType.INVOKE, "read", Nil.NIL);
        add(events, 99, EventType.OK, "read", 1L);
        return events;
    }

    private static List<Operation> explosive() throws Exception {
        return Operations.pair(explosiveEvents());
    }

    private static void add(
            List<Event> events, long process, EventType type, String f, Object value) {
        events.add(new Event(events.size(), process, type, f, value, events.size(), Context.NONE));
    }

    @Test
    void when_steps_run_out_then_unknown_says_how_far() throws Exception {
        Verdict verdict = LinearizabilityChecker.check(
                explosive(), new CounterModel(), new Limits(200_000, 1L << 30));
        assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
        assertThat(verdict.summary()).contains("of 42", "the limit of 200000 steps");
        assertThat((Long) verdict.facts().get("steps")).isBetween(200_000L, 220_000L);
    }

    @Test
    void when_memory_runs_out_then_unknown_says_how_far() throws Exception {
        Verdict verdict = LinearizabilityChecker.check(
                explosive(), new CounterModel(), new Limits(Long.MAX_VALUE, 1L << 20));
        assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
        assertThat(verdict.summary()).contains("the limit of 1048576 bytes", "configurations");
    }

    /**
     * The first try gives up, and with an add that may take effect twice the sum could be reached:
     * that must not count as an order.
     */
    @Test
    void what_fits_only_if_something_happens_twice_is_not_valid() throws Exception {
        List<Event> events = new ArrayList<>();
        for (long process = 0; process < 40; process++) {
            if (process != 1) {
                add(events, process, EventType.INVOKE, "add", 2L << process);
            }
        }
        add(events, 99, EventType.INVOKE, "read", Nil.NIL);
        add(events, 99, EventType.OK, "read", 4L);
        Verdict verdict = LinearizabilityChecker.check(
                Operations.pair(events), new CounterModel(), new Limits(200_000, 1L << 30));
        assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
    }

    /**
     * Each round has an unknown add that happens and two that never do, and two acknowledged ones
     * of which a read shows the later alone. Who takes the earlier first has all subsets to try.
     */
    @Test
    void unknown_operations_that_take_effect_soon_or_never_do_not_pile_up() throws Exception {
        List<Event> events = new ArrayList<>();
        long sum = 0;
        for (long round = 0; round < 20; round++) {
            add(events, 100 + round, EventType.INVOKE, "add", 4L << 2 * round);
            add(events, 200 + round, EventType.INVOKE, "add", 8L << 2 * round);
            add(events, 300 + round, EventType.INVOKE, "add", 4L << 40 + round);
            sum += 4L << 2 * round;
            add(events, 0, EventType.INVOKE, "read", Nil.NIL);
            add(events, 1, EventType.INVOKE, "add", 1L);
            add(events, 2, EventType.INVOKE, "add", 2L);
            add(events, 1, EventType.OK, "add", 1L);
            add(events, 2, EventType.OK, "add", 2L);
            add(events, 0, EventType.OK, "read", sum + 2);
            sum += 3;
        }

        Verdict verdict = LinearizabilityChecker.check(
                Operations.pair(events), new CounterModel(), new Limits(5_000_000, 1L << 30));

        assertThat(verdict.validity()).as(verdict.summary()).isEqualTo(Validity.VALID);
        Part<Number> part = new Part<>(new CounterModel(), Operations.pair(events));
        Limits share = new Limits(500_000, 1L << 30);
        assertThat(Judge.soonOrNever(part, share).answer()).isEqualTo(Judge.Answer.FITS);
        assertThat(Judge.bestFirst(part, share).answer()).isEqualTo(Judge.Answer.FITS);
    }

    @Test
    void transfers_among_a_thousand_accounts_keep_little() throws Exception {
        List<Event> events = new ArrayList<>();
        for (long i = 0; i < 2_000; i++) {
            List<Long> transfer = List.of(i % 1_000, (i + 7) % 1_000, 1 + i);
            add(events, 0, EventType.INVOKE, "transfer", transfer);
            add(events, 0, EventType.OK, "transfer", transfer);
        }
        List<Operation> operations = Operations.pair(events);
        BankModel bank =
                BankModel.of(operations, new BankModel.Rules(Map.of(), Optional.empty(), true));

        Verdict verdict = LinearizabilityChecker.check(
                operations, bank, new Limits(Long.MAX_VALUE, 32L << 20));

        assertThat(verdict.validity()).as(verdict.summary()).isEqualTo(Validity.VALID);
    }

    /** The second read is beyond any sum. Whether the first fits is the question without an end. */
    @Test
    void a_known_failure_does_not_wait_for_a_prefix_that_cannot_be_decided() throws Exception {
        List<Event> events = explosiveEvents();
        add(events, 99, EventType.INVOKE, "read", Nil.NIL);
        add(events, 99, EventType.OK, "read", -1L);

        Verdict verdict = LinearizabilityChecker.check(
                Operations.pair(events), new CounterModel(), new Limits(5_000_000, 1L << 30));

        assertThat(verdict.validity()).isEqualTo(Validity.INVALID);
        assertThat(verdict.facts()).containsEntry("smallest_prefix", false);
        assertThat((Long) verdict.facts().get("steps")).isBetween(20_000L, 30_000L);
    }

    /** For the mutants. */
    static void quick() throws Exception {
        new LimitsTest().unknown_operations_that_take_effect_soon_or_never_do_not_pile_up();
        new LimitsTest().a_known_failure_does_not_wait_for_a_prefix_that_cannot_be_decided();
        new LimitsTest().what_fits_only_if_something_happens_twice_is_not_valid();
    }

    @Test
    void the_same_history_gives_the_same_bytes() throws Exception {
        Limits limits = new Limits(50_000, 1L << 30);
        String first = VerdictJson.text(
                LinearizabilityChecker.check(explosive(), new CounterModel(), limits));
        String second = VerdictJson.text(
                LinearizabilityChecker.check(explosive(), new CounterModel(), limits));
        assertThat(first).isEqualTo(second).startsWith("{\"checker\":\"linearizable counter\"");
    }
}
