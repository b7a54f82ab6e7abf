package io.biplane.report.sweep;

import io.biplane.checker.history.Visible;
import io.biplane.report.picture.OutagePicture;
import io.biplane.testbed.runner.api.RunHeader;
import io.biplane.testbed.runner.sweep.Sweep;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes everything about a sweep into its folder. */
public final class SweepFiles {
    /** The page. */
    public static final String PAGE = "summary.html";
    /** The statistics for programs. */
    public static final String SUMMARY = "summary.json";

    /** The scenario file as it was read. */
    public static final String SOURCE = "source.yaml";

    private SweepFiles() {}

    /** Writes all files; the same sweep gives the same bytes. */
    public static void write(Sweep sweep, Path folder) throws IOException {
        file(folder, SUMMARY, SummaryJson.of(sweep));
        file(folder, "seeds.tsv", SeedTable.of(sweep));
        file(folder, "outages.svg", OutagePicture.draw(sweep));
        file(folder, PAGE, new SummaryPage(sweep).render());
    }

    private static void file(Path folder, String name, String text) throws IOException {
        Files.writeString(folder.resolve(name), text, StandardCharsets.UTF_8);
    }

    /** Keeps the text that the seeds had, and the flags that changed it, for a later comparison. */
    public static void writeSource(String text, RunHeader header, Path folder) throws IOException {
        String flags =
                header.flags().isEmpty() ? "" : "# with" + Visible.line(header.flags()) + "\n";
        Files.writeString(folder.resolve(SOURCE), flags + text, StandardCharsets.UTF_8);
    }
}
