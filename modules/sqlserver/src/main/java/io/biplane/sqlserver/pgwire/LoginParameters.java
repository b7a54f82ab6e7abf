package io.biplane.sqlserver.pgwire;

import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads where a client wants to go from what it begins with. Sources: PostgreSQL 15 manual §55.7
 * (StartupMessage) and §20.1.4 ({@code options}); docs/reference/cockroachdb-virtual-clusters.md
 * §8.
 */
public final class LoginParameters {
    private static final String CLUSTER = "cluster";
    private static final String CLUSTER_PREFIX = "cluster:";
    private static final String DEFAULT_DATABASE = "defaultdb";

    private LoginParameters() {}

    /** Fails with 28000, 22023, 42601 and 0A000. */
    public static LoginRequest read(SortedMap<String, String> parameters) {
        TreeMap<String, String> settings = new TreeMap<>(parameters);
        // CockroachDB's user names are case-insensitive (docs: CREATE USER).
        String user = taken(settings, "user").toLowerCase(Locale.ROOT);
        if (user.isEmpty()) {
            throw new SqlException(
                    SqlState.INVALID_AUTHORIZATION,
                    "no PostgreSQL user name specified in startup packet");
        }
        if (isOn(taken(settings, "replication"))) {
            throw SqlError.unsupported(
                            "a replication connection", "Leave out the parameter replication.", 0)
                    .toException();
        }
        String path = taken(settings, "database");
        TreeMap<String, String> options = options(taken(settings, "options"));
        String byOption = taken(options, CLUSTER);
        String byDatabase = "";
        String database = path;
        if (path.startsWith(CLUSTER_PREFIX)) {
            int slash = path.indexOf('/');
            int end = slash < 0 ? path.length() : slash;
            byDatabase = path.substring(CLUSTER_PREFIX.length(), end);
            database = slash < 0 ? "" : path.substring(slash + 1);
        }
        if (!byOption.isEmpty() && !byDatabase.isEmpty() && !byOption.equals(byDatabase)) {
            throw SqlError.of(
                            SqlState.INVALID_PARAMETER_VALUE,
                            "two virtual clusters are asked for: \"" + byOption + "\" and \""
                                    + byDatabase + "\"")
                    .hint("Give the name either by options=-ccluster= or before the database.")
                    .toException();
        }
        options.forEach(settings::put);
        return new LoginRequest(
                byOption.isEmpty() ? byDatabase : byOption,
                user,
                database.isEmpty() ? DEFAULT_DATABASE : database,
                settings);
    }

    private static String taken(Map<String, String> from, String name) {
        String value = from.remove(name);
        return value == null ? "" : value;
    }

    /** Source: PostgreSQL's {@code parse_bool}, of which clients use these. */
    private static boolean isOn(String value) {
        return !List.of("", "0", "false", "off", "no").contains(value);
    }

    /** Variables of a text such as {@code -c a=1 --b=2}. */
    private static TreeMap<String, String> options(String text) {
        TreeMap<String, String> options = new TreeMap<>();
        List<String> words = words(text);
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            boolean isSplit = word.equals("-c") && i + 1 < words.size();
            if (isSplit) {
                i++;
            }
            String assignment = isSplit ? words.get(i) : word.replaceFirst("^(-c|--)", "");
            int equals = assignment.indexOf('=');
            if (equals <= 0 || !word.startsWith("-c") && !word.startsWith("--")) {
                throw new SqlException(
                        SqlState.SYNTAX_ERROR,
                        "invalid command-line argument for server process: " + word);
            }
            String name = assignment.substring(0, equals).replace('-', '_');
            options.put(name, assignment.substring(equals + 1));
        }
        return options;
    }

    /** Words between spaces; a backslash takes the next character as it is. */
    private static List<String> words(String text) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (Character.isWhitespace(next)) {
                addIfAny(words, word);
            } else {
                boolean isEscape = next == '\\' && i + 1 < text.length();
                i += isEscape ? 1 : 0;
                word.append(text.charAt(i));
            }
        }
        addIfAny(words, word);
        return words;
    }

    private static void addIfAny(List<String> words, StringBuilder word) {
        if (!word.isEmpty()) {
            words.add(word.toString());
            word.setLength(0);
        }
    }
}
