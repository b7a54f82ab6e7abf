package io.biplane.base.redact;

import java.util.regex.Pattern;

/**
 * Redacts the credentials in storage and replication URIs, including those of schemes that are not
 * supported. Query parameters are redacted also if the scheme is mistyped or missing.
 */
public final class UriCredentials {
    /**
     * A query parameter such as {@code AWS_SECRET_ACCESS_KEY}. Parts of names are matched, so that
     * a misspelt name, which is an error, does not leak its value.
     */
    private static final Pattern PARAMETER = Pattern.compile(
            "(?i)([?&](?=\\w*?(?:SECRET|TOKEN|CREDENTIALS|ACCOUNT_KEY|PASSWORD|SSLKEY|SSLCERT|SSLROOTCERT))\\w++=)[^&\\s'\"]+");

    /**
     * The password in {@code scheme://user:password@host}. It may contain an {@code @} or an
     * apostrophe.
     */
    private static final Pattern USER_INFO = Pattern.compile("(://[^/:@\\s'\"]*+:)[^?\\s\"]+(?=@)");

    /** It may contain an apostrophe too, unless that can end a SQL literal. */
    private static final Pattern PASSWORD_PARAMETER =
            Pattern.compile("([?&]password=)(?:[^&\\s'\"]++|'++(?=[^&\\s\",;)\\]}]))++");

    private UriCredentials() {}

    /** The text with {@code redacted} in place of each credential. */
    public static String redact(String text) {
        if (!text.contains("://") && text.indexOf('?') < 0) {
            return text;
        }
        return redactParameters(USER_INFO.matcher(text).replaceAll("$1redacted"));
    }

    /** The same for query parameters only, in any part of a URI. */
    public static String redactParameters(String text) {
        String withoutPassword = PASSWORD_PARAMETER.matcher(text).replaceAll("$1redacted");
        return PARAMETER.matcher(withoutPassword).replaceAll("$1redacted");
    }
}
