package io.biplane.scenario.language;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.biplane.scenario.model.LoadSpec;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

final class RareValuesTest {
    private static final String FILE = """
            scenario: s
            clusters: { east: {} }
            load:
              a: { workload: kv, clients: { usually: 1, rarely: 10 } }
              b: { workload: kv, clients: { rarely: 20, usually: 2 } }
            """;

    @Test
    void one_seed_in_ten_takes_all_rare_values() throws Exception {
        ScenarioFile file = ScenarioFile.parse("test.yaml", FILE, Overrides.NONE);
        List<Integer> clients = new ArrayList<>();
        for (long seed = 1; seed <= 300; seed++) {
            clients.add(file.scenarios(seed).getFirst().loads().stream()
                    .mapToInt(LoadSpec::clients)
                    .sum());
        }

        assertThat(clients).containsOnly(3, 30);
        assertThat(Collections.frequency(clients, 30)).isBetween(15, 45);
    }

    @Test
    void a_rare_value_needs_a_usual_one() {
        assertThatExceptionOfType(InvalidScenario.class)
                .isThrownBy(() -> ScenarioFile.parse(
                        "test.yaml", FILE.replace("usually: 1, ", ""), Overrides.NONE))
                .withMessageContaining("'usually' and 'rarely' go together");
    }
}
