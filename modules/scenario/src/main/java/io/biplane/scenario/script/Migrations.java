package io.biplane.scenario.script;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Chooses and orders the files of a folder of migrations, by the usual tools' file names. */
public final class Migrations {
    /**
     * Flyway's {@code U2__x.sql}, golang-migrate's {@code 2_x.down.sql}, Diesel's down.sql,
     * Postgrator's {@code 2.undo.sql} and yoyo's {@code 2_x.rollback.sql}.
     */
    private static final Pattern UNDO = Pattern.compile(
            "(^|/)U[0-9._]+__|(?i:(^|[/.])down\\.sql$|\\.(undo|rollback)\\.[^/]*$)");

    /** Undoes a migration if one has the same number or name; else "down" is just a word. */
    private static final Pattern DOWN = Pattern.compile("(?i)[_-]down\\.sql$");

    private static final Pattern NUMBERED =
            Pattern.compile("((?:.*/)?[Vv]?[0-9]+(?:[._-][0-9]+)*)[^/]*");

    private static final Pattern VERSION = Pattern.compile("[Vv]?([0-9]+(?:[._/][Vv]?[0-9]+)*)");
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");
    private static final int DIGITS_MAX = 24;

    private Migrations() {}

    /** @param path within the folder */
    private static boolean isMigration(String path) {
        return path.matches("(?i).*\\.sql")
                && !("/" + path).contains("/.")
                && !UNDO.matcher(path).find();
    }

    /** By version, so that V2 precedes V10; then those without one; {@code R__x.sql} last. */
    public static List<String> inOrder(Collection<String> paths) {
        List<String> all = paths.stream().filter(Migrations::isMigration).toList();
        Set<String> ups = all.stream()
                .filter(DOWN.asPredicate().negate())
                .map(Migrations::stem)
                .collect(Collectors.toCollection(TreeSet::new));
        return all.stream()
                .filter(path -> !(DOWN.matcher(path).find() && ups.contains(stem(path))))
                .sorted(Comparator.comparing(Migrations::version)
                        .thenComparing(path -> ("/" + path).contains("/R__"))
                        .thenComparing(Migrations::padded)
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    /** What both directions of a migration have in common. */
    private static String stem(String path) {
        Matcher numbered = NUMBERED.matcher(path);
        return numbered.matches()
                ? numbered.group(1)
                : path.replaceFirst("(?i)([_-](up|down))?\\.sql$", "");
    }

    private static String version(String path) {
        Matcher version = VERSION.matcher(path);
        return version.lookingAt() ? padded(version.group(1)).replaceAll("[^0-9]", "") : "~";
    }

    private static String padded(String text) {
        return NUMBER.matcher(text)
                .replaceAll(number ->
                        "0".repeat(Math.max(0, DIGITS_MAX - number.group().length()))
                                + number.group());
    }
}
