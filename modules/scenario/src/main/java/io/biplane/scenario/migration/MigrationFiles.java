package io.biplane.scenario.migration;

import io.biplane.scenario.script.SqlFile;
import io.biplane.scenario.source.Problem;
import io.biplane.scenario.source.SourcePosition;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds and decodes migrations on disk. State: the files read so far, for their total size. */
public final class MigrationFiles {
    /** Of all files together. Our choice: every seed of a swarm runs them again. */
    public static final long BYTES_MAX = 4 << 20;

    /** Liquibase's root element comes after at most a licence header. */
    private static final int CHANGELOG_HEAD_BYTES = 8 << 10;

    private final List<Problem> problems = new ArrayList<>();
    private final Set<Path> seen = new TreeSet<>();
    private long bytes;

    /**
     * The SQL files, plans, changelogs and migrations of other types that are in and below a
     * folder, as relative paths with forward slashes.
     */
    public static List<String> in(Path folder) throws IOException {
        List<String> found = new ArrayList<>();
        for (String path : below(folder)) {
            if (hasText(path)
                    || MigrationNames.isCode(path)
                    || MigrationNames.isOtherSql(path)
                    || isChangelog(folder.resolve(path))) {
                found.add(path);
            }
        }
        // Flyway finds its migrations in code in the same package of the class path.
        Path real = folder.toRealPath();
        for (String language : List.of("java", "kotlin")) {
            Path code = Path.of(
                    slashed(real).replace("/src/main/resources/", "/src/main/" + language + "/"));
            if (!code.equals(real) && Files.isDirectory(code)) {
                below(code).stream()
                        .filter(MigrationNames::isCode)
                        .forEach(path -> found.add(slashed(real.relativize(code.resolve(path)))));
            }
        }
        return found;
    }

    private static List<String> below(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
            return all.filter(Files::isRegularFile)
                    .map(file -> slashed(folder.relativize(file)))
                    .filter(path -> !("/" + path).contains("/."))
                    .sorted()
                    .toList();
        } catch (UncheckedIOException unreadable) {
            throw unreadable.getCause();
        }
    }

    private static boolean isChangelog(Path file) throws IOException {
        if (!MigrationNames.isDocument(slashed(file))) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(CHANGELOG_HEAD_BYTES), StandardCharsets.ISO_8859_1)
                    .contains("databaseChangeLog");
        }
    }

    /** Whether the text of a file that {@link #in} lists matters, and not only its name. */
    public static boolean hasText(String path) {
        return MigrationNames.isSql(path) || MigrationNames.base(path).equals(SqitchLayout.PLAN);
    }

    /**
     * The files and folders of a command line, in its order. Adjacent numbered files of one folder
     * are read as a folder, since a shell expands {@code *.sql} to V10 before V2. So are adjacent
     * paths with Flyway's names, as Flyway does with its locations.
     *
     * @throws IOException also if the files have more than {@link #BYTES_MAX}
     */
    public List<MigrationFolder> read(List<Path> paths) throws IOException {
        List<MigrationFolder> folders = new ArrayList<>();
        SortedMap<String, SqlFile> adjacent = new TreeMap<>();
        Optional<String> series = Optional.empty();
        for (Path path : paths) {
            boolean isFolder = Files.isDirectory(path);
            SortedMap<String, SqlFile> files = isFolder
                    ? folder(path)
                    : files(path.resolveSibling(""), List.of(String.valueOf(path.getFileName())));
            Optional<String> next = series(path, files, series);
            if (!next.equals(series) && !adjacent.isEmpty()) {
                folders.add(MigrationFolder.of(adjacent));
                adjacent = new TreeMap<>();
            }
            series = next;
            if (next.isPresent()) {
                for (var file : files.entrySet()) {
                    // The number keeps apart the files of two locations that have one name.
                    String name = file.getKey();
                    adjacent.put(
                            adjacent.containsKey(name) ? adjacent.size() + "/" + name : name,
                            file.getValue());
                }
            } else if (!files.isEmpty()) {
                folders.add(
                        isFolder
                                ? MigrationFolder.of(files)
                                : MigrationFolder.of(files.firstEntry().getValue()));
            }
        }
        if (!adjacent.isEmpty()) {
            folders.add(MigrationFolder.of(adjacent));
        }
        return folders;
    }

    /** What a path has in common with the neighbours that it is sorted with; empty for none. */
    private static Optional<String> series(
            Path path, SortedMap<String, SqlFile> files, Optional<String> previous) {
        if (files.isEmpty() || files.keySet().stream().anyMatch(FlywayLayout::isMigration)) {
            return files.isEmpty() ? previous : Optional.of("Flyway");
        }
        String name = files.firstKey();
        if (Files.isDirectory(path)) {
            return Optional.empty();
        } else if (name.matches("[VvU][0-9].*") || FlywayLayout.isCallback(name)) {
            return Optional.of("Flyway");
        }
        return Optional.of(path.resolveSibling("") + "/")
                .filter(_ -> MigrationNames.isOrdered(name));
    }

    /**
     * The files that {@link #in} lists and that have not been read yet, named by their whole paths.
     *
     * @throws IOException also if the files have more than {@link #BYTES_MAX}
     */
    public SortedMap<String, SqlFile> folder(Path folder) throws IOException {
        return files(folder, in(folder));
    }

    private SortedMap<String, SqlFile> files(Path folder, List<String> paths) throws IOException {
        SortedMap<String, SqlFile> files = new TreeMap<>();
        for (String path : paths) {
            Path file = folder.resolve(path);
            if (seen.add(file.toAbsolutePath().normalize())) {
                SourcePosition start = new SourcePosition(file.toString(), 1, 1, "");
                String text = hasText(path) ? checkedText(file, start) : "";
                files.put(path, new SqlFile(slashed(file), text, start));
            }
        }
        return files;
    }

    private String checkedText(Path file, SourcePosition start) throws IOException {
        bytes += Files.size(file);
        if (bytes > BYTES_MAX) {
            throw new IOException("with " + file + ", they have more than " + (BYTES_MAX >> 20)
                    + " MiB; leave out bulk data");
        }
        try {
            return text(file);
        } catch (CharacterCodingException _) {
            problems.add(new Problem(
                    start,
                    Problem.Kind.SYNTAX,
                    "not a text file in UTF-8",
                    Optional.of("save it as UTF-8")));
            return "";
        }
    }

    /** The files that could not be decoded. They were read as empty. */
    public List<Problem> problems() {
        return List.copyOf(problems);
    }

    public static String slashed(Path path) {
        return path.toString().replace(path.getFileSystem().getSeparator(), "/");
    }

    /**
     * A file's text without a byte order mark, and with LF as the end of every line.
     *
     * @throws CharacterCodingException unless it is UTF-8, or UTF-16 with a byte order mark
     */
    public static String text(Path file) throws IOException {
        byte[] content = Files.readAllBytes(file);
        int mark = content.length < 2 ? 0 : ByteBuffer.wrap(content).getChar();
        Charset charset =
                mark == 0xFEFF || mark == 0xFFFE ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
        String text = charset.newDecoder().decode(ByteBuffer.wrap(content)).toString();
        return text.replaceFirst("^\uFEFF", "").replaceAll("\r\n?", "\n").stripTrailing() + "\n";
    }
}
