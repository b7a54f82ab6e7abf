package io.biplane.report.swarm;

import io.biplane.report.sweep.SweepFiles;
import io.biplane.runner.swarm.Swarm;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.runner.sweep.Sweep;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.testbed.files.TextFile;
import io.biplane.testbed.files.WholeFile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;

/** Writes everything about a swarm into its folder. */
public final class SwarmFiles {
    /** The page. */
    public static final String PAGE = "summary.html";

    private static final String RESULTS = "results.jsonl";

    private SwarmFiles() {}

    /** Adds a run as it ends: whatever becomes of the process, what was found is kept. */
    public static void add(Swarm.File file, SwarmRun run, Path folder) throws IOException {
        TextFile.write(
                folder.resolve(RESULTS),
                RunLines.json(file, run),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    /**
     * Writes all files.
     *
     * @param files in the swarm's order; their texts are kept for a later comparison
     * @param verdict of the whole, in one word
     * @param missed what it did not try enough of, in words
     */
    public static void write(
            Swarm swarm, List<ScenarioFile> files, String verdict, List<String> missed, Path folder)
            throws IOException {
        StringBuilder lines = new StringBuilder();
        StringBuilder table = new StringBuilder(RunLines.HEADS);
        for (SwarmRun run : swarm.runs()) {
            lines.append(RunLines.json(swarm.file(run), run));
            table.append(RunLines.cells(run));
        }
        file(folder, RESULTS, lines.toString());
        file(folder, "seeds.tsv", table.toString());
        file(folder, "summary.json", SwarmJson.of(swarm, verdict, missed));
        file(folder, "junit.xml", SwarmJunit.of(swarm, missed));
        file(folder, PAGE, new SwarmPage(swarm).render(verdict, missed));
        for (int i = 0; i < swarm.files().size(); i++) {
            Sweep sweep = swarm.sweep(swarm.files().get(i));
            if (!sweep.runs().isEmpty()) {
                Path own = folder.resolve(folderOf(swarm, i));
                Files.createDirectories(own);
                SweepFiles.write(sweep, Optional.of(verdict), own);
                SweepFiles.writeSource(files.get(i).text(), sweep.header(), own);
            }
        }
    }

    /** For the page. It names the folder's copy of the file, since the folder may be moved. */
    static String replayCommand(Swarm swarm, SwarmRun run) {
        Swarm.File file = swarm.file(run);
        String copy = folderOf(swarm, swarm.files().indexOf(file)) + "/" + SweepFiles.SOURCE;
        return new Swarm.File(file.header().copiedTo(copy)).replayCommand(run);
    }

    /** Folder with a file's distributions; files of one name are told apart by their number. */
    static String folderOf(Swarm swarm, int index) {
        return (index + 1) + "-" + swarm.files().get(index).header().first().name();
    }

    private static void file(Path folder, String name, String text) throws IOException {
        WholeFile.write(folder.resolve(name), text);
    }
}
