package io.biplane.cli.explain;

import io.biplane.search.process.CommandFailure;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Whether a line of a run's histories tells of a client's operation; looked up before the run is
 * repeated for it.
 */
public final class HistoryLine {
    private static final String NAME = "history.jsonl";
    /** Reads of the final state come from no client's session. */
    private static final String NO_NODE = "\"node\":\"\"";

    private HistoryLine() {}

    /**
     * Checks a line's number.
     *
     * @param folder of the run; its variants have a history each, and one of them has to have the
     *     line
     * @param flag that names the line
     * @throws CommandFailure when none does
     */
    public static void check(Path folder, int line, String flag) throws IOException {
        List<Path> histories;
        try (Stream<Path> files = Files.walk(folder.toRealPath(), 2)) {
            histories = files.filter(file -> file.endsWith(NAME)).sorted().toList();
        }
        long most = 0;
        boolean isFinalRead = false;
        for (Path history : histories) {
            List<String> lines = Files.readAllLines(history, StandardCharsets.UTF_8);
            most = Math.max(most, lines.size());
            if (line >= 1 && line <= lines.size()) {
                isFinalRead = lines.get(line - 1).contains(NO_NODE);
                if (!isFinalRead) {
                    return;
                }
            }
        }
        throw CommandFailure.usage(
                isFinalRead
                        ? flag + ": line " + line + " of " + NAME
                                + " is a read of the final state, after the run"
                        : flag + ": there is no operation " + line + "; " + NAME
                                + (most == 0 ? " is empty" : " has lines 1 to " + most));
    }
}
