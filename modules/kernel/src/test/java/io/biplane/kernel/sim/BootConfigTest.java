package io.biplane.kernel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;

import org.junit.jupiter.api.Test;

/** What a system loads at its start does not depend on the order of the class path. */
class BootConfigTest {
    @Test
    void extensions_areLoadedInTheOrderOfTheirNames_whateverTheClassPath() {
        Config one = ConfigFactory.parseString("akka.library-extensions = [c, a], x = 1");
        Config other = ConfigFactory.parseString("akka.library-extensions = [a, c], x = 1");

        assertThat(BootConfig.withoutOrderOfClassPath(one))
                .isEqualTo(BootConfig.withoutOrderOfClassPath(other));
        assertThat(BootConfig.CONFIG.getStringList("akka.library-extensions")).isSorted();
        assertThat(BootConfig.CONFIG.getStringList("akka.library-extensions"))
                .contains("akka.serialization.SerializationExtension$");
    }

    @Test
    void a_closed_configuration_has_the_kernels_and_takes_no_other() {
        Config closed = Host.closedConfig(ConfigFactory.parseString("akka.loglevel = DEBUG"));

        assertThat(closed.getString("akka.loglevel")).isEqualTo("DEBUG");
        assertThat(closed.getBoolean("akka.jvm-shutdown-hooks")).isFalse();
        assertThat(closed.withFallback(ConfigFactory.parseString("x = 1")).hasPath("x"))
                .isFalse();
        assertThat(BootConfig.CONFIG
                        .withFallback(ConfigFactory.parseString("x = 1"))
                        .hasPath("x"))
                .isTrue();
    }

    /**
     * One of Akka Cluster's serializers starts a timer in every system.
     *
     * <p>Seen to fail: with that library on the class path of the command, the drain had another
     * digest than from the source tree.
     */
    @Test
    void a_system_is_the_same_with_and_without_akka_cluster() throws Exception {
        Config without = ConfigFactory.parseString(
                "akka.actor { serializers { ours = x.Ours }, serialization-bindings { \"x.A$B\" = ours } }");
        Config with = ConfigFactory.parseString(
                        "akka.actor { serializers { data = akka.cluster.ddata.Serializer, misc = akka.remote.S },"
                                + " serialization-bindings { \"akka.cluster.ddata.R$M\" = data } }")
                .withFallback(without);

        assertThat(BootConfig.withoutCluster(with)).isEqualTo(without);
        assertThat(BootConfig.withoutCluster(ConfigFactory.empty()).isEmpty()).isTrue();
        // Else Akka would lay them under the configuration again.
        assertThat(SystemClassLoader.INSTANCE.getResources("reference.conf").hasMoreElements())
                .isFalse();
    }

    @Test
    void a_configuration_brings_neither_threads_nor_ports_nor_chance() {
        Config config = BootConfig.of(ConfigFactory.parseString(
                "akka.actor.provider = cluster, akka.circuit-breaker.db.random-factor = 0.5"));

        assertThat(config.getString("akka.actor.provider")).startsWith("io.biplane.");
        assertThat(config.getDouble("akka.circuit-breaker.db.random-factor")).isZero();
        // Of a library's reference.conf: Akka's own has one.
        assertThat(config.getString("akka.io.pinned-dispatcher.type")).startsWith("io.biplane.");
    }
}
