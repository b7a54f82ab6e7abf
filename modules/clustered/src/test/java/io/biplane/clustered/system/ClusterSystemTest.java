package io.biplane.clustered.system;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;

class ClusterSystemTest {
    @Test
    @Timeout(120)
    void a_system_that_does_not_end_is_waited_for_only_so_long() {
        ActorSystem<Void> system =
                ClusterSystem.start(Behaviors.empty(), "worker", HostPort.parse("0"));
        try {
            assertThat(ClusterSystem.awaitEnd(system, Duration.ofMillis(1))).isFalse();
        } finally {
            system.terminate();
        }
        assertThat(ClusterSystem.awaitEnd(system, Duration.ofMinutes(1))).isTrue();
    }
}
