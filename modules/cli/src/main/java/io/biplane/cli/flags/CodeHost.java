package io.biplane.cli.flags;

import io.biplane.checker.history.Visible;
import io.biplane.report.console.Annotation;
import io.biplane.search.process.CliEnvironment;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Tells a code host what was found. GitHub shows ten errors of a step and drops the others without
 * a word; so the tenth says how many there are, and the step's summary, a page of its own, has
 * them.
 *
 * <p>Source: GitHub's documentation of workflow commands and of annotation limits.
 */
public final class CodeHost {
    private static final int SHOWN_MAX = 9;

    private CodeHost() {}

    /**
     * Prints annotations.
     *
     * @param found the most relevant first
     * @param out takes lines
     */
    public static void tell(
            List<Annotation> found, CliEnvironment environment, Consumer<String> out) {
        found.stream().limit(SHOWN_MAX).map(Annotation::command).forEach(out);
        if (found.size() <= SHOWN_MAX) {
            return;
        }
        List<String> rest = found.stream()
                .skip(SHOWN_MAX)
                .map(annotation -> Visible.line(annotation.toString()))
                .toList();
        Optional<String> summary = environment.variable("GITHUB_STEP_SUMMARY");
        boolean isWritten = summary.isPresent() && append(Path.of(summary.get()), rest);
        out.accept("::error::" + rest.size() + " more "
                + (isWritten ? "in this step's summary" : "in this step's log"));
        if (!isWritten) {
            rest.forEach(out);
        }
    }

    /**
     * The same on standard output; where that has JSON on standard error, which GitHub reads too.
     */
    public static void tell(List<Annotation> found, CliEnvironment environment, boolean isJson) {
        PrintStream out = isJson ? environment.err() : environment.out();
        tell(found, environment, line -> out.print(line + "\n"));
        out.flush();
    }

    /** False when the file cannot be written, which costs no result. */
    private static boolean append(Path summary, List<String> rest) {
        // Indented text is shown as it is, whatever stands in it.
        String text = "\n" + rest.size() + " more:\n\n"
                + rest.stream().map(line -> "    " + line + "\n").collect(Collectors.joining());
        try {
            Files.writeString(
                    summary,
                    text,
                    StandardCharsets.UTF_8,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
            return true;
        } catch (IOException unwritable) {
            return false;
        }
    }
}
