package io.biplane.scenario.migration;

import io.biplane.scenario.script.SqlFile;
import io.biplane.scenario.source.Note;
import io.biplane.scenario.source.Problem;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A folder of migrations, as its tool would apply it to an empty database.
 *
 * @param layout the tool's name, or words such as {@code numbered files}
 * @param migrations in the order in which they are applied
 * @param notes the files that are skipped, and those that are applied against their look
 * @param unread migrations that cannot be read, without which the schema is incomplete
 * @param problems if there are any, nothing should be applied
 */
public record MigrationFolder(
        String layout,
        List<Migration> migrations,
        List<Note> notes,
        List<Note> unread,
        List<Problem> problems) {
    private static final int PLACES_MAX = 3;

    public MigrationFolder {
        migrations = List.copyOf(migrations);
        notes = List.copyOf(notes);
        unread = List.copyOf(unread);
        problems = List.copyOf(problems);
    }

    /** @param files by their paths within the folder, as {@link MigrationFiles#in} lists them */
    public static MigrationFolder of(SortedMap<String, SqlFile> files) {
        return new Choice(files).folder();
    }

    /** One file, which is applied whatever its name. */
    public static MigrationFolder of(SqlFile file) {
        SortedMap<String, SqlFile> files = new TreeMap<>();
        files.put(file.name(), file);
        return new Choice(files).single();
    }

    /** Whether a file's name or markers show that it belongs to a series of migrations. */
    public static boolean isMigration(String path, String text) {
        return !MigrationNames.isSql(path)
                || MigrationNames.isOrdered(path)
                || MigrationNames.isUndo(path)
                || FlywayLayout.isCallback(path)
                || path.matches("(.*/)?(deploy|verify)/.*")
                || Markers.of(path, text).isPresent();
    }

    /** The notes on files, and on the skipped sections of the others. */
    public List<Note> allNotes() {
        return Stream.concat(
                        migrations.stream().flatMap(one -> one.skipped().stream()), notes.stream())
                .toList();
    }

    /** The layout and the notes in one line, with the first few files of each kind of note. */
    public String summary() {
        StringBuilder summary = new StringBuilder("layout: " + layout);
        allNotes().stream()
                .collect(Collectors.groupingBy(Note::text, TreeMap::new, Collectors.toList()))
                .forEach((text, same) -> summary.append("; " + text + " (" + places(same) + ")"));
        return summary.toString();
    }

    private static String places(List<Note> notes) {
        int more = notes.size() - PLACES_MAX;
        return notes.stream()
                        .limit(PLACES_MAX)
                        .map(note -> note.position().file().replaceFirst(".*[/\\\\]", ""))
                        .collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more" : "");
    }
}
