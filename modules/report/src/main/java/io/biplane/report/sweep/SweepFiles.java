package io.biplane.report.sweep;

import io.biplane.checker.history.Visible;
import io.biplane.report.picture.OutagePicture;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.sweep.Sweep;
import io.biplane.testbed.files.WholeFile;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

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
        write(sweep, Optional.empty(), folder);
    }

    /** The same, for seeds that may be part of a swarm with a verdict of its own. */
    public static void write(Sweep sweep, Optional<String> swarmVerdict, Path folder)
            throws IOException {
        // What each seed came to goes first, should the disk be nearly full.
        file(folder, "seeds.tsv", SeedTable.of(sweep));
        file(folder, SUMMARY, SummaryJson.of(sweep));
        file(folder, "outages.svg", OutagePicture.draw(sweep));
        file(folder, PAGE, new SummaryPage(sweep, swarmVerdict).render());
    }

    /** What {@link #SUMMARY} holds. */
    public static String summary(Sweep sweep) {
        return SummaryJson.of(sweep);
    }

    private static void file(Path folder, String name, String text) throws IOException {
        WholeFile.write(folder.resolve(name), text);
    }

    /** Keeps the text that the seeds had, and the flags that changed it, for a later comparison. */
    public static void writeSource(String text, RunHeader header, Path folder) throws IOException {
        String flags =
                header.flags().isEmpty() ? "" : "# with" + Visible.line(header.flags()) + "\n";
        WholeFile.write(folder.resolve(SOURCE), flags + text);
    }
}
