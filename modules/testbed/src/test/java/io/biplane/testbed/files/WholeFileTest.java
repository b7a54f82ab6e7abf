package io.biplane.testbed.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

class WholeFileTest {
    @TempDir
    private Path folder;

    @Test
    void a_write_that_fails_names_the_file_and_leaves_it_alone() throws IOException {
        Path file = Files.writeString(folder.resolve("table"), "old");
        Path nowhere = folder.resolve("no/table");

        assertThatThrownBy(() -> WholeFile.write(file, writer -> {
                    writer.append("half").flush();
                    throw new IOException("no room");
                }))
                .hasMessage(file + ": no room");
        assertThatThrownBy(() -> WholeFile.write(nowhere, "new"))
                .isInstanceOf(NoSuchFileException.class)
                .hasMessage(nowhere.toString());

        assertThat(file).hasContent("old");
        assertThat(folder.toFile().list()).containsExactly("table");
    }

    @Test
    void a_text_that_was_cut_inside_an_emoji_is_still_written() throws IOException {
        String cut = "😀 and 😀".substring(0, 8) + "...";

        WholeFile.write(folder.resolve("results"), cut);
        TextFile.write(folder.resolve("journal"), cut);

        assertThat(Files.readString(folder.resolve("results"))).isEqualTo("😀 and ?...");
        assertThat(Files.readString(folder.resolve("journal"))).isEqualTo("😀 and ?...");
    }

    @Test
    void a_link_stays_one_also_if_it_leads_nowhere_yet() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("link"), Path.of("table"));

        WholeFile.write(link, "first");
        WholeFile.write(link, "second");

        assertThat(link).isSymbolicLink();
        assertThat(folder.resolve("table")).hasContent("second");
    }
}
