package io.biplane.search.store;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;

import io.biplane.report.past.StorePage;
import io.biplane.testbed.files.TextFile;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Writes {@code index.html} of a store anew: all runs that have a report. */
final class StoreIndex {
    private static final String NAME = "index.html";
    private static final Pattern FOLDER =
            Pattern.compile("(\\d{4})(\\d\\d)(\\d\\d)T(\\d\\d)(\\d\\d)(\\d\\d)\\.\\d{3}Z-(.+)");

    /** Files that say how it ended, and the page that shows it. */
    private static final List<List<String>> KINDS = List.of(
            List.of("results.json", "report.html"),
            List.of("summary.json", "summary.html"),
            List.of("sweep.json", "sweep.html"));

    private static final JsonFactory JSON = new JsonFactory();

    private StoreIndex() {}

    /**
     * Looks through the store and replaces the page in one step, so that nobody ever reads half of
     * one.
     *
     * @param writer who writes, unlike any other: part of the name of the half-written page
     */
    static void write(Path root, String writer) throws IOException {
        Path page = root.resolve(NAME);
        if (Files.exists(page)
                && !Files.readString(page, StandardCharsets.ISO_8859_1)
                        .contains("<title>" + StorePage.TITLE)) {
            throw new FileAlreadyExistsException(page.toString(), null, "it is not Biplane's");
        }
        List<Path> runs = new ArrayList<>();
        for (Path scenario : folders(root)) {
            folders(scenario).stream()
                    .filter(run -> FOLDER.matcher(run.getFileName().toString()).matches())
                    .forEach(runs::add);
        }
        runs.sort(
                Comparator.comparing((Path run) -> run.getFileName().toString()).reversed());
        List<StorePage.Row> rows = new ArrayList<>();
        int older = 0;
        for (Path run : runs) {
            if (rows.size() == StorePage.ROWS_MAX) {
                older++;
            } else {
                row(run).ifPresent(rows::add);
            }
        }
        Path fresh = root.resolve(NAME + "." + writer);
        TextFile.write(fresh, StorePage.render(rows, older));
        Files.move(fresh, page, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Real ones only: the links to the latest run are none of their own. */
    private static List<Path> folders(Path parent) throws IOException {
        try (Stream<Path> entries = Files.list(parent)) {
            return entries.filter(entry -> Files.isDirectory(entry) && !Files.isSymbolicLink(entry))
                    .toList();
        }
    }

    private static Optional<StorePage.Row> row(Path run) throws IOException {
        for (List<String> kind : KINDS) {
            if (Files.isRegularFile(run.resolve(kind.get(1)))) {
                Matcher name = FOLDER.matcher(run.getFileName().toString());
                if (!name.matches()) {
                    return Optional.empty();
                }
                String time = String.format(
                        Locale.ROOT,
                        "%s-%s-%s %s:%s:%s",
                        name.group(1),
                        name.group(2),
                        name.group(3),
                        name.group(4),
                        name.group(5),
                        name.group(6));
                return Optional.of(new StorePage.Row(
                        run.getParent().getFileName().toString(),
                        run.getFileName().toString(),
                        kind.get(1),
                        time,
                        what(name.group(7)),
                        verdict(run.resolve(kind.get(0)))));
            }
        }
        return Optional.empty();
    }

    /** {@code s42} is seed 42, {@code 200seeds} are 200. */
    private static String what(String suffix) {
        return suffix.replaceAll("^s(\\d+)", "$1").replaceAll("^(\\d+)seeds", "$1 seeds");
    }

    /** Empty if the file is missing or damaged. Streams, since every run reads all listed files. */
    private static String verdict(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return "";
        }
        try (JsonParser json = JSON.createParser(file.toFile())) {
            json.nextToken();
            return verdict(json).toUpperCase(Locale.ROOT);
        } catch (JsonProcessingException damaged) {
            return "";
        }
    }

    /** The object's own verdict, or else its worst seed's: older summaries have only that. */
    private static String verdict(JsonParser json) throws IOException {
        String own = "";
        String worst = "";
        for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
            json.nextToken();
            if (name.equals("verdict")) {
                own = json.getText();
            } else if (name.equals("worst") && json.isExpectedStartObjectToken()) {
                worst = verdict(json);
            }
            json.skipChildren();
        }
        return own.isEmpty() ? worst : own;
    }
}
