package io.biplane.cli.shrink;

import io.biplane.cli.flags.CommandFailure;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The file that a small failing run is written to; its head tells what it is. */
record Result(Path path) {
    private static final String HEAD = "# Shrunk by biplane: ";

    /** Finds out whether it can be written, before anything takes time. */
    Result(Path path, Path input) throws IOException {
        this(path);
        Path folder = path.toAbsolutePath().getParent();
        if (Files.isDirectory(path) || !Files.isDirectory(folder) || !Files.isWritable(folder)) {
            throw CommandFailure.usage("cannot write " + path + ": "
                    + (Files.isDirectory(path)
                            ? "it is a folder"
                            : Files.isDirectory(folder)
                                    ? "permission denied"
                                    : "there is no folder " + folder)
                    + "; name another file with --out");
        }
        boolean isOwn = Files.notExists(path)
                || Files.isWritable(path)
                        && Files.readString(path, StandardCharsets.UTF_8).startsWith(HEAD);
        if (!isOwn) {
            throw CommandFailure.usage(path + " is there already, and no result of this command;"
                    + " name another file with --out");
        }
    }

    /** Writes a scenario below lines of comment. */
    void write(String title, List<String> lines, String scenario) throws IOException {
        StringBuilder text = new StringBuilder(comment(HEAD + title));
        lines.forEach(line -> text.append(comment("# " + line)));
        Files.writeString(path, text.append(scenario), StandardCharsets.UTF_8);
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
