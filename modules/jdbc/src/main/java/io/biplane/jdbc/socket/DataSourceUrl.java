package io.biplane.jdbc.socket;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The rule that sends a data source's URL to the cluster, with its database and parameters. */
public final class DataSourceUrl {
    /** The drivers that wrap pgjdbc, Testcontainers' marker and tag, host, database, parameters. */
    private static final Pattern URL =
            Pattern.compile("jdbc:(?<wrappers>(?:(?!tc:|h2:|hsqldb:)[\\w-]+:)*?)(?<tc>tc:)?"
                    + "(?<driver>postgresql|cockroachdb|cockroach|postgis|pgvector|timescaledb):"
                    + "(?:[^/?]*//[^/?]*/?|/)?(?<database>[^?]*)(?<parameters>\\?.*)?");

    private DataSourceUrl() {}

    /**
     * The same URL for another host, without Testcontainers.
     *
     * @param authority host and port
     * @return empty if the URL is not PostgreSQL's or CockroachDB's
     */
    public static Optional<String> at(String url, String authority) {
        Matcher parts = URL.matcher(url.strip());
        if (!parts.matches()) {
            return Optional.empty();
        }
        String database = parts.group("database");
        return Optional.of("jdbc:" + parts.group("wrappers")
                + (parts.group("tc") == null ? parts.group("driver") : "postgresql") + "://"
                + authority + "/"
                + (database.isEmpty() || database.contains("${") ? "defaultdb" : database)
                + Optional.ofNullable(parts.group("parameters")).orElse(""));
    }
}
