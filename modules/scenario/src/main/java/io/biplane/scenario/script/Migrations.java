package io.biplane.scenario.script;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Chooses and orders the files of a folder of migrations, by the usual tools' file names. */
public final class Migrations {
    /** Flyway's {@code U2__x.sql}, golang-migrate's {@code 2_x.down.sql}, Diesel's down.sql. */
    private static final Pattern UNDO =
            Pattern.compile("(^|/)U[0-9._]+__|(?i:(^|[/._])down\\.sql$)");

    private static final Pattern VERSION = Pattern.compile("[Vv]?([0-9]+(?:[._/][Vv]?[0-9]+)*)");
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");
    private static final int DIGITS_MAX = 24;

    private Migrations() {}

    /** @param path within the folder */
    public static boolean isMigration(String path) {
        return path.matches("(?i).*\\.sql")
                && !("/" + path).contains("/.")
                && !UNDO.matcher(path).find();
    }

    /** By version, so that V2 precedes V10; then those without one, such as {@code R__x.sql}. */
    public static List<String> inOrder(Collection<String> paths) {
        return paths.stream()
                .filter(Migrations::isMigration)
                .sorted(Comparator.comparing(Migrations::version)
                        .thenComparing(Migrations::padded)
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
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
