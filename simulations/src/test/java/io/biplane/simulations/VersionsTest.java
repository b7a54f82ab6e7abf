package io.biplane.simulations;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.Nodes;
import io.biplane.junit.Scenario;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Cluster;
import io.biplane.junit.sim.Fault;
import io.biplane.junit.sim.Load;
import io.biplane.junit.sim.SimClock;
import io.biplane.junit.sim.VirtualCluster;

/** Upgrades that an operator makes final by hand, or takes back. */
@Scenario(
        set = {
            "clusters.*.version=23.2",
            "clusters.*.settings={ cluster.auto_upgrade.enabled: false }",
            "clusters.*.virtual_clusters.main.settings={ cluster.auto_upgrade.enabled: false }",
            "timings.start=200ms",
            "load.kv.rate=10/s"
        })
class VersionsTest {
    @BiplaneTest(seeds = 1)
    void a_node_goes_back_while_nothing_is_final(
            Cluster cluster, Chaos chaos, Load load, SimClock clock) {
        Fault upgrade = chaos.inject("upgrade_binary: { node: n1, version: '24.1' }");
        clock.await(upgrade::isOver).within("30s");
        assertThat(cluster.node("n1").binary()).hasToString("24.1");
        Fault rollback = chaos.inject("rollback: { node: n1, version: '23.2' }");
        clock.await(rollback::isOver).within("30s");
        assertThat(cluster.node("n1").binary()).hasToString("23.2");
        clock.await(() -> cluster.node("n1").isLive()).within("5s");
        assertThat(load.errors()).isZero();
    }

    @BiplaneTest(seeds = 1)
    @Nodes(1)
    void there_is_no_way_back_from_a_final_version(Cluster cluster, Chaos chaos, SimClock clock) {
        Fault restart = chaos.inject("restart: { node: n1, version: '24.1' }");
        clock.await(restart::isOver).within("30s");
        Fault finalize = chaos.inject("finalize: { virtual_cluster: system, version: '24.1' }");
        clock.await(finalize::isOver).within("10s");
        Fault rollback = chaos.inject(
                "rollback: { node: n1, version: '23.2', expect_error: incompatible with data }");
        clock.await(rollback::isOver).within("30s");
        assertThat(cluster.node("n1").isRunning()).isFalse();
        Fault forward = chaos.inject("restart: { node: n1, version: '24.1' }");
        clock.await(forward::isOver).within("30s");
    }

    @BiplaneTest(seeds = 1)
    @Nodes(1)
    void a_virtual_cluster_may_be_behind_the_system_and_never_ahead(
            Cluster cluster, Chaos chaos, VirtualCluster main, SimClock clock) {
        Fault restart = chaos.inject("restart: { node: n1, version: '24.1' }");
        clock.await(restart::isOver).within("30s");
        Fault ahead = chaos.inject("finalize: { virtual_cluster: main, version: '24.1',"
                + " expect_error: preventing tenant upgrade }");
        clock.await(ahead::isOver).within("10s");
        assertThat(cluster.count("version.refused")).isEqualTo(1);

        Fault system = chaos.inject("finalize: { virtual_cluster: system, version: '24.1' }");
        clock.await(system::isOver).within("10s");
        clock.run("1s");
        assertThat(cluster.virtualCluster("system").version()).isEqualTo("24.1");
        assertThat(main.version()).isEqualTo("23.2");

        Fault follows = chaos.inject("finalize: { virtual_cluster: main, version: '24.1' }");
        clock.await(follows::isOver).within("10s");
        assertThat(main.version()).isEqualTo("24.1");
    }
}
