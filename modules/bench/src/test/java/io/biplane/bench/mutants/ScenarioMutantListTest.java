package io.biplane.bench.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Checks that the mutants of the bundled scenarios fit the sources, without running them. */
class ScenarioMutantListTest {
    @Test
    void each_mutant_changes_what_stands_once_and_has_to_be_noticed() {
        Sources sources = ScenarioMutant.sources();
        for (ScenarioMutant mutant : ScenarioMutant.all()) {
            assertThat(mutant.changes()).as(mutant.toString()).isNotEmpty();
            assertThat(mutant.fails()).as(mutant.toString()).isNotEmpty();
            for (Change change : mutant.changes()) {
                assertThat(sources.misfit(change)).as(mutant.toString()).isEmpty();
            }
        }
    }

    @Test
    void each_delivered_scenario_has_a_mutant() throws Exception {
        TreeSet<String> delivered = new TreeSet<>();
        Path folder = ScenarioMutant.ROOT.resolve("scenarios");
        try (Stream<Path> files = Files.walk(folder)) {
            files.filter(file -> file.toString().endsWith(".yaml"))
                    .map(file -> folder.relativize(file).toString().replace('\\', '/'))
                    .forEach(file -> delivered.add(file.replaceAll("\\.yaml$", "")));
        }
        TreeSet<String> broken = new TreeSet<>();
        ScenarioMutant.all().forEach(mutant -> broken.add(mutant.scenario()));
        assertThat(broken).isEqualTo(delivered);
    }
}
