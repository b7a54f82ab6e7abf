package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.sim.SimClock;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;

/** Settings may stand in a project's {@code junit-platform.properties}. */
class PlatformPropertiesTest {
    static class Brief {
        @BiplaneTest(seeds = 5)
        @Nodes(1)
        void test(SimClock clock) {
            clock.run("1s");
        }
    }

    @Test
    void the_file_says_how_many_seeds_run(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("junit-platform.properties"), "biplane.seeds = 2\n");
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (URLClassLoader project =
                new URLClassLoader(new URL[] {folder.toUri().toURL()}, before)) {
            thread.setContextClassLoader(project);
            assertThat(Launched.run(Brief.class, folder).entries())
                    .contains("biplane.seeds=2 of 2");
        } finally {
            thread.setContextClassLoader(before);
        }
    }
}
