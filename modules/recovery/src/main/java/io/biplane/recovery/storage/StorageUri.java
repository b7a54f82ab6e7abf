package io.biplane.recovery.storage;

import io.biplane.base.redact.UriCredentials;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sqlserver.files.FileRequest;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * A valid URI of external storage, without its credentials. Source of the messages: CockroachDB
 * {@code cloud.ExternalStorageConfFromURI} and its providers.
 *
 * @param host the bucket, node id, table or connection; empty for the user's own userfile table
 * @param folder empty, or segments that each end with {@code /}
 * @param text the URI with credentials redacted, which opens the same folder
 */
public record StorageUri(Scheme scheme, String host, String folder, String text) {
    private static final String EXAMPLES = "Use 's3://bucket/path', 'nodelocal://1/path',"
            + " 'userfile:///path' or 'external://connection/path'.";

    /** Accepted and ignored, so that statements for a real cluster run unchanged. */
    private static final List<String> S3_PARAMETERS = List.of(
            "ASSUME_ROLE",
            "AUTH",
            "AWS_ACCESS_KEY_ID",
            "AWS_ENDPOINT",
            "AWS_REGION",
            "AWS_SECRET_ACCESS_KEY",
            "AWS_SERVER_ENC_MODE",
            "AWS_SERVER_KMS_ID",
            "AWS_SESSION_TOKEN",
            "AWS_SKIP_CHECKSUM",
            "AWS_SKIP_TLS_VERIFY",
            "AWS_USE_PATH_STYLE",
            "S3_STORAGE_CLASS");

    /** The kinds of storage. */
    public enum Scheme {
        S3,
        NODELOCAL,
        USERFILE,
        EXTERNAL;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Parses a URI; throws {@link SqlException} if it is invalid. */
    public static StorageUri parse(String written) {
        String text = UriCredentials.redactUri(written);
        URI uri;
        try {
            uri = new URI(text).normalize();
        } catch (URISyntaxException malformed) {
            throw invalid("invalid storage URI \"" + text + "\": " + malformed.getReason());
        }
        Scheme scheme = scheme(Objects.requireNonNullElse(uri.getScheme(), ""));
        String host = Objects.requireNonNullElse(uri.getAuthority(), "");
        if (uri.isOpaque() || uri.getFragment() != null || !hasValidHost(scheme, host)) {
            throw invalid(
                    scheme == Scheme.NODELOCAL
                            ? "host component of nodelocal URI must be a node ID: " + text
                            : "invalid " + scheme + " URI \"" + text + "\"");
        }
        checkParameters(scheme, Objects.requireNonNullElse(uri.getRawQuery(), ""));
        String path = uri.getPath().replaceAll("^/|/$", "");
        return new StorageUri(
                scheme, host, path.isEmpty() ? "" : checkName(scheme, path) + "/", text);
    }

    private static Scheme scheme(String name) {
        return Arrays.stream(Scheme.values())
                .filter(known -> known.toString().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> invalid("unsupported storage scheme: \"" + name
                        + "\" - refer to docs to find supported storage schemes"));
    }

    /** A job moves between nodes, so {@code nodelocal://self} would scatter a backup. */
    private static boolean hasValidHost(Scheme scheme, String host) {
        return switch (scheme) {
            case S3 -> host.matches("[\\w.-]+");
            case NODELOCAL -> host.matches("[1-9][0-9]{0,8}");
            case USERFILE -> !host.contains("/");
            case EXTERNAL -> !host.isEmpty();
        };
    }

    private static void checkParameters(Scheme scheme, String query) {
        List<String> unknown = Arrays.stream(query.split("&"))
                .map(parameter -> parameter.replaceFirst("=.*", ""))
                .filter(name -> !name.isEmpty())
                .filter(name -> scheme != Scheme.S3 || !S3_PARAMETERS.contains(name))
                .toList();
        if (!unknown.isEmpty()) {
            throw invalid("unknown " + (scheme == Scheme.S3 ? "S3" : scheme.toString())
                    + " query parameters: " + String.join(", ", unknown));
        }
    }

    /** Returns a relative name; throws if it could address anything outside its folder. */
    static String checkName(Scheme scheme, String name) {
        if (FileRequest.isInsideFolder(name)) {
            return name;
        }
        String refusal = scheme == Scheme.NODELOCAL
                ? "local file access to paths outside of external-io-dir is not allowed"
                : "access to paths outside of the " + scheme + " folder is not allowed";
        throw SqlError.of(SqlState.UNCATEGORIZED, refusal + ": " + name)
                .hint("A path has no empty, '.' or '..' segment, and no backslash.")
                .toException();
    }

    private static SqlException invalid(String message) {
        return SqlError.of(SqlState.UNCATEGORIZED, message).hint(EXAMPLES).toException();
    }

    /** This URI, with the default table of {@code user} filled in if it is a userfile's. */
    public StorageUri forUser(String user) {
        if (scheme != Scheme.USERFILE || !host.isEmpty()) {
            return this;
        }
        String table =
                "defaultdb.public.userfiles_" + URLEncoder.encode(user, StandardCharsets.UTF_8);
        return parse(text.replaceFirst(":(//)?", "://" + table));
    }

    /** This URI's path below the folder of {@code base}. Query parameters are left out. */
    StorageUri below(StorageUri base) {
        return parse(
                base.text.replaceFirst("/*(\\?.*)?$", "") + URI.create(text).getRawPath());
    }

    @Override
    public String toString() {
        return text;
    }
}
