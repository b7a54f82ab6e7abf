package io.biplane.scenario.migration;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What the path of a file says about it. Paths are within a folder, and have forward slashes. */
final class MigrationNames {
    private static final String DOWN = "(?:down(?:grade)?|undo|rollback|revert)";
    private static final String UP = "(?:up(?:grade)?|do|deploy|forward|apply)";

    /**
     * Flyway's {@code U2__x.sql}, golang-migrate's {@code 2_x.down.sql}, Diesel's down.sql,
     * Postgrator's {@code 2.undo.sql}, {@code rollback/2.sql} and {@code downfrom-v2-x.sql}.
     */
    private static final Pattern UNDO = Pattern.compile("(^|/)U[0-9._]+__|(?i:(^|/)" + DOWN
            + "(s?/|(from|to)?[_-]?v?[0-9])|(^|[/.])" + DOWN + "\\.[^/]*$)");

    /** Undoes a migration if one has the same number or name; else it is just a word. */
    private static final Pattern DOWN_WORD =
            Pattern.compile("(?i)(?<![a-z])" + DOWN + "(?![a-z])(?=[^/]*$)");

    private static final Pattern DIRECTION = Pattern.compile(
            "(?i)[_-](" + DOWN + "|" + UP + ")(?![a-z])|(?<![^/])(" + DOWN + "|" + UP + ")[_-]");

    private static final Pattern NUMBERED =
            Pattern.compile("((?:.*/)?[Vv]?[0-9]+(?:[._-][0-9]+)*)[^/]*");
    private static final Pattern ORDERED = Pattern.compile("(^|/)([VvUB]?[0-9]+([._/-]|$)|R__|(?i:("
            + UP + "|" + DOWN + ")(from|to)?[_-]?v?[0-9]))");

    /** Numbered as by goose, Flyway, Rails, Knex or Django, or in Alembic's folder. */
    private static final Pattern CODE =
            Pattern.compile("(^|/)(([VvBm]|Version)?[0-9]+(?=[._/-])|R__"
                    + "|versions/(?!_)).*(?<![._]test|\\.spec|\\.d|\\.Designer)"
                    + "\\.(java|kt|scala|groovy|go|py|rb|[cm]?[jt]s|php|cs|rs|exs|clj|sh|fizz)$");

    /**
     * Another ending for SQL, a template, or any ending that golang-migrate takes. Backups of a
     * file, databases of SQLite and Flyway's settings for a script are not migrations.
     */
    private static final Pattern OTHER_SQL = Pattern.compile(
            "(?i)\\.(\\w*sql\\w*(\\.\\w+)?|ddl|dml|cql|crdb|j2|jinja2?|(go)?tm?pl|template|erb|up\\.\\w+)$"
                    + "(?<!\\.(bak|orig|old|disabled|conf|md|sqlite3?))");

    private static final List<Map.Entry<Pattern, String>> TOOLS = List.of(
            Map.entry(Pattern.compile("(^|/)(V[0-9][0-9._]*|R)__[^/]*$"), "Flyway"),
            Map.entry(Pattern.compile("\\.up\\.sql$"), "golang-migrate"),
            Map.entry(Pattern.compile("/up\\.sql$"), "Diesel"),
            Map.entry(Pattern.compile("/migration\\.sql$"), "Prisma"),
            Map.entry(Pattern.compile("[0-9]\\.do\\.[^/]*$"), "Postgrator"));

    private static final Pattern VERSION = Pattern.compile("[Vv]?([0-9]+(?:[._/][Vv]?[0-9]+)*)");
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");
    private static final int DIGITS_MAX = 24;

    /** By version, so that 2 precedes 10; then those without one; {@code R__x.sql} last. */
    static final Comparator<String> ORDER = Comparator.comparing(MigrationNames::version)
            .thenComparing(path -> base(path).startsWith("R__"))
            .thenComparing(MigrationNames::padded)
            .thenComparing(Comparator.naturalOrder());

    private MigrationNames() {}

    static String base(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** With its last slash; empty at the top. */
    static String folder(String path) {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }

    static boolean isSql(String path) {
        return path.matches("(?i).*\\.sql");
    }

    /** Whether it may be a changelog of Liquibase. */
    static boolean isDocument(String path) {
        return path.matches("(?i).*\\.(xml|ya?ml|json)");
    }

    static boolean isCode(String path) {
        return CODE.matcher(path).find();
    }

    /** Whether it looks like a migration in SQL, but does not end in {@code .sql}. */
    static boolean isOtherSql(String path) {
        return !isSql(path) && isOrdered(path) && OTHER_SQL.matcher(path).find();
    }

    /** Whether it has a place in a series of migrations. */
    static boolean isOrdered(String path) {
        return ORDERED.matcher(path).find();
    }

    static boolean isUndo(String path) {
        return UNDO.matcher(path).find();
    }

    static boolean hasDownWord(String path) {
        return DOWN_WORD.matcher(path).find() && !FlywayLayout.isMigration(path);
    }

    /** The paths that undo a migration. */
    static Set<String> undoing(Collection<String> paths) {
        Set<String> ups = paths.stream()
                .filter(path -> !isUndo(path) && !hasDownWord(path))
                .map(MigrationNames::stem)
                .collect(Collectors.toCollection(TreeSet::new));
        // A migration such as 2_scale_down_up.sql has the word, and says that it goes up.
        paths.stream().filter(MigrationNames::isUp).map(MigrationNames::stem).forEach(ups::add);
        return paths.stream()
                .filter(path -> isUndo(path)
                        || (hasDownWord(path) && !isUp(path) && ups.contains(stem(path))))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    static boolean isUp(String path) {
        return path.matches("(?i).*[._/-]" + UP + "\\.sql");
    }

    /** The tool that names its files like this. */
    static Optional<String> tool(String path) {
        return TOOLS.stream()
                .filter(tool -> tool.getKey().matcher(path).find())
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /** What both directions of a migration have in common. */
    private static String stem(String path) {
        Matcher numbered = NUMBERED.matcher(path);
        return numbered.matches() ? numbered.group(1) : DIRECTION.matcher(path).replaceAll("");
    }

    private static String version(String path) {
        Matcher version = VERSION.matcher(path);
        return version.lookingAt() ? padded(version.group(1)).replaceAll("[^0-9]", "") : "~";
    }

    /** The text with all numbers of one length, so that they sort by value. */
    static String padded(String text) {
        return NUMBER.matcher(text)
                .replaceAll(number ->
                        "0".repeat(Math.max(0, DIGITS_MAX - number.group().length()))
                                + number.group());
    }
}
