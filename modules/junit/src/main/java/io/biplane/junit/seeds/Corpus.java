package io.biplane.junit.seeds;

import io.biplane.testbed.files.WholeFile;

import org.junit.jupiter.api.extension.ExtensionConfigurationException;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Seeds that failed once, a line each: {@code 17 linearizable(kv)}, and behind the word
 * {@code only} what of its run was enough. Seeds are added at the end alone, so that a test keeps
 * its number. The file is written beside itself and takes its own place when it is complete: a
 * process that dies leaves the old one or the new.
 *
 * @param file need not exist
 */
public record Corpus(Path file) {
    /** Two spaces before it: there are none in what kind of failure it was. */
    private static final String ONLY = "  only ";

    /** Empty lines, comments, and what a merge leaves around the seeds of both sides. */
    private static final Pattern WITHOUT_SEED = Pattern.compile("\\s*(#.*)?|[<=>|]{7}.*");

    /**
     * In the order in which they were found, each once.
     *
     * @throws ExtensionConfigurationException for a line that may be meant as a seed, and is none
     */
    public List<Long> seeds() {
        List<String> lines = lines();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (seed(line).isEmpty() && !WITHOUT_SEED.matcher(line).matches()) {
                throw new ExtensionConfigurationException(file + ":" + (i + 1) + ": '" + line
                        + "' is not a seed: begin the line with a whole number of 0 or more and a"
                        + " space, or with # for a comment");
            }
        }
        return lines.stream().flatMap(line -> seed(line).stream()).distinct().toList();
    }

    private static Optional<Long> seed(String line) {
        return Setting.whole(line.strip().split("\\s+", 2)[0]);
    }

    private static boolean isOf(String line, long seed) {
        return seed(line).filter(own -> own == seed).isPresent();
    }

    private List<String> lines() {
        try {
            // An editor may have put a byte order mark before it, or another encoding into a note.
            return Files.isRegularFile(file)
                    ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                            .replaceFirst("^\\uFEFF", "")
                            .lines()
                            .toList()
                    : List.of();
        } catch (IOException unreadable) {
            throw new UncheckedIOException("cannot read " + file, unreadable);
        }
    }

    /** Whether a seed was kept for that kind of failure. */
    public boolean isKeptFor(long seed, String why) {
        // With what follows it: line 3 of a test is not its line 30.
        String words = inOneLine(why) + " ";
        return lines().stream().anyMatch(line -> isOf(line, seed) && (line + " ").contains(words));
    }

    private static String inOneLine(String why) {
        return why.replaceAll("\\s+", " ");
    }

    /** What of a seed's run was enough to fail; empty when nobody knows. */
    public String only(long seed) {
        return lines().stream()
                .filter(line -> isOf(line, seed) && line.contains(ONLY))
                .findFirst()
                .map(line -> line.substring(line.indexOf(ONLY) + ONLY.length()))
                .orElse("");
    }

    /**
     * Adds a seed, unless it is there.
     *
     * @param why what kind of failure it showed, for people
     * @return whether it is in the file now; it is not where files cannot be written
     */
    public boolean keep(long seed, String why) {
        List<String> lines = new ArrayList<>(lines());
        if (lines.stream().anyMatch(line -> isOf(line, seed))) {
            return true;
        }
        lines.add(seed + "  " + inOneLine(why));
        return write(lines);
    }

    /**
     * Notes what of the run of a seed in the file is enough to fail.
     *
     * @param only in one line; empty takes the note away
     * @return whether it is noted
     */
    public boolean keepOnly(long seed, String only) {
        List<String> lines = new ArrayList<>(lines());
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (isOf(line, seed)) {
                int noted = line.indexOf(ONLY);
                lines.set(
                        i,
                        (noted < 0 ? line : line.substring(0, noted))
                                + (only.isEmpty() ? "" : ONLY + only));
                return write(lines);
            }
        }
        return false;
    }

    private boolean write(List<String> lines) {
        StringBuilder text = new StringBuilder();
        lines.forEach(line -> text.append(line).append(System.lineSeparator()));
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            WholeFile.write(file, text);
            return true;
        } catch (IOException readOnly) {
            return false;
        }
    }
}
