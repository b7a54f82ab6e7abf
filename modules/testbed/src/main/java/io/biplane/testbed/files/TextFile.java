package io.biplane.testbed.files;

import org.jspecify.annotations.NullMarked;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;

/**
 * Writes results as UTF-8. A lone surrogate, such as the half of an emoji that ends a shortened
 * text, becomes a question mark. The methods of {@link Files} would fail and lose the file.
 */
@NullMarked
public final class TextFile {
    private TextFile() {}

    /** Opens a file, with the options of {@link Files#newOutputStream}. */
    static BufferedWriter open(Path file, OpenOption... options) throws IOException {
        return new BufferedWriter(new OutputStreamWriter(
                Files.newOutputStream(file, options), StandardCharsets.UTF_8));
    }

    /** Writes a text, with the options of {@link Files#write}. */
    public static void write(Path file, String text, OpenOption... options) throws IOException {
        Files.write(file, text.getBytes(StandardCharsets.UTF_8), options);
    }
}
