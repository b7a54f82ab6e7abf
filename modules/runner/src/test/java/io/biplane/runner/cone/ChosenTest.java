package io.biplane.runner.cone;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.cone.SpaceTime.Arrow;
import io.biplane.runner.cone.SpaceTime.Cause;
import io.biplane.runner.cone.SpaceTime.Way;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** Which messages of many are drawn. */
class ChosenTest {
    private static Arrow arrow(int number, int cause, String label) {
        Way way = new Way("n" + number % 5, "n" + (number + 1) % 5, number, number + 1, "");
        return new Arrow(
                number, way, label, "", new Cause(cause, cause == 0 ? "timer of store" : ""), 1);
    }

    /** Every number is that of a message before it, or it is said that it is left out. */
    private static void assertClosed(List<Arrow> arrows) {
        TreeSet<Integer> before = new TreeSet<>();
        for (Arrow arrow : arrows) {
            assertThat(
                            arrow.cause().arrow() == 0
                                    ? !arrow.cause().words().isEmpty()
                                    : before.contains(arrow.cause().arrow()))
                    .as(arrow.toString())
                    .isTrue();
            before.add(arrow.number());
        }
    }

    /** Seen to fail when a message kept the number of one that was not chosen. */
    @Test
    void of_a_long_chain_the_end_is_drawn_and_says_where_it_is_cut() {
        List<Arrow> chain = new ArrayList<>();
        for (int i = 1; i <= 100; i++) {
            chain.add(arrow(i, i - 1, "step-" + i));
        }
        Chosen chosen = new Chosen(chain);
        assertThat(chosen.shown()).hasSize(Chosen.ARROWS_MAX);
        assertThat(chosen.shown().get(0).cause()).isEqualTo(new Cause(0, "cause left out"));
        assertThat(chosen.shown().get(39).number()).isEqualTo(100);
        assertThat(chosen.leftOut())
                .containsExactly("60 messages: 1 step-1, 1 step-10, 1 step-11, 1 step-12, …");
        assertClosed(chosen.shown());
    }

    @Test
    void what_is_said_again_and_again_is_drawn_twice() {
        List<Arrow> all = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            all.add(arrow(10 * i + 1, 10 * Math.max(0, i - 1) + (i == 0 ? 0 : 2), "ask"));
            all.add(arrow(10 * i + 2, 10 * i + 1, "refuse"));
        }
        Chosen chosen = new Chosen(all);
        assertThat(chosen.shown())
                .extracting(Arrow::label)
                .containsExactly("ask", "refuse", "ask", "refuse");
        assertThat(chosen.shown()).extracting(Arrow::alike).containsExactly(29, 29, 1, 1);
        assertThat(chosen.leftOut()).isEmpty();
        assertClosed(chosen.shown());
    }
}
