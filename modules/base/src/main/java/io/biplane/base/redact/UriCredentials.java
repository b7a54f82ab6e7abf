package io.biplane.base.redact;

import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Redacts the credentials in storage and replication URIs, including those of schemes that are not
 * supported. Query parameters are redacted also if the scheme is mistyped or missing.
 */
public final class UriCredentials {
    /** Stands for a credential. */
    public static final String REDACTED = "redacted";

    /**
     * A query parameter such as {@code AWS_SECRET_ACCESS_KEY}. Parts of names are matched, so that
     * a misspelt name, which is an error, does not leak its value.
     */
    private static final String NAME =
            "(?i)([?&](?=\\w*?(?:SECRET|TOKEN|CREDENTIALS|ACCOUNT_KEY|PASSWORD|SSLKEY|SSLCERT|SSLROOTCERT|SASL_USER|CA_CERT|CLIENT_CERT|CLIENT_KEY|API_KEY|SHARED_?ACCESS_?KEY))\\w++=)";

    /** In other text, white space ends it, and so does a quote that no word follows. */
    private static final Pattern PARAMETER =
            Pattern.compile(NAME + "(?:[^&\\s'\"]++|'++(?=\\w))++");

    private static final Pattern WHOLE_PARAMETER = Pattern.compile(NAME + "[^&]++");
    private static final Pattern WHOLE_USER_INFO = Pattern.compile("(://[^/:@?]*+:)[^?]+(?=@)");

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
        return replace(text, _ -> REDACTED);
    }

    /** @param substitute maps a credential to the text that replaces it, and that text to itself */
    public static String replace(String text, UnaryOperator<String> substitute) {
        if (!text.contains("://") && text.indexOf('?') < 0) {
            return text;
        }
        return replaceParameters(replace(USER_INFO, text, substitute), substitute);
    }

    /** For a text that is one URI, whose credentials may therefore have spaces and quotes. */
    public static String redactUri(String uri) {
        return replaceInUri(uri, _ -> REDACTED);
    }

    /** As {@link #replace(String, UnaryOperator)}, for a text that is one URI. */
    public static String replaceInUri(String uri, UnaryOperator<String> substitute) {
        return replace(WHOLE_PARAMETER, replace(WHOLE_USER_INFO, uri, substitute), substitute);
    }

    /** The same for query parameters only, in any part of a URI. */
    public static String replaceParameters(String text, UnaryOperator<String> substitute) {
        return replace(PARAMETER, replace(PASSWORD_PARAMETER, text, substitute), substitute);
    }

    /** The pattern's first group precedes the credential. */
    private static String replace(Pattern pattern, String text, UnaryOperator<String> substitute) {
        return pattern.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(found.group(1)
                        + substitute.apply(text.substring(found.end(1), found.end()))));
    }
}
