package io.biplane.base.async;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.base.invariant.InvariantViolation;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

class AsyncTest {
    private static final TestProblem BUSY = new TestProblem("busy");
    private static final TestProblem BROKEN = new TestProblem("broken");
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final List<Duration> pauses = new ArrayList<>();
    private final ArrayDeque<Promise<Unit>> asleep = new ArrayDeque<>();

    private Promise<Unit> sleep(Duration delay) {
        pauses.add(delay);
        asleep.add(Promise.pending());
        return asleep.getLast();
    }

    private void wakeAll() {
        while (!asleep.isEmpty()) {
            asleep.remove().complete(Unit.UNIT);
        }
    }

    @Test
    void an_item_starts_when_the_last_has_ended_and_a_failure_skips_the_rest() {
        List<Integer> started = new ArrayList<>();
        Promise<Unit> all = Async.each(List.of(1, 2, 3), item -> {
            started.add(item);
            if (item == 2) {
                throw BROKEN.thrown();
            }
            return sleep(SECOND);
        });
        assertThat(started).containsExactly(1);
        wakeAll();
        assertThat(started).containsExactly(1, 2);
        assertThat(all.outcome()).isEqualTo(new Promise.Failure<>(BROKEN));
    }

    @Test
    void results_are_collected_and_folded_in_order() {
        assertThat(Async.collect(List.of(1, 2), item -> Promise.ready(-item)).outcome())
                .isEqualTo(new Promise.Success<>(List.of(-1, -2)));
        assertThat(Async.fold(List.of(1, 2), "", (text, item) -> Promise.ready(text + item))
                        .outcome())
                .isEqualTo(new Promise.Success<>("12"));
    }

    @Test
    void ready_pages_need_no_stack() {
        int[] last = {0};
        Promise<Unit> all = Async.pages(1, page -> {
            last[0] = page;
            return Promise.ready(page < 200_000 ? Optional.of(page + 1) : Optional.empty());
        });
        assertThat(all.isComplete()).isTrue();
        assertThat(last[0]).isEqualTo(200_000);
    }

    @Test
    void a_retry_pauses_longer_each_time_and_ends_with_the_last_failure() {
        Backoff backoff = Backoff.of(SECOND, Duration.ofSeconds(3));
        Promise<Unit> result = Async.retry(
                5,
                TestProblem.class,
                BUSY::equals,
                backoff,
                this::sleep,
                _ -> Promise.failed(BUSY));
        wakeAll();
        assertThat(pauses).map(Duration::toSeconds).containsExactly(1L, 2L, 3L, 3L);
        assertThat(result.outcome()).isEqualTo(new Promise.Failure<>(BUSY));
        assertThat(backoff.after(Integer.MAX_VALUE)).hasSeconds(3);
    }

    @Test
    void a_lasting_failure_is_not_retried() {
        Promise<Integer> result = Async.retry(
                5,
                TestProblem.class,
                BUSY::equals,
                number -> number == 3
                        ? Promise.ready(3)
                        : Promise.failed(number == 1 ? BUSY : BROKEN));
        assertThat(result.outcome()).isEqualTo(new Promise.Failure<>(BROKEN));
    }

    @Test
    void a_timer_repeats_while_it_is_wanted() {
        int[] rounds = {0};
        Promise<Unit> timer = Async.every(
                SECOND, this::sleep, () -> rounds[0] < 3, () -> Promise.ready(rounds[0]++));
        wakeAll();
        assertThat(rounds[0]).isEqualTo(3);
        assertThat(timer.isComplete()).isTrue();
    }

    @Test
    void a_failed_round_of_a_detached_timer_is_a_violation() {
        Async.every(SECOND, this::sleep, () -> true, () -> Promise.failed(BROKEN))
                .detach();
        assertThatThrownBy(this::wakeAll)
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("broken");
    }

    @Test
    void the_first_of_an_answer_and_its_time_limit_counts() {
        Promise<Integer> slow = Promise.pending();
        Promise<Integer> quick = Promise.pending();
        Promise<Integer> late = Async.within(SECOND, this::sleep, slow, () -> BUSY);
        Promise<Integer> inTime = Async.within(SECOND, this::sleep, quick, () -> BUSY);
        quick.complete(1);
        wakeAll();
        slow.complete(2);
        assertThat(inTime.outcome()).isEqualTo(new Promise.Success<>(1));
        assertThat(late.outcome()).isEqualTo(new Promise.Failure<>(BUSY));
    }

    @Test
    void an_answer_in_time_counts_although_its_earlier_reader_interrupts_the_timer() {
        Promise<Integer> answer = Promise.pending();
        answer.onComplete(_ -> asleep.remove().fail(BROKEN));
        Promise<Integer> inTime = Async.within(SECOND, this::sleep, answer, () -> BUSY);
        answer.complete(1);
        assertThat(inTime.outcome()).isEqualTo(new Promise.Success<>(1));
    }

    @Test
    void a_problem_in_the_first_check_of_a_condition_fails_the_loop() {
        Promise<Unit> loop = Async.during(
                () -> {
                    throw BROKEN.thrown();
                },
                Promise::done);
        assertThat(loop.outcome()).isEqualTo(new Promise.Failure<>(BROKEN));
    }
}
