package io.biplane.bench.mutants;

import io.biplane.search.process.CommandFailure;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What was found so far, in a folder: {@code findings.tsv}, {@code shrunk.tsv}, and the
 * {@link FindingPages} made of them and the catalogue. A later hunt replaces the lines of the bugs
 * it looked for and keeps the others.
 */
final class Findings {
    private static final String LINES = "findings.tsv";
    private static final String SHRUNK = "shrunk.tsv";
    private static final String SHRUNK_HEAD = "bug\t" + Shrunk.HEAD;

    private final Path folder;
    private final Map<String, Finding> byBug = new LinkedHashMap<>();

    private Findings(Path folder) {
        this.folder = folder;
    }

    /**
     * What a folder has; nothing when it is new.
     *
     * @throws CommandFailure when its files have other columns than this build writes
     */
    static Findings in(Path folder) throws IOException {
        Findings findings = new Findings(folder);
        for (String line : rows(folder.resolve(LINES), Finding.HEAD)) {
            Finding finding = Finding.parse(line);
            findings.byBug.put(finding.bug(), finding);
        }
        for (String line : rows(folder.resolve(SHRUNK), SHRUNK_HEAD)) {
            String[] cells = line.split("\t", 2);
            findings.byBug.computeIfPresent(
                    cells[0], (bug, finding) -> finding.with(Shrunk.parse(cells[1])));
        }
        return findings;
    }

    private static List<String> rows(Path file, String head) throws IOException {
        List<String> lines =
                Files.exists(file) ? Files.readAllLines(file, StandardCharsets.UTF_8) : List.of();
        if (!lines.isEmpty() && !lines.get(0).equals(head)) {
            throw CommandFailure.usage(
                    file + " has the columns of another build; remove it, or give another --out");
        }
        return lines.stream().skip(1).toList();
    }

    /** What is known of a bug. */
    Optional<Finding> of(PlantedBug bug) {
        return Optional.ofNullable(byBug.get(bug.name()));
    }

    boolean isFound(PlantedBug bug) {
        return of(bug).map(Finding::isFound).orElse(false);
    }

    /** Writes all files anew, without bugs that the catalogue has no more. */
    void add(Finding finding, List<PlantedBug> catalogue) throws IOException {
        byBug.put(finding.bug(), finding);
        List<String> lines = new ArrayList<>(List.of(Finding.HEAD));
        List<String> shrunk = new ArrayList<>(List.of(SHRUNK_HEAD));
        catalogue.stream().flatMap(bug -> of(bug).stream()).forEach(each -> {
            lines.add(each.text());
            each.shrunk().ifPresent(small -> shrunk.add(each.bug() + "\t" + small.text()));
        });
        Files.createDirectories(folder);
        Files.write(folder.resolve(LINES), lines, StandardCharsets.UTF_8);
        Files.write(folder.resolve(SHRUNK), shrunk, StandardCharsets.UTF_8);
        FindingPages pages = new FindingPages(this, catalogue);
        Files.writeString(
                folder.resolve(FindingPages.TABLE), pages.table(), StandardCharsets.UTF_8);
        Files.writeString(
                folder.resolve(FindingPages.STORIES), pages.stories(), StandardCharsets.UTF_8);
    }
}
