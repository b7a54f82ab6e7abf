package io.biplane.testbed.strike;

import io.biplane.checker.history.Visible;
import io.biplane.sql.catalog.QualifiedName;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A project's file of ignored tables and columns, and of accepted findings. One rule per line. */
public final class StrikeRules {
    public static final String FILE = "every-commit.txt";

    /** The longest wait for an application to be quiet. Our choice. */
    public static final long WAIT_NANOS_MAX = 60_000_000_000L;

    /** Our choice: longer than the usual back-offs and polling intervals. */
    private static final long QUIET_NANOS = 5_000_000_000L;

    /** Source: the default names in each tool's manual. */
    private static final Pattern MIGRATION_TABLE = Pattern.compile(
            "flyway_schema_history|databasechangelog(lock)?|schema_migrations|ar_internal_metadata"
                    + "|alembic_version|django_migrations|_prisma_migrations|goose_db_version"
                    + "|knex_migrations(_lock)?|sequelizemeta|__efmigrationshistory",
            Pattern.CASE_INSENSITIVE);

    private static final Pattern COMMENT = Pattern.compile("^\\s*#.*|(?<!:)\\s+#(\\s.*|$)");
    private static final Pattern TABLE = rule("ignore table ([^\\s,]+)");
    private static final Pattern COLUMN = rule("ignore column ([^\\s,]+\\.[^\\s,.]+)");
    private static final Pattern ACCEPT =
            rule("accept (\\w+) at (\\w+-\\p{XDigit}{6})(?: ?: ?| |$)(.*)");
    private static final Pattern RETRIES = rule("require retries");
    private static final Pattern QUIET = rule("quiet (\\d{1,9})(ms|s)");

    /** Stands for the reason in the line that a finding suggests. */
    private static final String REASON = "<reason>";

    private final Path file;
    private final List<String> tables = new ArrayList<>();
    private final List<String> columns = new ArrayList<>();

    /** Reasons, by {@link #acceptance}. */
    private final Map<String, String> accepted = new TreeMap<>();

    private boolean requiresRetries;
    private long quietNanos = QUIET_NANOS;

    private StrikeRules(Path file) {
        this.file = file;
    }

    private static Pattern rule(String words) {
        return Pattern.compile(words, Pattern.CASE_INSENSITIVE);
    }

    /**
     * Reads a file, which need not exist.
     *
     * @throws IllegalArgumentException with the line and its fix, if one is not a rule
     */
    public static StrikeRules read(Path file) {
        StrikeRules rules = new StrikeRules(file);
        List<String> lines = lines(file);
        for (int i = 0; i < lines.size(); i++) {
            String line = COMMENT.matcher(lines.get(i))
                    .replaceFirst("")
                    .replaceAll("\\h+", " ")
                    .strip();
            Optional<String> problem = line.isEmpty() ? Optional.empty() : rules.add(line);
            if (problem.isPresent()) {
                throw new IllegalArgumentException(
                        file + ":" + (i + 1) + ": '" + Visible.line(line) + "' " + problem.get());
            }
        }
        return rules;
    }

    private static List<String> lines(Path file) {
        try {
            byte[] bytes = Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
            // The byte order marks of UTF-16 begin with FF or FE, which UTF-8 never has.
            boolean isUtf16 = bytes.length > 0 && (bytes[0] | 1) == -1;
            return new String(bytes, isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8)
                    .replaceFirst("^\\uFEFF", "")
                    .lines()
                    .toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException("cannot read " + file, unreadable);
        }
    }

    /** Returns what is wrong with the line. */
    private Optional<String> add(String line) {
        Matcher words = TABLE.matcher(line);
        if (words.matches()) {
            tables.add(name(words.group(1)));
        } else if (words.usePattern(COLUMN).matches()) {
            columns.add(name(words.group(1)));
        } else if (words.usePattern(RETRIES).matches()) {
            requiresRetries = true;
        } else if (words.usePattern(QUIET).matches()) {
            quietNanos = Long.parseLong(words.group(1))
                    * (words.group(2).length() == 2 ? 1_000_000L : 1_000_000_000L);
            if (quietNanos < 100_000_000L || quietNanos > WAIT_NANOS_MAX) {
                return Optional.of("is out of range: use 100ms to 60s");
            }
        } else if (words.usePattern(ACCEPT).matches()) {
            return accept(name(words.group(1)), name(words.group(2)), words.group(3));
        } else {
            return Optional.of("is not a rule. Write one such as 'ignore table audit_log',"
                    + " 'ignore column orders.attempts', 'require retries', 'quiet 10s' or"
                    + " 'accept applied_twice at orders-3fa9c1: duplicates are harmless'");
        }
        return Optional.empty();
    }

    private Optional<String> accept(String verdict, String site, String reason) {
        List<String> words = Stream.of(Verdict.values())
                .filter(one -> one.weight() != Verdict.Weight.FINE)
                .map(Verdict::word)
                .toList();
        if (!words.contains(verdict)) {
            return Optional.of("names no finding: use one of " + String.join(", ", words));
        }
        if (reason.isBlank() || reason.equals(REASON)) {
            return Optional.of("needs a reason: after the colon, say why the finding is harmless");
        }
        accepted.put(acceptance(verdict, site), reason);
        return Optional.empty();
    }

    private static String acceptance(String verdict, String site) {
        return "accept " + verdict + " at " + site;
    }

    private static String name(String written) {
        return written.replace("\"", "").toLowerCase(Locale.ROOT);
    }

    /** Whether it is the name of a migration tool's own table. */
    public static boolean isOfMigrationTool(String table) {
        return MIGRATION_TABLE.matcher(table).matches();
    }

    /** For how long nothing must be written before the tables are compared. */
    public long quietNanos() {
        return quietNanos;
    }

    boolean ignores(QualifiedName table) {
        return isOfMigrationTool(table.table()) || spellings(table).anyMatch(tables::contains);
    }

    boolean ignores(QualifiedName table, String column) {
        return spellings(table).anyMatch(one -> columns.contains(one + "." + name(column)));
    }

    private static Stream<String> spellings(QualifiedName name) {
        return Stream.of(
                        "",
                        name.schema() + ".",
                        name.database() + ".",
                        name.database() + "." + name.schema() + ".")
                .map(prefix -> name(prefix + name.table()))
                .flatMap(one -> Stream.of(one, "*"));
    }

    /** The reason for which an outcome is accepted. */
    Optional<String> reason(Outcome outcome) {
        return Optional.ofNullable(accepted.get(acceptance(outcome)));
    }

    private static String acceptance(Outcome outcome) {
        return acceptance(outcome.verdict().word(), outcome.point().site().name());
    }

    /** How to accept a finding. */
    String advice(Outcome outcome) {
        return "add '" + acceptance(outcome) + ": " + REASON + "' to " + file;
    }

    public Verdict.Weight weight(Outcome outcome) {
        if (reason(outcome).isPresent()) {
            return Verdict.Weight.LISTED;
        }
        return requiresRetries && outcome.verdict() == Verdict.NOT_RETRIED
                ? Verdict.Weight.FINDING
                : outcome.verdict().weight();
    }
}
