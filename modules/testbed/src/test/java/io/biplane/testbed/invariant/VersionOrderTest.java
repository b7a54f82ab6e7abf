package io.biplane.testbed.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.ClusterVersion;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The system goes first, and no further than the others can follow. */
class VersionOrderTest {
    private final VersionOrder order = new VersionOrder(
            new TreeMap<>(Map.of("system", version("24.1"), "main", version("23.2"))),
            Map.of(),
            () -> 0);

    @Test
    void when_aVirtualClusterGoesAheadOfTheSystem_then_theOrderIsBroken() {
        order.finalized("main", version("24.1"));
        assertThat(order.broken()).isEmpty();
        order.finalized("main", version("24.3"));
        assertThat(order.broken()).contains("a virtual cluster was finalized ahead of the system");
    }

    @Test
    void when_theSystemGoesFurtherThanAServedOneCanFollow_then_theOrderIsBroken() {
        order.read("n1", List.of("main"));
        order.finalized("system", version("24.3"));
        assertThat(order.broken())
                .contains("the system was finalized to 24.3, and 'main' at 23.2 cannot follow");
    }

    /** A node that is cut off does not hear that a service was stopped. */
    @Test
    void when_someNodeKnowsThatAServiceIsStopped_then_nobodyIsLeftBehind() {
        order.read("n1", List.of("main"));
        order.read("n2", List.of());
        order.finalized("system", version("24.3"));
        assertThat(order.broken()).isEmpty();
    }

    @Test
    void when_aVirtualClusterIsMadeMeanwhile_then_itBeginsAtTheSystemsVersion() {
        order.finalized("system", version("24.3"));
        order.read("n1", List.of("late"));
        order.finalized("system", version("25.2"));
        assertThat(order.broken()).isEmpty();
        order.finalized("system", version("25.4"));
        assertThat(order.broken()).isNotEmpty();
    }

    private static ClusterVersion version(String text) {
        return ClusterVersion.parse(text);
    }
}
