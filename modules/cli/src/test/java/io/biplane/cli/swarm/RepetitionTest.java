package io.biplane.cli.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.swarm.Reach;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.Lineage;
import io.biplane.search.swarm.Orders;

import org.junit.jupiter.api.Test;

import picocli.CommandLine;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

class RepetitionTest {
    /** Which of 100 passing seeds are repeated. */
    private static Stream<Long> repeated(String... arguments) throws Exception {
        SwarmFlags flags = CommandLine.populateCommand(new SwarmFlags(), arguments);
        ScenarioFile file = ScenarioFile.parse(
                "a.yaml", "scenario: a\nclusters: { e: { nodes: 1 } }\n", Overrides.NONE);
        Orders orders =
                new Orders(List.of(file), LongStream.rangeClosed(1, 100).boxed().toList());
        List<SwarmRun> runs =
                orders.seeds().stream().map(RepetitionTest::passed).toList();
        return new Repetition(null, orders, flags.repeatEvery(), flags.repeatLimit(), null)
                .chosen(runs, orders.numbers()).values().stream().map(SwarmRun::seed);
    }

    private static SwarmRun passed(long seed) {
        SeedRun run = new SeedRun(seed, SeedRun.Ending.PASSED, List.of(), "", List.of(), List.of());
        return new SwarmRun(
                "a.yaml",
                seed,
                SwarmRun.Verdict.HELD,
                Optional.of(run),
                Reach.NONE,
                SwarmRun.Confirmation.NOT_NEEDED,
                Lineage.NONE);
    }

    @Test
    void when_repeatIsNotGiven_then_atMostThreePassingRunsAreRepeated() throws Exception {
        assertThat(repeated()).containsExactly(100L, 80L, 60L);
        assertThat(repeated("--repeat=20")).containsExactly(100L, 80L, 60L, 40L, 20L);
    }
}
