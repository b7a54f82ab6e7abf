package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import shop.Interleaved;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Even seeds order the threads' statements by priority. */
class PrioritiesTest {
    @TempDir
    Path folder;

    private Launched launch(String test, String... settings) {
        return Launched.run(Launched.method(Interleaved.class, test), folder, settings);
    }

    /**
     * Counts the runs that would find each race of two changes of order: a certain statement of b
     * comes between two certain statements of a.
     */
    private static Map<String, Integer> races(List<String> orders, int first) {
        Map<String, Integer> found = new TreeMap<>();
        for (int run = first; run < orders.size(); run += 2) {
            int a = 0;
            int b = 0;
            for (char thread : orders.get(run).toCharArray()) {
                a += thread == 'a' ? 1 : 0;
                b += thread == 'b' ? 1 : 0;
                if (thread == 'b' && 0 < a && a < Interleaved.STATEMENTS) {
                    found.merge("b" + b + " after a" + a, 1, Integer::sum);
                }
            }
        }
        return found;
    }

    /** {@code -Dpriorities.seeds=200} gives the figures of docs/benchmarks.md. */
    @Test
    void priorities_find_races_that_uniform_choice_misses() {
        int seeds = Integer.getInteger("priorities.seeds", 24);
        assertThat(launch("records_the_order", "biplane.seeds", "" + seeds).messages())
                .isEmpty();
        List<String> all = Interleaved.ORDERS;
        List<String> orders = all.subList(all.size() - seeds, all.size());
        Map<String, Integer> uniform = races(orders, 0);
        Map<String, Integer> byPriority = races(orders, 1);
        uniform.forEach((race, runs) -> System.out.println("uniform, " + race + ": " + runs));
        byPriority.forEach((race, runs) -> System.out.println("priority, " + race + ": " + runs));

        assertThat(byPriority.keySet())
                .filteredOn(race -> !uniform.containsKey(race))
                .isNotEmpty();
        // Either thread may get far ahead, but only by priority.
        assertThat(orders).anyMatch(order -> order.startsWith("aaaa"));
        assertThat(orders).anyMatch(order -> order.startsWith("bbbb"));
        for (int run = 0; run < seeds; run += 2) {
            assertThat(orders.get(run)).doesNotContain("aaaa", "bbbb");
        }
    }

    @Test
    void a_thread_is_not_starved() {
        assertThat(launch("a_busy_thread_delays_another_by_100_ms_at_most").messages())
                .isEmpty();
    }

    @Test
    void a_failure_says_that_statements_were_held_back() {
        assertThat(launch("fails", "biplane.seed", "2").messages())
                .singleElement()
                .asString()
                .contains("this seed orders threads by priority");
    }
}
