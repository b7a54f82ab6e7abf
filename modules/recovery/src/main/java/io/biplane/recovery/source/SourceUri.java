package io.biplane.recovery.source;

import io.biplane.base.async.Promise;
import io.biplane.base.redact.UriCredentials;
import io.biplane.recovery.storage.ExternalConnections;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.pgwire.LoginParameters;
import io.biplane.sqlserver.record.TenantRecord;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The URI of a source cluster's system virtual cluster, as {@code cockroach encode-uri} prints it.
 * The database and the TLS parameters are accepted and ignored.
 *
 * @param password empty if there is none
 * @param isGatewayOnly whether the standby may reach only this address, such as a load balancer's
 * @param withPassword the text that {@link #parse} reads; to be stored and never shown
 */
public record SourceUri(
        String user,
        String password,
        String host,
        int port,
        boolean isGatewayOnly,
        String withPassword) {
    public static final int DEFAULT_PORT = 26257;

    private static final String EXTERNAL = "external://";
    private static final String ROUTE = "crdb_route";
    private static final Pattern AUTHORITY = Pattern.compile(
            "(?:(?<user>[^:@]*)(?::(?<password>.*))?@)?(?<host>[\\w.-]+|\\[[^]]+])(?::(?<port>\\d{1,5}))?");

    /** Parses a URI, or looks up the external connection that it or a bare name stands for. */
    public static Promise<SourceUri> resolve(String text, ControlContext context) {
        String name = text.startsWith(EXTERNAL) ? text.substring(EXTERNAL.length()) : text;
        return (ExternalConnections.isName(name)
                        ? new ExternalConnections(context).textOf(name)
                        : Promise.ready(text))
                .map(SourceUri::parse);
    }

    /**
     * Throws {@link SqlException} if the text is invalid. The error does not quote the text, since
     * the password cannot be told from the rest of a malformed URI.
     */
    public static SourceUri parse(String text) {
        if (!ExternalConnections.isCluster(text)) {
            throw invalid("its scheme must be postgresql");
        }
        URI uri;
        try {
            uri = new URI(text);
        } catch (URISyntaxException malformed) {
            throw invalid(malformed.getReason().toLowerCase(Locale.ROOT));
        }
        Matcher authority =
                AUTHORITY.matcher(Objects.requireNonNullElse(uri.getRawAuthority(), ""));
        if (!authority.matches() || uri.getRawFragment() != null) {
            throw invalid("it needs one host and an optional port");
        }
        TreeMap<String, String> parameters = parameters(uri);
        String user = Optional.ofNullable(authority.group("user"))
                .map(SourceUri::decode)
                .orElse(parameters.getOrDefault("user", ""));
        if (user.isEmpty()) {
            throw invalid("it names no user");
        }
        parameters.put("user", user);
        parameters.put("database", uri.getPath().replaceFirst("^/", ""));
        String cluster = LoginParameters.read(parameters).virtualCluster();
        if (!cluster.isEmpty() && !cluster.equals(TenantRecord.SYSTEM.name())) {
            throw invalid("it must lead to the system virtual cluster, not to \"" + cluster + "\"");
        }
        String route = parameters.getOrDefault(ROUTE, "node");
        if (!route.equals("node") && !route.equals("gateway")) {
            throw invalid("unknown " + ROUTE + " value \"" + route + "\"; use node or gateway");
        }
        return new SourceUri(
                user,
                Optional.ofNullable(authority.group("password"))
                        .map(SourceUri::decode)
                        .orElse(parameters.getOrDefault("password", "")),
                authority.group("host"),
                Optional.ofNullable(authority.group("port"))
                        .map(Integer::parseInt)
                        .orElse(DEFAULT_PORT),
                route.equals("gateway"),
                text);
    }

    private static TreeMap<String, String> parameters(URI uri) {
        TreeMap<String, String> parameters = new TreeMap<>();
        for (String parameter :
                Objects.requireNonNullElse(uri.getRawQuery(), "").split("&", -1)) {
            String[] parts = parameter.split("=", 2);
            if (parts.length == 2) {
                parameters.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
            }
        }
        return parameters;
    }

    /** A plus sign stands for a space only in the query. */
    private static String decode(String userInfo) {
        return URLDecoder.decode(userInfo.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    private static SqlException invalid(String reason) {
        return SqlError.of(SqlState.INVALID_PARAMETER_VALUE, "invalid replication URI: " + reason)
                .hint("Use 'postgresql://user:password@host:26257?options=-ccluster%3Dsystem' or"
                        + " 'external://connection'. Percent-encode the password's special"
                        + " characters.")
                .toException();
    }

    /** The URI with its credentials redacted. */
    @Override
    public String toString() {
        return UriCredentials.redact(withPassword);
    }
}
