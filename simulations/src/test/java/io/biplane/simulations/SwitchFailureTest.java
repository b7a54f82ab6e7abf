package io.biplane.simulations;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Cluster;
import io.biplane.junit.sim.Expect;
import io.biplane.junit.sim.Load;
import io.biplane.junit.sim.SimClock;

import java.time.Duration;

/** After "A Byzantine failure in the real world": six hours of elections. */
class SwitchFailureTest {
    @BiplaneTest(seeds = 2)
    void two_of_three_replicas_apart_do_not_take_turns_at_leading(
            Cluster cluster, Chaos chaos, Load load, SimClock clock) {
        Duration before = clock.now();
        chaos.partition("leader(main.kv)", "follower(main.kv)");
        clock.run("30s");
        Expect.sometimes(cluster.count("kv.proxy") > 0, "a request went by way of the third");
        assertThat(cluster.count("raft.leader")).as("elections").isZero();
        assertThat(load.since(before).unavailable()).isLessThan(Duration.ofSeconds(12));
        Load later = load.since(before.plusSeconds(15));
        assertThat(later.errors()).isZero();
        // Who still waits is no error yet.
        assertThat(later.slowest()).isLessThan(Duration.ofSeconds(1));
    }
}
