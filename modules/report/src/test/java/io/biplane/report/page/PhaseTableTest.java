package io.biplane.report.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.VariantResult;
import io.biplane.scenario.model.Variant;
import io.biplane.testbed.detail.Details;
import io.biplane.testbed.result.ChangesSeen;
import io.biplane.testbed.result.LatencySummary;
import io.biplane.testbed.result.OperationTotal;
import io.biplane.testbed.result.Phase;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A long table shows what stands out, and what that is held against. */
final class PhaseTableTest {
    private static final long MS = 1_000_000L;
    private static final long SECOND = 1_000 * MS;

    private static Phase phase(String name, int number, long p99Millis) {
        LatencySummary took =
                new LatencySummary(100, 0, 0, 2 * MS, 0, 2 * MS, p99Millis * MS, 0, p99Millis * MS);
        OperationTotal total = new OperationTotal("main", "kv", "read", 100, 0, 0, 0, took, took);
        return new Phase(name, number * SECOND, (number + 1) * SECOND, List.of(total));
    }

    private static String table(String first) {
        List<Phase> phases = new ArrayList<>();
        phases.add(phase(first, 0, 3));
        for (int i = 1; i < 12; i++) {
            phases.add(phase("during step " + i, i, i == 7 ? 900 : 3));
        }
        VariantResult variant = new VariantResult(
                Variant.ONLY,
                RunVerdict.PASSED,
                new VariantResult.Trace(20 * SECOND, "0", 0),
                new VariantResult.Traffic(
                        List.of(), List.of(), List.of(), phases, List.of(), List.of(), List.of()),
                VariantResult.Findings.NONE,
                new VariantResult.Course(
                        List.of(), List.of(), List.of(), List.of(), ChangesSeen.NONE, Map.of()),
                Details.NONE);
        return Html.of((out, tags) -> JtePhasesGenerated.render(out, tags, List.of(variant)))
                .replaceAll("(?s)<details>.*", "");
    }

    /** With a step inside the warm-up there is no phase "before": the warm-up stands for it. */
    @Test
    void a_long_table_has_the_phase_that_others_are_held_against() {
        for (String first : List.of("before", "warm-up")) {
            assertThat(table(first))
                    .contains(">" + first + "<", ">during step 7<", "10 others are folded")
                    .doesNotContain("during step 6<");
        }
    }
}
