package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.kernel.sim.Simulation;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class OrphanedSeedsTest {
    abstract static class Base {
        @BiplaneTest(seeds = 1)
        void inherited(Simulation simulation) {
            simulation.runFor(1_000);
        }

        @Nested
        class Inner {
            @BiplaneTest(seeds = 1)
            void nested(Simulation simulation) {
                simulation.runFor(1_000);
            }
        }
    }

    static class Shop extends Base {
        void old() {}

        @BiplaneTest(seeds = 1)
        void renamed(Simulation simulation) {
            simulation.runFor(1_000);
        }
    }

    static class Pinned {
        @BiplaneTest
        @Seed(1)
        void runs(Simulation simulation) {
            simulation.runFor(1_000);
        }
    }

    @Test
    void seeds_that_a_seed_annotation_silences_are_told(@TempDir Path folder) throws IOException {
        Path corpus = Files.createDirectory(folder.resolve("corpus"));
        Files.writeString(corpus.resolve(Pinned.class.getName() + ".runs.seeds"), "1\n7\n");

        assertThat(Launched.run(Pinned.class, folder).entries())
                .anyMatch(entry -> entry.contains("has @Seed, so its saved seeds [7] do not run"));
    }

    @Test
    void seeds_of_a_test_that_is_gone_are_told_once(@TempDir Path folder) throws IOException {
        Path corpus = Files.createDirectory(folder.resolve("corpus"));
        String shop = Shop.class.getName();
        for (String test : List.of(
                shop + ".renamed",
                shop + ".inherited",
                shop + "$Inner.nested",
                shop + ".old",
                Base.class.getName() + ".inherited",
                "gone.Shop.old",
                "stray")) {
            Files.writeString(corpus.resolve(test + ".seeds"), "# none\n");
        }
        Launched launched = Launched.run(Shop.class, folder);

        assertThat(launched.messages()).isEmpty();
        assertThat(launched.entries())
                .filteredOn(entry -> entry.contains("belongs to no test"))
                .satisfiesExactly(
                        entry -> assertThat(entry).contains("gone.Shop.old.seeds"),
                        entry -> assertThat(entry).contains("Base.inherited.seeds"),
                        entry -> assertThat(entry).contains(shop + ".old.seeds"),
                        entry -> assertThat(entry).contains("stray.seeds"));
    }
}
