package io.biplane.search.regions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.biplane.raft.truth.Truth;
import io.biplane.raft.truth.TruthOptions;
import io.biplane.raft.truth.TruthReport;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

@Tag("slow")
class RegionTruthTest {
    private static TruthReport report;

    @BeforeAll
    static void measure() {
        report = Truth.run(
                TruthOptions.defaults(),
                List.of(RegionTruth.table(Long.getLong("seed", 1))),
                Truth.Progress.SILENT);
    }

    @Test
    void when_eachGoalIsMeasured_then_everyGateHolds() {
        assertThat(report.failures()).as(report.render()).isEmpty();
        assertThat(report.rows()).hasSize(74);
    }

    /** The page has a row per operation. A gateway that holds the lease saves up to 3 ms. */
    @Test
    void when_theManualGivesALatency_then_itIsTheMeasuredOne() throws IOException {
        String page = Files.readString(Path.of("../../docs/regions.md"));
        List<List<String>> table = page.substring(
                        page.indexOf("## Measured latencies"), page.indexOf("## Scenarios"))
                .lines()
                .filter(line -> line.matches("\\|.*\\d \\|"))
                .map(line -> Arrays.asList(line.split("\\s*[|/]\\s*")))
                .toList();
        assertThat(table).hasSameSizeAs(Operation.values());
        for (Operation operation : Operation.values()) {
            List<String> cells = table.get(operation.ordinal());
            int column = cells.size() - Goal.values().length * Region.values().length;
            for (Goal goal : Goal.values()) {
                for (Region client : Region.values()) {
                    String name = goal + " " + operation.label() + ", " + client.label();
                    assertThat(Double.parseDouble(cells.get(column++)))
                            .as(name)
                            .isCloseTo(measured(name), within(3.0));
                }
            }
        }
    }

    private static double measured(String name) {
        return report.rows().stream()
                .filter(row -> row.name().equals(name))
                .findFirst()
                .orElseThrow()
                .measured();
    }
}
