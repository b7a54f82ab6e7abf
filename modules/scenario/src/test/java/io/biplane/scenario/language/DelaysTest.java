package io.biplane.scenario.language;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.biplane.base.random.SimRandom;
import io.biplane.scenario.timeline.MachineFault;
import io.biplane.scenario.timeline.NetworkFault;
import io.biplane.scenario.timeline.Verb;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.stream.DoubleStream;

/** The distributions that a fault's delay may have. */
final class DelaysTest {
    private static final int DRAWS = 40_000;

    private static MachineFault.SlowDisk slowDisk(String sync) throws InvalidScenario {
        String text = "scenario: s\nclusters: { e: { nodes: 1 } }\n"
                + "timeline: [{ at: 1s, slow_disk: { node: n1, sync: " + sync + " } }]";
        return (MachineFault.SlowDisk) ScenarioFile.parse("test.yaml", text, Overrides.NONE)
                .scenarios(1)
                .get(0)
                .timeline()
                .get(0)
                .verb();
    }

    /** Mean, median and 99th percentile in milliseconds, by their closed forms. */
    @ParameterizedTest
    @CsvSource({
        "10ms,                10, 10,   10",
        "5ms..15ms,           10, 10,   14.9",
        "normal(10ms +- 2ms), 10, 10,   14.65",
        "exponential(10ms),   10, 6.93, 46.05",
        "1ms or 91ms in 10%,  10, 1,    91"
    })
    void what_is_drawn_is_what_was_written(String text, double mean, double median, double high)
            throws Exception {
        MachineFault.SlowDisk verb = slowDisk(text);
        SimRandom random = new SimRandom(1, "delays");
        double[] millis = DoubleStream.generate(() -> verb.sync().draw(random) / 1e6)
                .limit(DRAWS)
                .sorted()
                .toArray();
        assertThat(DoubleStream.of(millis).sum() / DRAWS).isCloseTo(mean, withinPercentage(4));
        assertThat(millis[DRAWS / 2]).isCloseTo(median, withinPercentage(4));
        assertThat(millis[DRAWS / 100 * 99]).isCloseTo(high, withinPercentage(4));
        assertThat(verb.label(List.of(List.of("n1")))).isEqualTo("slow_disk n1 to " + text);
    }

    /** Of these seeds some draw the lower end, at which there could be no bursts. */
    @Test
    void a_drawn_loss_is_never_none() throws Exception {
        ScenarioFile file = ScenarioFile.parse("test.yaml", """
                scenario: s
                clusters: { e: { nodes: 2 } }
                timeline: [{ at: 1s, slow_network: { from: n1, loss: 0%..1%, burst: 1s } }]
                """, Overrides.NONE);
        double least = 1;
        for (long seed = 1; seed <= 500; seed++) {
            Verb verb = file.scenarios(seed).get(0).timeline().get(0).verb();
            least = Math.min(least, ((NetworkFault.SlowNetwork) verb).lossFraction());
        }
        assertThat(least).isEqualTo(0.0001);
    }

    @ParameterizedTest
    @CsvSource({
        "normal(10ms), is no distribution",
        "pareto(1ms), is no distribution",
        "1ms or 2ms, is no distribution",
        "1ms or 2ms in 120%, is no percentage"
    })
    void what_is_none_is_refused(String text, String message) {
        assertThatThrownBy(() -> slowDisk(text))
                .hasMessageContaining("test.yaml:3:")
                .hasMessageContaining(message);
    }
}
