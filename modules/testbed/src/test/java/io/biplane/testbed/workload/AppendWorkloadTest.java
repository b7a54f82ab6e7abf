package io.biplane.testbed.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.random.Latency;
import io.biplane.base.random.SimRandom;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** What the clients of an append load are told to do. */
class AppendWorkloadTest {
    private static final Latency THINK = new Latency.Uniform(1_000, 2_000);
    private final AppendWorkload workload =
            new AppendWorkload("lists", new AppendWorkload.Options(6, 4, THINK, 256, 1, false));

    private final SimRandom random = new SimRandom(1, "append");

    private static List<List<?>> steps(ClientOperation operation) {
        return ((List<?>) operation.invoked())
                .stream().map(step -> (List<?>) step).collect(Collectors.toList());
    }

    @Test
    void a_transaction_that_appends_may_use_both_sides_of_zero() {
        TreeSet<Long> lists = new TreeSet<>();
        TreeSet<Integer> sideCounts = new TreeSet<>();
        for (int number = 0; number < 500; number++) {
            List<List<?>> steps = steps(workload.next(0, number, random));
            TreeSet<Long> sides = steps.stream()
                    .map(step -> Long.signum((Long) step.get(1)) * 1L)
                    .collect(Collectors.toCollection(TreeSet::new));
            steps.forEach(step -> lists.add((Long) step.get(1)));
            if (steps.stream().anyMatch(step -> step.get(0).equals("append"))) {
                sideCounts.add(sides.size());
            }
        }
        assertThat(lists).containsExactly(-3L, -2L, -1L, 1L, 2L, 3L);
        assertThat(sideCounts).containsExactly(1, 2);
    }

    @ParameterizedTest
    @CsvSource({"1", "5", "6"})
    void no_list_grows_far_beyond_its_limit_and_the_final_read_has_all(int lists) {
        AppendWorkload limited = new AppendWorkload(
                "lists", new AppendWorkload.Options(lists, 4, THINK, 40, 3, false));
        Map<Object, Integer> appends = new TreeMap<>();
        for (int i = 0; i < 6_000; i++) {
            steps(limited.next(i % 3, i / 3, random)).stream()
                    .filter(step -> step.get(0).equals("append"))
                    .forEach(step -> appends.merge(step.get(1), 1, Integer::sum));
        }

        assertThat(Collections.max(appends.values())).isBetween(40, 80);
        assertThat(steps(limited.finalReads().get(0)))
                .map(step -> (Object) step.get(1))
                .doesNotHaveDuplicates()
                .containsAll(appends.keySet());
    }

    @Test
    void a_slow_client_of_a_closed_load_meets_the_lists_of_a_fast_one() {
        AppendWorkload closed =
                new AppendWorkload("lists", new AppendWorkload.Options(1, 4, THINK, 40, 2, true));
        for (int number = 0; number < 1_000; number++) {
            closed.next(0, number, random);
        }

        Object fast = steps(closed.next(0, 1_000, random)).get(0).get(1);

        assertThat(steps(closed.next(1, 0, random)).get(0).get(1))
                .isEqualTo(fast)
                .isNotEqualTo(1L);
    }

    @Test
    void clients_think_between_all_statements_of_a_transaction() {
        ClientOperation operation = workload.next(0, 0, random);
        while (!operation.isTransaction()) {
            operation = workload.next(0, 0, random);
        }
        List<String> sent = new ArrayList<>();
        Step step = operation.first();
        while (!(step instanceof Step.Result)) {
            if (step instanceof Step.Think think) {
                assertThat(think.time())
                        .isBetween(Duration.ofNanos(1_000), Duration.ofNanos(2_000));
                sent.add("think");
                step = think.next();
            } else {
                Step.Statement statement = (Step.Statement) step;
                sent.add(statement.sql().split(" ")[0]);
                step = statement.then().apply(List.of());
            }
        }
        assertThat(sent).hasSizeGreaterThanOrEqualTo(7).startsWith("BEGIN", "think");
        assertThat(sent).endsWith("think", "COMMIT");
        for (int i = 0; i < sent.size(); i++) {
            assertThat(sent.get(i).equals("think")).isEqualTo(i % 2 == 1);
        }
    }

    @Test
    void a_list_without_a_row_was_read_as_empty() {
        ClientOperation all = workload.finalReads().get(0);
        Step.Result result =
                (Step.Result) all.first().then().apply(List.of(List.of(-1L, "1/1a,2/4b")));
        assertThat((List<?>) result.value())
                .hasSize(6)
                .map(Object::toString)
                .contains("[r, -1, [1/1a, 2/4b]]", "[r, 3, []]");
    }

    @ParameterizedTest
    @CsvSource({"-1, -1", "2, 1", "1, 7"})
    void a_row_twice_or_out_of_order_or_not_asked_for_is_an_element_that_nobody_appended(
            long first, long second) {
        ClientOperation all = workload.finalReads().get(0);
        Step.Result result = (Step.Result)
                all.first().then().apply(List.of(List.of(first, "1/1a"), List.of(second, "2/1a")));
        assertThat((List<?>) result.value())
                .map(Object::toString)
                .contains("[r, -3, [stray row of key " + second + "]]");
    }
}
