package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.kernel.sim.Simulation;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class OrphanedSeedsTest {
    static class Base {
        @BiplaneTest(seeds = 1)
        void inherited(Simulation simulation) {
            simulation.runFor(1_000);
        }

        class Inner {
            void nested() {}
        }
    }

    static class Shop extends Base {
        @BiplaneTest(seeds = 1)
        void renamed(Simulation simulation) {
            simulation.runFor(1_000);
        }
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
                "gone.Shop.old",
                "stray")) {
            Files.writeString(corpus.resolve(test + ".seeds"), "# none\n");
        }
        Launched launched = Launched.run(Shop.class, folder);

        assertThat(launched.messages()).isEmpty();
        assertThat(launched.entries())
                .filteredOn(entry -> entry.contains("is of no test"))
                .satisfiesExactly(
                        entry -> assertThat(entry).contains("gone.Shop.old.seeds"),
                        entry -> assertThat(entry).contains(shop + ".old.seeds"),
                        entry -> assertThat(entry).contains("stray.seeds"));
    }
}
