package io.biplane.scenario.migration;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Flyway's choice and order of files for an empty database, with its default settings. Subfolders
 * have no effect on the order. Source: Flyway's manual, "Migrations" and "Callbacks".
 */
final class FlywayLayout {
    private static final Pattern VERSIONED =
            Pattern.compile("[VB]([0-9]+(?:[._][0-9]+)*)(__.*)?(?i:\\.sql)");
    private static final Pattern REPEATABLE = Pattern.compile("R__(.*)(?i:\\.sql)");
    private static final Pattern CALLBACK =
            Pattern.compile("((?:before|after)[A-Z][A-Za-z]+|createSchema)(__.*)?(?i:\\.sql)");

    /** Was meant as a migration. */
    private static final Pattern MISNAMED = Pattern.compile("(?i)([vrb][_.-]*)?[0-9].*|[vr]_.*");

    private final Choice choice;
    private final Collection<String> paths;

    FlywayLayout(Choice choice, Collection<String> paths) {
        this.choice = choice;
        this.paths = paths;
    }

    static boolean isMigration(String path) {
        String name = MigrationNames.base(path);
        return VERSIONED.matcher(name).matches() || REPEATABLE.matcher(name).matches();
    }

    static boolean isCallback(String path) {
        return CALLBACK.matcher(MigrationNames.base(path)).matches();
    }

    /** Repeatable files beside another tool's numbered ones do not make a folder Flyway's. */
    static boolean fits(Collection<String> paths) {
        List<String> names = paths.stream().map(MigrationNames::base).toList();
        return names.stream().anyMatch(name -> isMigration(name) && name.matches("[VB].*__.*"))
                || (!names.isEmpty() && names.stream().allMatch(name -> name.startsWith("R__")));
    }

    /**
     * Those of the files that look like undo scripts which Flyway runs all the same. It searches
     * all subfolders, and ignores the words of a description.
     */
    static List<String> runs(Collection<String> undoing, Collection<String> forward) {
        if (!fits(forward.isEmpty() ? undoing : forward)) {
            return List.of();
        }
        String location = location(forward);
        return undoing.stream()
                .filter(path ->
                        path.startsWith(location) && (isMigration(path) || isCallback(path)))
                .toList();
    }

    List<String> order() {
        SortedMap<String, String> baselines = unique("B", "version", FlywayLayout::version);
        SortedMap<String, String> versions = unique("V", "version", FlywayLayout::version);
        List<String> order = new ArrayList<>(callbacks("beforeMigrate"));
        if (!baselines.isEmpty()) {
            String baseline = baselines.pollLastEntry().getValue();
            order.add(baseline);
            SortedMap<String, String> replaced = versions.headMap(version(baseline) + "\0");
            for (Map<String, String> older : List.of(baselines, replaced)) {
                older.values().forEach(path -> choice.skip(path, "a later baseline replaces it"));
                older.clear();
            }
        }
        order.addAll(versions.values());
        order.addAll(callbacks("beforeRepeatables"));
        order.addAll(unique("R", "description", FlywayLayout::description).values());
        order.addAll(callbacks("afterMigrateApplied"));
        order.addAll(callbacks("afterMigrate"));
        String location = location(paths);
        paths.stream()
                .filter(path -> !isMigration(path) && !order.contains(path))
                .sorted(MigrationNames.ORDER)
                .toList()
                .forEach(path -> other(path, location, order));
        return order;
    }

    private void other(String path, String location, List<String> order) {
        String name = MigrationNames.base(path);
        if (!path.startsWith(location)) {
            choice.note(path, "applied last: it is outside Flyway's folder");
            order.add(path);
        } else if (isCallback(path)) {
            choice.skip(path, "this callback of Flyway is not run");
        } else if (MISNAMED.matcher(name).matches()) {
            choice.reject(
                    path,
                    "Flyway would ignore this file because of its name",
                    "name it like V2__orders.sql or R__views.sql: a capital letter, and two"
                            + " underscores");
        } else {
            choice.skip(path, "Flyway ignores this name");
        }
    }

    /** The innermost folder that has all migrations. */
    private static String location(Collection<String> paths) {
        return paths.stream()
                .filter(FlywayLayout::isMigration)
                .map(MigrationNames::folder)
                .reduce((common, next) -> {
                    while (!next.startsWith(common)) {
                        common = MigrationNames.folder(common.substring(0, common.length() - 1));
                    }
                    return common;
                })
                .orElse("");
    }

    /** The migrations with a prefix by their key. Those that share a key are problems. */
    private SortedMap<String, String> unique(
            String prefix, String what, Function<String, String> key) {
        SortedMap<String, String> sorted = new TreeMap<>();
        paths.stream()
                .filter(path -> isMigration(path) && MigrationNames.base(path).startsWith(prefix))
                .collect(Collectors.groupingBy(key, TreeMap::new, Collectors.toList()))
                .forEach((shared, same) -> {
                    sorted.put(shared, same.getFirst());
                    choice.rejectIfSeveral(same, "Flyway", what);
                });
        return sorted;
    }

    private List<String> callbacks(String event) {
        return paths.stream()
                .filter(path -> {
                    Matcher callback = CALLBACK.matcher(MigrationNames.base(path));
                    return callback.matches() && callback.group(1).equals(event);
                })
                .sorted(Comparator.comparing(FlywayLayout::description))
                .toList();
    }

    /** Sorts by value, and is the same for 1, 01 and 1.0. */
    private static String version(String path) {
        String written = VERSIONED.matcher(MigrationNames.base(path)).replaceFirst("$1");
        return MigrationNames.padded(written.replace('_', '.').replaceFirst("(\\.0+)+$", ""));
    }

    private static String description(String path) {
        return MigrationNames.base(path).replaceAll("^.*?__|\\.[^.]*$", "").replace('_', ' ');
    }
}
