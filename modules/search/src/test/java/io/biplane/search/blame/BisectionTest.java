package io.biplane.search.blame;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.sweep.FailureClass;
import io.biplane.runner.sweep.Moment;
import io.biplane.runner.sweep.Share;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongToIntFunction;

/** Moments are chosen so that few of them find where most is decided. */
class BisectionTest {
    private static final int FUTURES = 30;
    private static final long SECOND = 1_000_000_000L;

    private static Bisection search(long endNanos, int moments, LongToIntFunction failing) {
        Bisection bisection = new Bisection(endNanos, FUTURES);
        for (int i = 0; i < moments; i++) {
            OptionalLong next = bisection.next();
            if (next.isPresent()) {
                long at = next.getAsLong();
                int failed = failing.applyAsInt(at);
                bisection.add(new Moment(at, new Share(failed, FUTURES)));
            }
        }
        return bisection;
    }

    /** Seven halvings of 64 s leave half a second. */
    @Test
    void eight_moments_find_a_point_of_no_return() {
        long lost = 23_300_000_000L;
        Bisection bisection = search(64 * SECOND, 8, at -> at < lost ? 4 : FUTURES);
        Bisection.Turn turn = bisection.turn();
        assertThat(turn.isClear()).isTrue();
        assertThat(turn.before().atNanos()).isEqualTo(23 * SECOND);
        assertThat(turn.after().atNanos()).isEqualTo(23 * SECOND + SECOND / 2);
        assertThat(bisection.moments()).hasSize(9);
    }

    /** Of two steps the higher one is told. */
    @Test
    void the_greater_of_two_steps_is_found() {
        Bisection bisection = search(
                64 * SECOND, 12, at -> at < 10 * SECOND ? 0 : at < 40 * SECOND + 1 ? 8 : FUTURES);
        assertThat(bisection.turn().before().atNanos()).isEqualTo(40 * SECOND);
    }

    /** What always fails, or a step that chance can make, is no point of no return. */
    @Test
    void chance_is_not_told_as_a_point_of_no_return() {
        assertThat(search(8 * SECOND, 8, at -> FUTURES).turn().isClear()).isFalse();
        assertThat(search(8 * SECOND, 8, at -> 27).turn().isClear()).isFalse();
    }

    /** As seed 1 of {@code faults/standard}, held to an outage of 8 s. */
    @Test
    void a_run_that_got_past_what_ends_most_has_a_point_of_no_return() {
        Bisection bisection =
                search(64 * SECOND, 8, at -> at == 0 ? 28 : at < 28 * SECOND + 1 ? 2 : FUTURES);

        assertThat(blame(bisection).lines())
                .endsWith(
                        "point of no return: between 28.000s and 28.500s the probability of"
                                + " failing rises from 7% to 100%; from the beginning 28 of 30 futures"
                                + " fail too, and biplane shrink finds the conditions",
                        "  kill n1");
        assertThat(blame(search(64 * SECOND, 8, at -> 28)).verdict())
                .startsWith("there is no way back from the beginning");
    }

    private static Blame blame(Bisection bisection) {
        return new Blame(
                new FailureClass(FailureClass.Kind.THRESHOLD, "kv.unavailable < 8s", ""),
                bisection.moments(),
                new TreeMap<>(),
                bisection.turn(),
                new Around(List.of("kill n1"), List.of(), List.of()),
                "",
                false,
                Optional.empty());
    }

    @Test
    void moments_a_millisecond_apart_are_the_closest() {
        Bisection bisection = search(2_000_000L, 8, at -> 0);
        assertThat(bisection.moments().stream().map(Moment::atNanos))
                .containsExactly(0L, 1_000_000L, 2_000_000L);
        assertThat(bisection.next()).isEmpty();
    }
}
