package io.biplane.cli.workload;

import io.biplane.search.process.CommandFailure;

import org.postgresql.ds.PGSimpleDataSource;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

import java.io.EOFException;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * Where a server is and who wants in. Source: PostgreSQL 15 manual §34.1.1.2.
 *
 * @param password empty for none
 * @param settings the database, and the parameters after {@code ?}
 */
public record PostgresUrl(
        String host, int port, String user, String password, Map<String, String> settings) {
    private static final int PORT_DEFAULT = 5432;
    private static final String UNABLE_TO_CONNECT = "08001";
    private static final int PORT_MAX = 65_535;

    public static PostgresUrl parse(String text) {
        try {
            URI uri = new URI(text);
            if (uri.getHost() == null
                    || uri.getPort() > PORT_MAX
                    || !text.matches("postgres(ql)?://.*")) {
                throw wrong(text);
            }
            String[] person =
                    (uri.getRawUserInfo() == null ? "root" : uri.getRawUserInfo()).split(":", 2);
            Map<String, String> settings = new TreeMap<>();
            String path = uri.getPath();
            settings.put("database", path.length() > 1 ? path.substring(1) : "defaultdb");
            String query = uri.getRawQuery() == null ? "" : uri.getRawQuery();
            for (String part : query.split("&")) {
                String[] pair = part.split("=", 2);
                if (pair.length == 2) {
                    settings.put(pair[0], decoded(pair[1]));
                }
            }
            return new PostgresUrl(
                    uri.getHost(),
                    uri.getPort() < 0 ? PORT_DEFAULT : uri.getPort(),
                    decoded(person[0]),
                    person.length > 1 ? decoded(person[1]) : "",
                    settings);
        } catch (URISyntaxException malformed) {
            throw wrong(text);
        }
    }

    /**
     * Connects and logs in. A parameter that is not about the connection sets a session variable.
     */
    public Connection connect() throws SQLException {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setServerNames(new String[] {host});
        source.setPortNumbers(new int[] {port});
        StringJoiner options = new StringJoiner(" ");
        for (Map.Entry<String, String> setting : settings.entrySet()) {
            String name = setting.getKey();
            String value = setting.getValue();
            switch (name) {
                case "database" -> source.setDatabaseName(value);
                case "application_name" -> source.setApplicationName(value);
                case "options" -> options.add(value);
                default -> {
                    if (name.startsWith("ssl")) {
                        source.setProperty(name, value);
                    } else {
                        options.add("-c" + (name + "=" + value).replaceAll("[\\s\\\\]", "\\\\$0"));
                    }
                }
            }
        }
        source.setOptions(options.toString());
        return source.getConnection(user, password);
    }

    /** What went wrong with a connection to this server, for the user. */
    public String describe(SQLException failure) {
        ServerErrorMessage refusal =
                failure instanceof PSQLException error ? error.getServerErrorMessage() : null;
        if (refusal != null) {
            return "the server refuses: " + refusal.getSQLState() + ": " + refusal.getMessage()
                    + (refusal.getHint() == null ? "" : ". " + refusal.getHint());
        }
        String address = host + ":" + port;
        Throwable cause = failure.getCause();
        if (cause instanceof EOFException) {
            return "the server has closed the connection";
        }
        if (cause instanceof IOException && UNABLE_TO_CONNECT.equals(failure.getSQLState())) {
            return "no server at " + address + ": " + cause.getMessage()
                    + "; start one by 'biplane demo'";
        }
        return "the connection to " + address + " failed: " + failure.getMessage();
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    private static CommandFailure wrong(String text) {
        return CommandFailure.usage("'" + text
                + "' is no URL such as postgresql://demo:demo@127.0.0.1:26256/defaultdb");
    }
}
