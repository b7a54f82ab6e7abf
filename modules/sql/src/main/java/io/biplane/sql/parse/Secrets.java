package io.biplane.sql.parse;

import io.biplane.base.redact.UriCredentials;

import org.antlr.v4.runtime.CharStream;
import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.misc.Interval;
import org.jspecify.annotations.NullMarked;

import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The one redaction of SQL, for logs, reports, recordings and failure messages. It removes
 * passwords, the credentials in URIs, the values of secret settings, and every string literal of a
 * statement that does not parse. Pure functions.
 */
@NullMarked
public final class Secrets {
    /** Stands for a secret. Source: CockroachDB's {@code tree.PasswordSubstitution}. */
    public static final String MASK = "*****";

    private static final String SECRET_SETTING = "\\.\"?(?:license|client_secret|tls_key)\\b";
    private static final Pattern SETTING = Pattern.compile("(?i)" + SECRET_SETTING);

    private static final Pattern MENTION = Pattern.compile(
            "(?i)passw|passphrase|pwd|secret|token|credential|api_?key|" + SECRET_SETTING);

    private static final Pattern FROM_FIRST_LITERAL = Pattern.compile("(?s)(?:'|\\$\\w*\\$).*");

    private static final Pattern ANNOUNCED_LITERAL =
            Pattern.compile("(?i)((?:passw\\w{0,4}|passphrase|" + SECRET_SETTING
                    + "\"?)\\s++(?:(?:=|TO\\b)\\s*+)?e?|(?:passphrase|" + SECRET_SETTING
                    + ")=\\s*+e?)(?:'++(?:[^']++|'')*+'?|(\\$\\w*+\\$)(?s:.*?)(?:\\2|\\z))");

    /** The comments and white space between two tokens are redacted in these pieces. */
    private static final Pattern COMMENT_PIECE = Pattern.compile("(?:(?!/\\*|\\*/).)++");

    /**
     * A script without its secrets.
     *
     * @param hasParameter whether a placeholder may stand for a secret; the parser rejects such a
     *     script
     */
    public record Replaced(String sql, boolean hasParameter) {}

    /**
     * What replaces each kind of secret.
     *
     * @param password for a user's password
     * @param sourcePassword for the percent-encoded password of a replication URI
     * @param setting for the value of a secret setting
     * @param credential for any other credential in a URI
     */
    public record Substitutes(
            UnaryOperator<String> password,
            UnaryOperator<String> sourcePassword,
            UnaryOperator<String> setting,
            UnaryOperator<String> credential) {
        /** Masks the secrets that have no effect in the simulation. */
        public static Substitutes masking(
                UnaryOperator<String> password, UnaryOperator<String> sourcePassword) {
            return new Substitutes(
                    password, sourcePassword, _ -> MASK, _ -> UriCredentials.REDACTED);
        }
    }

    private Secrets() {}

    /** A script as it may be shown. */
    public static String redact(String sql) {
        return redactKnown(UnparsedLiterals.mask(sql));
    }

    /**
     * The same for an application's statement, whose data may be secret too. If it mentions a
     * secret, it is cut at its first literal.
     */
    public static String redactWithData(String sql) {
        String shown = redact(sql);
        return mentionsSecret(sql)
                ? FROM_FIRST_LITERAL.matcher(shown).replaceFirst("'" + MASK + "'")
                : shown;
    }

    /** Whether an application's statement, its parameters or its error may hold a secret. */
    public static boolean isSensitive(String sql) {
        return mentionsSecret(sql) || !redactKnown(sql).equals(sql);
    }

    /**
     * For text that is not SQL but may quote some: removes the credentials in URIs, and a literal
     * after a word such as PASSWORD.
     */
    public static String redactText(String text) {
        String shown = UriCredentials.redact(text);
        return shown.indexOf('\'') < 0 && shown.indexOf('$') < 0
                ? shown
                : ANNOUNCED_LITERAL.matcher(shown).replaceAll("$1'" + MASK + "'");
    }

    /**
     * For a line of a SQL file, which may be any part of a statement: hides every literal, and all
     * that follows a malformed password. The columns stay.
     */
    public static String overwriteLiterals(String line) {
        String hidden = UnparsedLiterals.hide(line, length -> length);
        int malformed = PasswordLiterals.replace(hidden, password -> password)
                .sql()
                .indexOf(PasswordLiterals.MALFORMED);
        return malformed < 0 || malformed > hidden.length()
                ? hidden
                : hidden.substring(0, malformed) + "*".repeat(hidden.length() - malformed);
    }

