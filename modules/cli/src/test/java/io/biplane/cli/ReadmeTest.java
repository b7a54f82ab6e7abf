package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.testkit.Golden;

import org.junit.jupiter.api.Tag;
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
        assertShown(readme, COMMAND, printed);
    }

    @Test
    @Tag("slow")
    void the_second_example_is_the_bundled_failover(@TempDir Path folder) throws IOException {
        String readme = Files.readString(README);
        String file = "scenarios/replication/failover.yaml";
        Session session =
                new Session().with("BIPLANE_OUT", folder.toString()).with("LANG", "C.UTF-8");

        assertThat(session.run("run", "../../" + file)).as(session.err()).isZero();

        String command = "$ ./biplane run " + file + "\n";
        String out = session.out();
        String printed = "…\n"
                + out.substring(out.indexOf("\n\n") + 2, out.indexOf("\n  █ CLIENTS")) + "…\n";
        assertShown(readme, command, printed);
        assertThat(Files.readString(Path.of("../..", file)))
                .endsWith(scenario(readme.substring(readme.indexOf("## Rehearse a failover"))));
    }

    private static void assertShown(String readme, String command, String printed)
            throws IOException {
        String shown = block(readme, command);
        if (Boolean.getBoolean("golden.rewrite")) {
            Golden.check(README, readme.replace(command + shown, command + printed));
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
