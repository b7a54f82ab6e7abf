package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.sim.SimClock;
import io.biplane.kernel.sim.Simulation;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Settings may stand in a project's {@code junit-platform.properties}. */
class PlatformPropertiesTest {
    static class Brief {
        @BiplaneTest(seeds = 5)
        void test(Simulation simulation, SimClock clock) {
            clock.run("1s");
        }
    }

    private static Launched launch(Path folder, String file, String... settings)
            throws IOException {
        Files.writeString(folder.resolve("junit-platform.properties"), file);
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (URLClassLoader project =
                new URLClassLoader(new URL[] {folder.toUri().toURL()}, before)) {
            thread.setContextClassLoader(project);
            return Launched.run(Brief.class, folder, settings);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @Test
    void the_file_says_how_many_seeds_run(@TempDir Path folder) throws IOException {
        assertThat(launch(folder, "biplane.seeds = 2\n").entries())
                .contains("biplane.seeds=2 of 2");
    }

    @Test
    void when_the_launcher_asks_for_seeds_then_the_seed_of_the_file_and_its_part_give_way(
            @TempDir Path folder) throws IOException {
        String file = "biplane.seed = 7\nbiplane.only = steps=fault-1\n";

        assertThat(launch(folder, file, "biplane.seeds", "2").lines())
                .containsExactly("successful seeds 1 to 2");
    }

    @Test
    void when_both_stand_in_one_place_then_the_seed_runs_alone(@TempDir Path folder)
            throws IOException {
        String file = "biplane.seed = 7\nbiplane.seeds = 2\n";

        assertThat(launch(folder, file).lines()).containsExactly("successful seed 7");
        assertThat(launch(folder, file, "biplane.seeds", "3", "biplane.seed", "4")
                        .lines())
                .containsExactly("successful seed 4");
    }

    /** System properties are of the whole JVM, so it has one of its own. */
    static final class WithSystemProperties {
        public static void main(String[] arguments) throws IOException {
            Path folder = Path.of(arguments[0]);
            String file = "biplane.seed = 7\nbiplane.seeds = 2\n";
            System.setProperty("biplane.seeds", "2");
            List<String> lines = new ArrayList<>(launch(folder, file).lines());
            System.setProperty("biplane.seed", "7");
            lines.addAll(launch(folder, file).lines());
            Files.write(folder.resolve("lines"), lines);
        }
    }

    @Test
    @Tag("slow")
    void when_the_command_line_repeats_a_value_of_the_file_then_it_goes_first_all_the_same(
            @TempDir Path folder) throws IOException, InterruptedException {
        Process process = Launched.process(WithSystemProperties.class, folder.toString())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile())
                .start();

        assertThat(process.waitFor()).isZero();
        assertThat(Files.readAllLines(folder.resolve("lines")))
                .containsExactly("successful seeds 1 to 2", "successful seed 7");
    }
}