    /**
     * A script that runs as the original would. A statement that does not parse still fails, and
     * URIs in a user's data stay.
     */
    public static Replaced replace(String sql, Substitutes substitutes) {
        Replaced unparsed = UnparsedLiterals.overwrite(sql);
        Replaced known = replaceKnown(unparsed.sql(), substitutes);
        return new Replaced(known.sql(), unparsed.hasParameter() || known.hasParameter());
    }

    /** The same for one statement that parses only once its variables are filled in. */
    public static String replaceInTemplate(String sql, Substitutes substitutes) {
        String replaced = replaceKnown(sql, substitutes).sql();
        return replaced.endsWith(PasswordLiterals.MALFORMED) ? sql : replaced;
    }

    /** Applies {@link #redactText} to the comments of a script, such as a disabled statement. */
    public static String redactComments(String sql) {
        if (!sql.contains("--") && !sql.contains("/*") || redactText(sql).equals(sql)) {
            return sql;
        }
        CharStream text = CharStreams.fromString(sql);
        BiplaneSqlLexer lexer = new BiplaneSqlLexer(text);
        lexer.removeErrorListeners();
        StringBuilder redacted = new StringBuilder();
        for (int copied = 0; ; ) {
            Token token = lexer.nextToken();
            redacted.append(COMMENT_PIECE
                    .matcher(text.getText(Interval.of(copied, token.getStartIndex() - 1)))
                    .replaceAll(piece -> Matcher.quoteReplacement(redactText(piece.group()))));
            if (token.getType() == Token.EOF) {
                return redacted.toString();
            }
            redacted.append(token.getText());
            copied = token.getStopIndex() + 1;
        }
    }

    /** Whether the value of the cluster setting {@code name} is a secret. */
    public static boolean isSecretSetting(String name) {
        return SETTING.matcher(name).find();
    }

    static boolean mentionsSecret(String sql) {
        return MENTION.matcher(sql).find();
    }

    private static String redactKnown(String sql) {
        return UriCredentials.redact(
                replaceKnown(sql, Substitutes.masking(_ -> MASK, _ -> UriCredentials.REDACTED))
                        .sql());
    }

    /** The secrets whose places the grammar defines. */
    private static Replaced replaceKnown(String sql, Substitutes substitutes) {
        Replaced uris =
                UriLiterals.replace(replaceSettingValues(sql, substitutes.setting()), substitutes);
        Replaced all = PasswordLiterals.replace(uris.sql(), substitutes.password());
        return new Replaced(all.sql(), uris.hasParameter() || all.hasParameter());
    }

    /** The script can still run, since no secret setting has an effect in the simulation. */
    private static String replaceSettingValues(String sql, UnaryOperator<String> substitute) {
        if (!isSecretSetting(sql)) {
            return sql;
        }
        CharStream text = CharStreams.fromString(sql);
        BiplaneSqlLexer lexer = new BiplaneSqlLexer(text);
        lexer.removeErrorListeners();
        StringBuilder masked = new StringBuilder();
        StringBuilder name = new StringBuilder();
        boolean isInName = false;
        boolean isInSecret = false;
        int copied = 0;
        for (Token token : lexer.getAllTokens()) {
            if (token.getType() == BiplaneSqlLexer.SEMICOLON) {
                isInName = false;
                isInSecret = false;
            } else if (token.getType() == BiplaneSqlLexer.SETTING) {
                isInName = true;
                name.setLength(0);
            } else if (isInName
                    && (token.getType() == BiplaneSqlLexer.TO || token.getText().equals("="))) {
                isInName = false;
                isInSecret = isSecretSetting(name.toString());
            } else if (isInName) {
                name.append(token.getText());
            } else if (isInSecret
                    && (PasswordLiterals.isString(token.getType())
                            || UnparsedLiterals.isBareValue(token))) {
                masked.append(text.getText(Interval.of(copied, token.getStartIndex() - 1)))
                        .append("'"
                                + substitute.apply(
                                        UriLiterals.value(token).orElseGet(token::getText))
                                + "'");
                copied = token.getStopIndex() + 1;
            }
        }
        return masked + text.getText(Interval.of(copied, text.size() - 1));
    }
}
