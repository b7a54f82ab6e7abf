package io.biplane.junit.seeds;

import io.biplane.testbed.files.WholeFile;

import org.jspecify.annotations.NullMarked;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The points of a test that gave a finding once, a line each with the point's name and the finding.
 * They run first, and whatever the budget.
 *
 * @param file need not exist
 */
@NullMarked
public record SavedPoints(Path file) {
    public static final String SUFFIX = ".points";

    public boolean has(String point) {
        return text().lines().anyMatch(line -> line.strip().split("\\s+", 2)[0].equals(point));
    }

    /** Adds a point, unless it is there or the file cannot be written. */
    public void keep(String point, String finding) {
        if (has(point)) {
            return;
        }
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            WholeFile.write(
                    file,
                    (text().strip() + System.lineSeparator() + point + "  " + finding).strip()
                            + System.lineSeparator());
        } catch (IOException readOnly) {
            // The finding is reported anyway, and the point runs again with all others.
        }
    }

    private String text() {
        try {
            return Files.isRegularFile(file)
                    ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                            .replaceFirst("^\\uFEFF", "")
                    : "";
        } catch (IOException unreadable) {
            throw new UncheckedIOException("cannot read " + file, unreadable);
        }
    }
}
