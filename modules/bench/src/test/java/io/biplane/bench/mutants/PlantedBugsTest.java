package io.biplane.bench.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.testkit.ChildJvm;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Holds the list of planted bugs to the sources; {@code -Pthorough} also compiles them. */
class PlantedBugsTest {
    private static List<PlantedBug> bugs() throws Exception {
        return Catalogue.read(ScenarioMutant.ROOT);
    }

    @Test
    void each_bug_says_what_it_is_and_marks_that_it_ran() throws Exception {
        TreeSet<String> names = new TreeSet<>();
        for (PlantedBug bug : bugs()) {
            assertThat(names.add(bug.name())).as("%s is there once", bug.name()).isTrue();
            assertThat(bug.name()).matches("[a-z0-9-]+");
            assertThat(bug.plants()).as(bug.name()).isNotEmpty();
            assertThat(bug.isMarked()).as("%s marks that it ran", bug.name()).isTrue();
            assertThat(bug.scenario())
                    .satisfiesAnyOf(
                            name -> assertThat(Seeds.BUILT_IN).containsKey(name),
                            name -> assertThat(ScenarioMutant.ROOT.resolve(name))
                                    .exists());
        }
    }

    @Test
    void each_change_fits_the_sources() throws Exception {
        Sources sources = ScenarioMutant.sources();
        List<String> misfits = new ArrayList<>();
        for (PlantedBug bug : bugs()) {
            for (Change change : bug.changes()) {
                sources.misfit(change).ifPresent(why -> misfits.add(bug.name() + ": " + why));
            }
        }
        assertThat(misfits).isEmpty();
    }

    /** In rounds, so that no class is changed twice in one: a start of the compiler for each. */
    @Test
    @Tag("slow")
    void each_changed_source_compiles(@TempDir Path folder) throws Exception {
        Sources sources = ScenarioMutant.sources();
        List<Map<String, String>> rounds = new ArrayList<>();
        for (PlantedBug bug : bugs()) {
            Map<String, String> texts = sources.changed(bug.changes());
            int round = 0;
            while (round < rounds.size()
                    && texts.keySet().stream().anyMatch(rounds.get(round)::containsKey)) {
                round++;
            }
            if (round == rounds.size()) {
                rounds.add(new LinkedHashMap<>());
            }
            rounds.get(round).putAll(texts);
        }
        List<String> errors = new ArrayList<>();
        for (Map<String, String> texts : rounds) {
            Path own = Files.createDirectories(folder.resolve("round" + rounds.indexOf(texts)));
            errors.addAll(Sources.compile(texts, own, ChildJvm.classPath()));
        }
        assertThat(errors).isEmpty();
    }

    @Test
    void nothing_stays_of_what_a_bug_has_changed_before(@TempDir Path own) throws Exception {
        Sources.compile(Map.of("Before", "class Before {}"), own, "");
        Sources.compile(Map.of("Now", "class Now {}"), own, "");

        assertThat(own.resolve("classes").toFile().list()).containsExactly("Now.class");
    }
}
