package io.biplane.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;

import org.junit.jupiter.api.Test;

/** What a simulation keeps of an application's configuration. */
class PersistencePluginsTest {
    @Test
    void when_anApplicationHasAnotherJournal_then_whatItSaysOfThatStays() {
        Config simulated = PersistencePlugins.simulated("a", ConfigFactory.parseString("""
                akka.actor.allow-java-serialization = on
                akka.persistence.journal.plugin = jdbc-journal
                jdbc-journal { class = x.Jdbc, event-adapters.up = "shop.Upcaster" }
                """));
        Config journal = simulated.getConfig(PersistencePlugins.journalId("a"));

        assertThat(journal.getString("class")).isEqualTo(BiplaneJournal.class.getName());
        assertThat(journal.getString("event-adapters.up")).isEqualTo("shop.Upcaster");
        assertThat(journal.getString("circuit-breaker.call-timeout"))
                .as("Akka's own")
                .isEqualTo("10s");
        assertThat(simulated.getBoolean("akka.actor.allow-java-serialization")).isTrue();
    }

    @Test
    void when_anApplicationIsSimulated_then_itsAdaptersAndItsStashStay() {
        Config simulated = PersistencePlugins.simulated("a", ConfigFactory.parseString("""
                akka.persistence.journal.plugin = "biplane.persistence.journal"
                biplane.persistence.journal.event-adapters.up = "shop.Upcaster"
                biplane.persistence.journal.event-adapter-bindings { "shop.Event" = up }
                biplane.persistence.snapshot-store.only-one-snapshot = on
                shop.patience = 1s
                shop.patience = ${akka.actor.creation-timeout}
                """));
        Config journal =
                simulated.getConfig(simulated.getString("akka.persistence.journal.plugin"));
        Config snapshots =
                simulated.getConfig(simulated.getString("akka.persistence.snapshot-store.plugin"));

        assertThat(journal.getString("volume")).isEqualTo(PersistencePlugins.journalVolume("a"));
        assertThat(journal.getString("event-adapters.up")).isEqualTo("shop.Upcaster");
        assertThat(journal.getString("event-adapter-bindings.\"shop.Event\"")).isEqualTo("up");
        assertThat(simulated.getString("biplane.persistence.journal.volume"))
                .as("for an entity that names its plugin")
                .isEqualTo(PersistencePlugins.journalVolume("a"));
        assertThat(snapshots.getBoolean("only-one-snapshot")).isTrue();
        assertThat(simulated.getInt("akka.persistence.typed.stash-capacity"))
                .as("Akka's own")
                .isEqualTo(4096);
        assertThat(simulated.getString("shop.patience")).isEqualTo("20s");
        assertThat(simulated.hasPath("akka.scheduler"))
                .as("nothing that it has not said")
                .isFalse();
    }
}
