package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Cluster;
import io.biplane.junit.sim.Load;
import io.biplane.junit.sim.SimClock;

import java.time.Duration;

/** The test of this module's first page. */
class LeaseholderTest {
    @BiplaneTest(seeds = 3)
    void writes_survive_the_leaseholder(Cluster cluster, Chaos chaos, Load load, SimClock clock) {
        clock.run("3s");
        chaos.kill("leaseholder(main.kv)");
        assertThat(cluster.hasLeaseholder("main.kv")).isFalse();
        clock.await(() -> cluster.hasLeaseholder("main.kv")).within("10s");
        clock.run("2s");
        assertThat(load.acknowledged()).isPositive();
    }

    /** The second kill met a process that was still starting, and had no lease. */
    @BiplaneTest(seeds = 1)
    @LightLoad
    void a_node_that_starts_again_is_no_leaseholder(Cluster cluster, Chaos chaos, SimClock clock) {
        assertThat(cluster.count("fault.host.boot")).isZero();
        chaos.kill("leaseholder(main.kv)").heal();
        clock.run("100ms");

        chaos.kill("leaseholder(main.kv)");

        assertThat(clock.now()).isGreaterThan(Duration.ofSeconds(1));
        assertThat(cluster.count("fault.host.boot")).isOne();
    }
}
