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
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Chooses the layout of one folder and the files to apply. State: the findings so far. */
final class Choice {
    /** An action of Go's templates, as opposed to an array literal. */
    private static final Pattern TEMPLATE =
            Pattern.compile("\\{\\{-?\\s*(\\.[A-Za-z_]|(template|env|if|range|with)\\s)");

    /**
     * The comments of Liquibase's formatted SQL that decide whether a changeset runs, or what its
     * statements are. A context or label does so by default only with an {@code @}.
     */
    private static final Pattern LIQUIBASE_RULE = Pattern.compile(
            "(?im)^[ \\t]*--[ \\t]*(?:changeset[ \\t].*?[ \\t](?=dbms:(?!\\S*(?<![!\\w])cockroachdb\\b)"
                    + "|ignore:(?!false)|failOnError:false|endDelimiter:(?!;\\s)|runWith:(?!jdbc)"
                    + "|(?:context|contextFilter|labels):.*@)"
                    + "|(?=precondition(?:s[ \\t]+on|-)|ignoreLines:|property[ \\t].*name[:=]"
                    + "|include(?:All)?[ \\t].*(?:file|path):))(\\w+)");

    /** The tools that stop if two files of one folder have the same number. */
    private static final List<String> UNIQUE_NUMBERS =
            List.of("golang-migrate", Markers.GOOSE.tool, Markers.TERN.tool);

    /** The number that a name starts with, which may have parts as in {@code 2024_01_05_a.sql}. */
    private static final Pattern NUMBER = Pattern.compile("[0-9]+([._-][0-9]+(?=[._-]))*");

    /** As dbmate and Rails call the schema that their migrations result in. */
    private static final Pattern DUMP = Pattern.compile("(?i)(schema|structure)\\.sql");

    private static final String NUMBERED = "numbered files";
    private static final String UNDOES = "its name says that it undoes a migration";

    private final SortedMap<String, SqlFile> files;
    private final List<Note> notes = new ArrayList<>();
    private final List<Note> unread = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();

    Choice(SortedMap<String, SqlFile> files) {
        this.files = files;
    }

    MigrationFolder folder() {
        for (String path : files.keySet()) {
            if (!MigrationFiles.hasText(path)) {
                other(path);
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
        for (String path : FlywayLayout.runs(undoing, without(sql, undoing))) {
            undoing.remove(path);
            note(path, "Flyway does not take it for an undo script");
        }
        undoing.forEach(path -> skip(path, UNDOES));
        List<String> forward = without(sql, undoing);
        if (FlywayLayout.fits(forward)) {
            return folder("Flyway", new FlywayLayout(this, forward).order());
        }
        String layout = layout(forward);
        List<String> order = byName(layout, forward);
        if (UNIQUE_NUMBERS.contains(layout)) {
            rejectSharedNumbers(order, layout);
            rejectSharedNumbers(undoing, layout);
        }
        return folder(layout, order);
    }

    private static List<String> without(List<String> paths, Set<String> others) {
        return paths.stream().filter(path -> !others.contains(path)).toList();
    }

    /** A file of which only the name is known. */
    private void other(String path) {
        if (MigrationNames.isDocument(path) && !MigrationNames.isOtherSql(path)) {
            cannotRead(path, "a changelog of Liquibase");
        } else if (MigrationNames.isUndo(path)
                && !MigrationNames.base(path).matches("[VBR][0-9._]*__.*")) {
            skip(path, UNDOES);
        } else if (MigrationNames.isCode(path)) {
            cannotRead(path, "a migration in code");
        } else if (files.containsKey(path.replaceFirst("\\.\\w+$", ""))) {
            skip(path, "the file without its last ending is read instead");
        } else {
            cannotRead(path, "its name does not end in .sql");
        }
    }

    private void rejectSharedNumbers(Collection<String> paths, String tool) {
        SortedMap<String, List<String>> byNumber = new TreeMap<>();
        for (String path : paths) {
            Matcher number = NUMBER.matcher(MigrationNames.base(path));
            if (number.lookingAt()) {
                String key = MigrationNames.folder(path) + MigrationNames.padded(number.group());
                byNumber.computeIfAbsent(key, _ -> new ArrayList<>()).add(path);
            }
        }
        byNumber.values().forEach(same -> rejectIfSeveral(same, tool, "version"));
    }

    /** @param what the files have in common, such as their version */
    void rejectIfSeveral(List<String> same, String tool, String what) {
        for (int i = 0; same.size() > 1 && i < same.size(); i++) {
            reject(
                    same.get(i),
                    tool + " would stop: " + same.get(i == 0 ? 1 : 0) + " has the same " + what,
                    "give each file its own " + what + ", or name the subfolder of one database");
        }
    }

    /** The folder of the only file, whatever its name. */
    MigrationFolder single() {
        return folder(layout(files.keySet()), List.copyOf(files.keySet()));
    }

    private MigrationFolder folder(String layout, List<String> order) {
        List<Migration> migrations = new ArrayList<>();
        for (String path : order) {
            try {
                Optional<Note> rule = liquibaseRule(file(path));
                if (rule.isPresent()) {
                    unread.add(rule.get());
                } else {
                    migrations.add(Migration.read(file(path)));
                }
            } catch (BadScript bad) {
                problems.add(bad.problem());
            }
        }
        return new MigrationFolder(layout, migrations, notes, unread, problems);
    }

    /** The first comment of a changelog that only Liquibase can follow. */
    private static Optional<Note> liquibaseRule(SqlFile file) {
        Optional<MatchResult> rule = Markers.of(file.name(), file.text())
                .filter(Markers.LIQUIBASE::equals)
                .flatMap(_ -> LIQUIBASE_RULE.matcher(file.text()).results().findFirst());
        return rule.map(found -> file.note(
                found.start(1),
                "not read: a changelog of Liquibase with '" + found.group(1) + "'"));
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
                                ? NUMBERED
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
            } else if (isDump(path, layout, paths)) {
                skip(path, "its name says that it is a dump of the migrations' result");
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

    /** Without a known tool, or with Liquibase, a file of such a name may be part of the schema. */
    private boolean isDump(String path, String layout, List<String> paths) {
        return DUMP.matcher(MigrationNames.base(path)).matches()
                && !List.of(NUMBERED, Markers.LIQUIBASE.tool).contains(layout)
                && !MigrationNames.isOrdered(path)
                && Markers.of(path, file(path).text()).isEmpty()
                && paths.stream().anyMatch(MigrationNames::isOrdered);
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
