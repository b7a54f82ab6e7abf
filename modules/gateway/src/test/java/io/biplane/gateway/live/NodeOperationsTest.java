package io.biplane.gateway.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.gateway.console.Console;
import io.biplane.gateway.console.Tempo;
import io.biplane.gateway.recording.SessionPlan;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/** The output of {@code \demo decommission} and {@code recommission}. */
class NodeOperationsTest {
    private static final String SCENARIO = """
            scenario: four nodes
            clusters:
              demo: { nodes: 4, storage: heap, virtual_clusters: { app: { ranges: 1 } } }
            """;

    private final List<String> lines = new ArrayList<>();

    private void type(SessionWorld world, String line, String awaited) {
        lines.clear();
        world.simulation().inbox().submit(Console.CHANNEL, line);
        world.simulation().inbox().drain();
        for (int i = 0; i < 600 && lines.stream().noneMatch(text -> text.contains(awaited)); i++) {
            world.simulation().runFor(100_000_000L);
        }
        assertThat(lines).as(line).anyMatch(text -> text.contains(awaited));
    }

    @Test
    void when_nodesAreToLeave_then_theFirstGoes_andTheSecondIsRefused() {
        SessionPlan plan = new SessionPlan("test", "", SCENARIO, 1, "app", List.of());
        try (SessionWorld world =
                new SessionWorld(plan, SourceUris.NONE, (watch, homes) -> Tempo.NONE)) {
            world.console()
                    .onOutput(output -> lines.addAll(output.text().lines().toList()));
            type(world, "\\demo decommission 7", "there is no node n7");

            type(world, "\\demo decommission 1", "decommissioning n1");
            type(world, "\\demo recommission 1", "ERROR: n1 was recommissioned");

            type(world, "\\demo decommission 1", "No more data reported on target nodes.");
            assertThat(lines)
                    .anyMatch(line -> line.matches("1 +true +0 +true +decommissioning +false"))
                    .contains("node is draining... remaining: 0 (complete)");
            type(world, "\\demo recommission 1", "n1 found to be decommissioned");

            type(world, "\\demo decommission 2", "ERROR: Cannot decommission nodes.");
            assertThat(lines.get(0)).isEqualTo("ranges blocking decommission detected");
            assertThat(lines.get(1))
                    .matches("n2 has \\d+ replicas blocked with error: \"0 of 2 live.*");
        }
    }
}
