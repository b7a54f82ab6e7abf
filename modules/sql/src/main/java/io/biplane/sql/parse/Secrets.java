package io.biplane.sql.parse;

import io.biplane.base.redact.UriCredentials;

import org.antlr.v4.runtime.CharStream;
import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.misc.Interval;
import org.jspecify.annotations.NullMarked;

import java.util.regex.Pattern;

/** Removes passwords, URI credentials and secret settings from a statement that others can read. */
@NullMarked
public final class Secrets {
    /** Stands for a secret. Source: CockroachDB's {@code tree.PasswordSubstitution}. */
    public static final String MASK = "*****";

    private static final String SECRET_SETTING = "\\.\"?(?:license|client_secret|tls_key)\\b";
    private static final Pattern SETTING = Pattern.compile("(?i)" + SECRET_SETTING);

    /** The rest of the text goes too, so that a malformed value is covered. */
    private static final Pattern ASSIGNMENT = Pattern.compile(
            "(?is)(\\bSETTING\\s[^=']{0,200}?" + SECRET_SETTING + "\"?\\s*(?:=|TO\\b)).*");

    private Secrets() {}

    public static String redact(String sql) {
        String withoutSources = UriLiterals.replace(sql, password -> "redacted").sql();
        String withoutPasswords =
                PasswordLiterals.replace(withoutSources, password -> MASK).sql();
        return ASSIGNMENT
                .matcher(UriCredentials.redact(withoutPasswords))
                .replaceFirst("$1 '" + MASK + "'");
    }

    /**
     * Masks the string values of secret settings and leaves the rest of the script as it is, so
     * that it can still run. No such setting has an effect in the simulation.
     */
    public static String maskSettingValues(String sql) {
        if (!isSecretSetting(sql)) {
            return sql;
        }
        CharStream text = CharStreams.fromString(sql);
        BiplaneSqlLexer lexer = new BiplaneSqlLexer(text);
        lexer.removeErrorListeners();
        StringBuilder masked = new StringBuilder();
        StringBuilder sinceKeyword = new StringBuilder();
        boolean isInSetting = false;
        int copied = 0;
        for (Token token : lexer.getAllTokens()) {
            if (token.getType() == BiplaneSqlLexer.SETTING) {
                isInSetting = true;
                sinceKeyword.setLength(0);
            } else if (token.getType() == BiplaneSqlLexer.SEMICOLON) {
                isInSetting = false;
            } else if (isInSetting && !PasswordLiterals.isString(token.getType())) {
                sinceKeyword.append(token.getType() == BiplaneSqlLexer.TO ? "=" : token.getText());
            } else if (isInSetting && isSecretSetting(sinceKeyword.toString())) {
                masked.append(text.getText(Interval.of(copied, token.getStartIndex() - 1)))
                        .append("'" + MASK + "'");
                copied = token.getStopIndex() + 1;
            }
        }
        return masked + text.getText(Interval.of(copied, text.size() - 1));
    }

    /** Whether the value of the cluster setting {@code name} is a secret. */
    public static boolean isSecretSetting(String name) {
        return SETTING.matcher(name).find();
    }
}
