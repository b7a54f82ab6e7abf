package io.biplane.scenario.script;

import org.jspecify.annotations.NullMarked;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds and decodes SQL files on disk. */
@NullMarked
public final class MigrationFiles {
    /** Of all files together. Our choice: every seed of a swarm runs them again. */
    public static final long BYTES_MAX = 4 << 20;

    private static final Predicate<String> FLYWAY =
            Pattern.compile("^([VU][0-9._]+|R)__").asPredicate();
    private static final Predicate<String> NUMBERED =
            Pattern.compile("^([VvU]?[0-9]|R__)").asPredicate();

    private MigrationFiles() {}

    /** The migrations in and below a folder, in order, as relative paths with forward slashes. */
    public static List<String> in(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
            return Migrations.inOrder(all.filter(Files::isRegularFile)
                    .map(file -> folder.relativize(file).toString().replace('\\', '/'))
                    .toList());
        } catch (UncheckedIOException unreadable) {
            throw unreadable.getCause();
        }
    }

    /**
     * The files that a command line names, in its order. Adjacent numbered files of one folder are
     * sorted together, since a shell expands {@code *.sql} to V10 before V2. So are adjacent paths
     * that have only Flyway's names, as Flyway does with its locations.
     */
    public static List<Path> named(List<Path> paths) throws IOException {
        List<Path> ordered = new ArrayList<>();
        List<Path> adjacent = new ArrayList<>();
        for (Path path : paths) {
            boolean isFolder = Files.isDirectory(path);
            List<Path> files =
                    isFolder ? in(path).stream().map(path::resolve).toList() : List.of(path);
            boolean isFlyway = files.stream().map(MigrationFiles::name).allMatch(FLYWAY);
            boolean isSortable = isFlyway || (!isFolder && NUMBERED.test(name(path)));
            if (!adjacent.isEmpty()) {
                Path last = adjacent.getLast();
                boolean continues = FLYWAY.test(name(last))
                        ? isFlyway
                        : isSortable && path.resolveSibling(name(last)).equals(last);
                if (!continues) {
                    ordered.addAll(byName(adjacent));
                    adjacent.clear();
                }
            }
            (isSortable ? adjacent : ordered).addAll(files);
        }
        ordered.addAll(byName(adjacent));
        return ordered.stream().distinct().toList();
    }

    private static List<Path> byName(Collection<Path> files) {
        Map<String, List<Path>> named = files.stream()
                .collect(Collectors.groupingBy(
                        MigrationFiles::name, TreeMap::new, Collectors.toList()));
        return Migrations.inOrder(named.keySet()).stream()
                .flatMap(name -> named.getOrDefault(name, List.of()).stream())
                .toList();
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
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
