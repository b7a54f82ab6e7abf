package io.biplane.runner.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.random.SimRandom;
import io.biplane.runner.shrink.Size.Operation;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.testbed.workload.ClientOperation;
import io.biplane.testbed.workload.Workload;

import org.junit.jupiter.api.Test;

import java.util.List;

/** Which operations of a user's may go. */
class SizeTest {
    static class Any implements Workload {
        @Override
        public List<String> schema() {
            return List.of();
        }

        @Override
        public ClientOperation next(int client, long number, SimRandom random) {
            throw new AssertionError("nothing is run");
        }
    }

    static final class Marked extends Any implements Workload.Independent {}

    /** One in four of the twelve operations of four clients. */
    private static List<Operation> sample(Class<?> workload) throws Exception {
        String text = """
                scenario: sizes
                horizon: 1s
                clusters: { e: { nodes: 1 } }
                load: { own: { workload: %s, clients: 4, rate: 12/s } }
                """.formatted(workload.getName());
        LoadSpec load = ScenarioFile.parse("sizes.yaml", text, Overrides.NONE)
                .scenarios(1)
                .get(0)
                .loads()
                .get(0);
        return Size.sample(load, Size.operations(load, 1_000_000_000L), 4);
    }

    @Test
    void a_client_keeps_its_first_operations_unless_they_are_independent() throws Exception {
        assertThat(sample(Any.class))
                .containsExactly(new Operation(1, 1), new Operation(1, 2), new Operation(1, 3));
        assertThat(sample(Marked.class)).containsExactly(new Operation(3, 1), new Operation(4, 2));
    }
}
