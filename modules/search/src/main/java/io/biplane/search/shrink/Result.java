package io.biplane.search.shrink;

import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.OutFile;
import io.biplane.testbed.files.WholeFile;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The file that a small failing run is written to; its head tells what it is. */
public record Result(Path path) {
    private static final String HEAD = "# Shrunk by biplane: ";

    /** Finds out whether it can be written, before anything takes time. */
    public Result(Path path, Path input) throws IOException {
        this(path);
        OutFile.requireWritable("--out", path);
        boolean isOwn = Files.notExists(path) || Files.isRegularFile(path) && isResult(path);
        if (!isOwn) {
            throw CommandFailure.usage(path + " is there already, and no result of this command;"
                    + " name another file with --out");
        }
    }

    /** An empty file holds nothing that could be lost. */
    private static boolean isResult(Path path) throws IOException {
        try (InputStream in = Files.newInputStream(path)) {
            String head = new String(in.readNBytes(HEAD.length()), StandardCharsets.UTF_8);
            return head.isEmpty() || head.equals(HEAD);
        }
    }

    /**
     * Writes a scenario below lines of comment.
     *
     * @param otherwise is given the text if it cannot be written: it has taken long to find
     */
    void write(String title, List<String> lines, String scenario, PrintStream otherwise)
            throws IOException {
        StringBuilder text = new StringBuilder(comment(HEAD + title));
        lines.forEach(line -> text.append(comment("# " + line)));
        try {
            WholeFile.write(path, text.append(scenario));
        } catch (IOException unwritable) {
            otherwise.print(text);
            throw unwritable;
        }
    }

    /** Rows and messages may have line breaks, and characters that YAML allows nowhere. */
    private static String comment(String line) {
        return line.replaceAll("\\R", "\n#   ")
                        .replaceAll("[\\p{Cc}\\p{Cs}\\uFFFE\\uFFFF&&[^\n]]", " ")
                        .stripTrailing()
                + "\n";
    }

    /** A file beside it for something else that was found. */
    Result beside(int number) {
        String name = path.getFileName().toString();
        String base = name.endsWith(".yaml") ? name.substring(0, name.length() - 5) : name;
        return new Result(path.resolveSibling(base + "-other-" + number + ".yaml"));
    }
}
