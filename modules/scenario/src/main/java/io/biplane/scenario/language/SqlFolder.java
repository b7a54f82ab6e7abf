package io.biplane.scenario.language;

import io.biplane.scenario.language.grammar.ScenarioKeys;
import io.biplane.scenario.language.grammar.SqlKeys;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.syntax.Overlay;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.syntax.TreeReader;
import io.biplane.scenario.language.syntax.TreeWriter;
import io.biplane.scenario.migration.MigrationFiles;
import io.biplane.scenario.source.Problem;
import io.biplane.scenario.source.SourcePosition;

import org.jspecify.annotations.NullMarked;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the SQL files that a scenario names from disk, and puts them under its key {@code files}.
 * The scenario is then self-contained, so run folders, shrinking and remote workers need no files.
 */
@NullMarked
final class SqlFolder {
    private static final String FILES = SqlKeys.FILES.name();

    private final Path scenario;
    private final ReadContext context;
    private final Map<String, Tree.Entry> read = new LinkedHashMap<>();
    private long bytes;

    /** @param scenario the file beside which paths are resolved */
    SqlFolder(Path scenario, ReadContext context) {
        this.scenario = scenario;
        this.context = context;
    }

    /** Reads the files that a scenario names and does not contain. */
    void readFor(Tree tree) {
        List<String> contained = tree.at(FILES).map(Tree::keys).orElse(List.of());
        references(tree)
                .forEach(written -> SqlKeys.FILE
                        .read(written, new ReadContext(0))
                        .filter(name -> !read.containsKey(name))
                        .filter(name -> contained.stream()
                                .noneMatch(
                                        file -> file.equals(name) || file.startsWith(name + "/")))
                        .ifPresent(name -> readPath(name, written.position())));
    }

    private static Stream<Tree> references(Tree tree) {
        Stream<Tree> setUp = tree.at(SqlKeys.SET_UP.name()).stream()
                .flatMap(all ->
                        all instanceof Tree.Sequence list ? list.items().stream() : Stream.of(all))
                .map(entry -> entry.at(SqlKeys.PATH.name()).orElse(entry));
        Stream<Tree> scripts = entries(tree.at(ScenarioKeys.LOAD.name()))
                .flatMap(load -> entries(load.value().at(SqlKeys.SCRIPTS.name())))
                .map(Tree.Entry::key);
        return Stream.concat(setUp, scripts);
    }

    private static Stream<Tree.Entry> entries(Optional<Tree> tree) {
        return tree.stream()
                .flatMap(found -> found instanceof Tree.Mapping mapping
                        ? mapping.entries().stream()
                        : Stream.empty());
    }

    /** A path that does not exist is reported by the binder. */
    private void readPath(String name, SourcePosition position) {
        try {
            Path path = scenario.resolveSibling(name);
            if (Files.isRegularFile(path)) {
                readFile(name, path, position);
            } else if (Files.isDirectory(path)) {
                for (String inner : MigrationFiles.in(path)) {
                    Path file = path.resolve(inner);
                    if (MigrationFiles.hasText(inner)) {
                        readFile(name + "/" + inner, file, position);
                    } else {
                        add(name + "/" + inner, new Tree.Scalar("\n", false, start(file)));
                    }
                }
            }
        } catch (IOException | InvalidPathException unreadable) {
            refuse(name, position, "cannot read '" + name + "': " + unreadable, "check the path");
        }
    }

    private void readFile(String name, Path path, SourcePosition position) throws IOException {
        if (read.containsKey(name)) {
            return;
        }
        bytes += Files.size(path);
        if (bytes > MigrationFiles.BYTES_MAX) {
            refuse(
                    name,
                    position,
                    "the SQL files have more than " + (MigrationFiles.BYTES_MAX >> 20) + " MiB",
                    "generate rows with INSERT … SELECT … FROM generate_series(1, 10000)");
            return;
        }
        try {
            add(name, new Tree.Scalar(MigrationFiles.text(path), false, start(path)));
        } catch (CharacterCodingException _) {
            refuse(
                    name,
                    position,
                    "'" + name + "' is not a text file in UTF-8",
                    "save it as UTF-8");
        }
    }

    private static SourcePosition start(Path file) {
        return new SourcePosition(file.toString(), 1, 1, "");
    }

    private void refuse(String name, SourcePosition position, String message, String remedy) {
        context.mistake(position, message, remedy);
        add(name, new Tree.Broken(position));
    }

    private void add(String name, Tree text) {
        read.put(name, new Tree.Entry(new Tree.Scalar(name, true, text.position()), text));
    }

    /** The tree with the files that were read. */
    Tree addTo(Tree tree) {
        if (read.isEmpty()) {
            return tree;
        }
        List<Tree.Entry> all = Stream.concat(
                        entries(tree.at(FILES))
                                .filter(own -> !read.containsKey(own.key().text())),
                        read.values().stream())
                .toList();
        return Overlay.set(tree, FILES, new Tree.Mapping(all, tree.position())).orElse(tree);
    }

    /**
     * The tree with its files at the places that they have in another, so that messages name them.
     */
    static Tree withPositionsOf(Tree other, Tree tree) {
        List<Tree.Entry> files = entries(tree.at(FILES))
                .map(file -> file.value() instanceof Tree.Scalar text
                        ? new Tree.Entry(
                                file.key(),
                                new Tree.Scalar(
                                        text.text(),
                                        text.plain(),
                                        other.at(FILES, file.key().text())
                                                .orElse(text)
                                                .position()))
                        : file)
                .toList();
        return files.isEmpty()
                ? tree
                : Overlay.set(tree, FILES, new Tree.Mapping(files, tree.position()))
                        .orElse(tree);
    }

    /** The text of a tree with those files. Its lines keep their numbers, if its layout allows. */
    String addTo(String text, Tree tree) {
        if (read.isEmpty()) {
            return text;
        }
        String appended =
                text + "\n" + TreeWriter.write(addTo(new Tree.Mapping(List.of(), tree.position())));
        List<Problem> problems = new ArrayList<>();
        boolean isSound = TreeReader.read("", appended, problems).isPresent() && problems.isEmpty();
        return isSound ? appended : TreeWriter.write(addTo(tree));
    }
}
