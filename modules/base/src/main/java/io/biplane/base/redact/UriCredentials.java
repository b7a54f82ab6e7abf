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
    private static final Pattern PARAMETER = Pattern.compile(
            "(?i)([?&](?=\\w*?(?:SECRET|TOKEN|CREDENTIALS|ACCOUNT_KEY|PASSWORD|SSLKEY|SSLCERT|SSLROOTCERT|SASL_USER|CA_CERT|CLIENT_CERT|CLIENT_KEY|API_KEY|SHARED_?ACCESS_?KEY))\\w++=)[^&\\s'\"]+");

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
