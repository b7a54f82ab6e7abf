package io.biplane.scenario.migration;

import io.biplane.scenario.script.BadScript;
import io.biplane.scenario.script.SqlFile;
import io.biplane.scenario.source.Note;
import io.biplane.scenario.source.Problem;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Pattern;

/** Chooses the layout of one folder and the files to apply. State: the findings so far. */
final class Choice {
    /** An action of Go's templates, as opposed to an array literal. */
    private static final Pattern TEMPLATE =
            Pattern.compile("\\{\\{-?\\s*(\\.[A-Za-z_]|(template|env|if|range|with)\\s)");

    private final SortedMap<String, SqlFile> files;
    private final List<Note> notes = new ArrayList<>();
    private final List<Note> unread = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();

    Choice(SortedMap<String, SqlFile> files) {
        this.files = files;
    }

    MigrationFolder folder() {
        for (String path : files.keySet()) {
            if (MigrationNames.isDocument(path)) {
                cannotRead(path, "a changelog of Liquibase");
            } else if (MigrationNames.isCode(path) && !MigrationNames.isUndo(path)) {
                cannotRead(path, "a migration in code");
            }
        }
        List<String> sql = files.keySet().stream().filter(MigrationNames::isSql).toList();
        Optional<String> plan = files.keySet().stream()
                .filter(path -> MigrationNames.base(path).equals(SqitchLayout.PLAN))
                .findFirst();
        if (plan.isPresent()) {
            return folder("Sqitch", SqitchLayout.order(this, plan.get(), sql));
        }
        Set<String> undoing = MigrationNames.undoing(sql);
        undoing.forEach(path -> skip(path, "its name says that it undoes a migration"));
        List<String> forward =
                sql.stream().filter(path -> !undoing.contains(path)).toList();
        if (FlywayLayout.fits(forward)) {
            return folder("Flyway", new FlywayLayout(this, forward).order());
        }
        String layout = layout(forward);
        return folder(layout, byName(layout, forward));
    }

    /** The folder of the only file, whatever its name. */
    MigrationFolder single() {
        return folder(layout(files.keySet()), List.copyOf(files.keySet()));
    }

    private MigrationFolder folder(String layout, List<String> order) {
        List<Migration> migrations = new ArrayList<>();
        for (String path : order) {
            try {
                migrations.add(Migration.read(file(path)));
            } catch (BadScript bad) {
                problems.add(bad.problem());
            }
        }
        return new MigrationFolder(layout, migrations, notes, unread, problems);
    }

    private String layout(Collection<String> paths) {
        return paths.stream()
                .flatMap(path -> Markers.of(path, file(path).text()).stream())
                .map(markers -> markers.tool)
                .findFirst()
                .or(() -> paths.stream()
                        .filter(path -> !FlywayLayout.isMigration(path))
                        .flatMap(path -> MigrationNames.tool(path).stream())
                        .findFirst())
                .orElse(
                        paths.stream().anyMatch(MigrationNames::isOrdered)
                                ? "numbered files"
                                : "plain files");
    }

    private List<String> byName(String layout, List<String> paths) {
        List<String> order = new ArrayList<>();
        boolean isTern = layout.equals(Markers.TERN.tool);
        for (String path : paths.stream().sorted(MigrationNames.ORDER).toList()) {
            String name = MigrationNames.base(path);
            String text = file(path).text();
            if (isTern && (!Character.isDigit(name.charAt(0)) || isBelowSeries(path, paths))) {
                skip(path, "tern uses it only as a template");
            } else if (isTern && TEMPLATE.matcher(text).find()) {
                cannotRead(path, "a template");
            } else if (paths.size() > 1 && SqitchLayout.HEADER.matcher(text).lookingAt()) {
                cannotRead(path, "its place is in " + SqitchLayout.PLAN + ", which is not here");
            } else if (layout.equals(Markers.MYBATIS.tool) && name.equals("bootstrap.sql")) {
                order.addFirst(path);
            } else {
                order.add(path);
                if (MigrationNames.hasDownWord(path) && !MigrationNames.isUp(path)) {
                    note(path, "applied, since no other file has its number or name to undo");
                }
            }
        }
        return order;
    }

    /** Whether a folder above the file's own has numbered files. */
    private static boolean isBelowSeries(String path, List<String> paths) {
        String folder = MigrationNames.folder(path);
        return !folder.isEmpty()
                && paths.stream()
                        .filter(other ->
                                Character.isDigit(MigrationNames.base(other).charAt(0)))
                        .map(MigrationNames::folder)
                        .anyMatch(above -> folder.startsWith(above) && !folder.equals(above));
    }

    SqlFile file(String path) {
        return Objects.requireNonNull(files.get(path));
    }

    void note(String path, String text) {
        notes.add(new Note(file(path).position(), text));
    }

    void skip(String path, String reason) {
        note(path, "skipped: " + reason);
    }

    void reject(String path, String message, String remedy) {
        problems.add(file(path).problem(0, message, remedy));
    }

    private void cannotRead(String path, String reason) {
        unread.add(new Note(file(path).position(), "not read: " + reason));
    }
}
