package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.testkit.Golden;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The README's scenario prints what the README shows. Figures are masked, so that a change of a
 * modelled cost does not fail the test. {@code -Dgolden.rewrite=true} refreshes them.
 */
class ReadmeTest {
    private static final Path README = Path.of("../../README.md");
    private static final String COMMAND = "$ ./biplane run leaseholder.yaml\n";

    @Test
    void the_sample_output_is_the_whole_output_of_the_scenario(@TempDir Path folder)
            throws IOException {
        String readme = Files.readString(README);
        Path file = Files.writeString(folder.resolve("leaseholder.yaml"), scenario(readme));
        Session session = new Session()
                .with("BIPLANE_OUT", folder.resolve("store").toString())
                .with("LANG", "C.UTF-8");
        assertThat(session.run("run", file.toString())).as(session.err()).isZero();

        String printed = session.out()
                .replace(folder + "/", "")
                .replaceAll("\\b(build|trace) \\S+", "$1 …")
                .replaceAll("in \\S+ wall", "in … wall");
        String shown = block(readme, COMMAND);
        if (Boolean.getBoolean("golden.rewrite")) {
            Golden.check(README, readme.replace(COMMAND + shown, COMMAND + printed));
        }
        assertThat(masked(shown))
                .as("the sample output of README.md; refresh it with -Dgolden.rewrite=true")
                .isEqualTo(masked(printed));
    }

    @Test
    void getting_started_explains_the_same_scenario() throws IOException {
        assertThat(scenario(Files.readString(Path.of("../../docs/getting-started.md"))))
                .isEqualTo(scenario(Files.readString(README)));
    }

    private static String scenario(String page) {
        return block(page, "```yaml\n");
    }

    /** The text between the first occurrence of a line and the end of its code block. */
    private static String block(String page, String line) {
        assertThat(page).contains(line);
        int from = page.indexOf(line) + line.length();
        return page.substring(from, page.indexOf("```", from));
    }

    /** Without numbers, and without the padding and line breaks that depend on their width. */
    private static String masked(String text) {
        return text.replaceAll("\\d+(\\.\\d+)?", "#").replaceAll("\\s+", " ");
    }
}
