package io.biplane.runner.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.random.SimRandom;
import io.biplane.runner.shrink.Size.Operation;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** What is left fails, and no item of it can go. */
class DeltaDebuggingTest {
    private static List<Integer> smallest(
            List<Integer> all, Predicate<List<Integer>> fails, int[] tried) {
        return DeltaDebugging.smallest(all, candidates -> {
            for (int i = 0; i < candidates.size(); i++) {
                tried[0]++;
                if (fails.test(candidates.get(i))) {
                    return OptionalInt.of(i);
                }
            }
            return OptionalInt.empty();
        });
    }

    @Test
    void any_set_of_items_that_fails_together_is_found() {
        SimRandom random = new SimRandom(1, "sets");
        for (int round = 0; round < 500; round++) {
            int size = 1 + random.nextInt(60);
            List<Integer> all = IntStream.range(0, size).boxed().toList();
            TreeSet<Integer> culprits = new TreeSet<>();
            for (int i = 0; i < random.nextInt(4); i++) {
                culprits.add(random.nextInt(size));
            }
            assertThat(smallest(all, part -> part.containsAll(culprits), new int[1]))
                    .containsExactlyElementsOf(culprits);
        }
    }

    /**
     * Fails with an odd number of items from a part: no single culprit, and still none too many.
     */
    @Test
    void where_items_work_against_each_other_no_single_one_can_go() {
        Predicate<List<Integer>> fails =
                part -> part.stream().filter(item -> item % 3 == 0).count() % 2 == 1;
        List<Integer> all = IntStream.range(0, 31).boxed().toList();

        List<Integer> left = smallest(all, fails, new int[1]);

        assertThat(fails.test(left)).isTrue();
        for (Integer item : left) {
            List<Integer> less = new ArrayList<>(left);
            less.remove(item);
            assertThat(fails.test(less)).isFalse();
        }
    }

    @Test
    void the_shortest_end_begins_with_the_first_item_that_is_needed() {
        List<Integer> all = IntStream.range(0, 9).boxed().toList();
        for (int needed : all) {
            assertThat(DeltaDebugging.shortestEnd(
                            all,
                            ends -> ends.get(0).contains(needed)
                                    ? OptionalInt.of(0)
                                    : OptionalInt.empty()))
                    .isEqualTo(all.subList(needed, all.size()));
        }
    }

    /** One of 4,000 takes about two tries for each halving. */
    @Test
    void a_single_culprit_is_found_by_halving() {
        int[] tried = {0};
        List<Integer> all = IntStream.range(0, 4_000).boxed().toList();

        assertThat(smallest(all, part -> part.contains(2_987), tried)).containsExactly(2_987);
        assertThat(tried[0]).isLessThan(30);
    }

    @Test
    void clients_in_order_go_whole_or_stop_sooner() {
        List<Operation> due = IntStream.range(0, 48)
                .mapToObj(turn -> new Operation(turn % 4 + 1, turn / 4 + 1))
                .toList();
        List<Operation> needed = List.of(new Operation(1, 1), new Operation(3, 3));
        DeltaDebugging.Oracle<Operation> oracle = parts -> IntStream.range(0, parts.size())
                .filter(i -> parts.get(i).containsAll(needed))
                .findFirst();

        assertThat(DeltaDebugging.fewest(due, false, oracle)).isEqualTo(needed);
        assertThat(DeltaDebugging.fewest(due, true, oracle))
                .containsExactly(
                        new Operation(1, 1),
                        new Operation(3, 1),
                        new Operation(3, 2),
                        new Operation(3, 3));
    }

    @Test
    void the_shortest_beginning_ends_with_the_last_item_that_is_needed() {
        List<Integer> all = IntStream.range(0, 9).boxed().toList();
        for (int needed : all) {
            assertThat(DeltaDebugging.shortestBeginning(
                            all,
                            parts -> parts.get(0).contains(needed)
                                    ? OptionalInt.of(0)
                                    : OptionalInt.empty()))
                    .isEqualTo(all.subList(0, needed + 1));
        }
    }

    @Test
    void a_search_with_few_parts_ends_soon_where_all_items_are_needed() {
        List<Integer> all = IntStream.range(0, 10_000).boxed().toList();
        List<List<Integer>> tried = new ArrayList<>();

        List<Integer> left = DeltaDebugging.smallest(all, 8, parts -> {
            tried.addAll(parts);
            return OptionalInt.empty();
        });

        assertThat(left).isEqualTo(all);
        assertThat(tried).hasSize(1 + 2 + 8 + 16);
    }
}
