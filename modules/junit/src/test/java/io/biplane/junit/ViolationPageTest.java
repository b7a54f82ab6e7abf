package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.sim.SimClock;
import io.biplane.junit.sim.Sql;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The page on violations shows what a test says, but for numbers, and names files that exist. */
class ViolationPageTest {
    @Nodes(1)
    static class Cleaning {
        @BiplaneTest
        void test(Sql sql, SimClock clock) {
            sql.execute("DELETE FROM kv");
            clock.run("1s");
        }
    }

    @Test
    @Tag("slow")
    void the_page_shows_a_real_violation(@TempDir Path folder) throws IOException {
        String page = Files.readString(Path.of("..", "..", "docs", "debugging.md"))
                .split("## Reading a failure")[1]
                .split("\n## ")[0];
        assertThat(Launched.run(
                                Cleaning.class,
                                folder.resolve("search"),
                                "biplane.seeds",
                                "1",
                                "biplane.shrink",
                                "6")
                        .messages()
                        .get(0))
                .containsPattern("(?m)^the whole run: mvn test .* -Dbiplane.seed=1$");
        assertThat(page).contains("after `the whole run:`, which ends with `-Dbiplane.seed=1`");
        String message = Launched.run(Cleaning.class, folder, "biplane.seed", "1")
                .messages()
                .get(0);
        Path report = folder.resolve("out/" + Cleaning.class.getName() + ".test/s1");

        assertThat(shape(page))
                .contains("```\n"
                        + shape(String.join("\n", message.lines().toList().subList(1, 3)))
                        + "\n```");
        List<String> files = page.lines()
                .filter(line -> line.matches("\\| `[a-z]+(\\.[a-z]+|/)` \\|.*"))
                .map(line -> line.split("`", 3)[1])
                .toList();
        assertThat(files)
                .isNotEmpty()
                .allSatisfy(file -> assertThat(report.resolve(file)).exists());
    }

    private static String shape(String text) {
        return text.replaceAll("[0-9]+", "#");
    }
}
