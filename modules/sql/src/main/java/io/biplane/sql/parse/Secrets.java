package io.biplane.sql.parse;

import io.biplane.base.redact.UriCredentials;

import org.jspecify.annotations.NullMarked;

import java.util.regex.Pattern;

/** Removes passwords, URI credentials and secret settings from a statement that others can read. */
@NullMarked
public final class Secrets {
    /** Stands for a secret. Source: CockroachDB's {@code tree.PasswordSubstitution}. */
    public static final String MASK = "*****";

    private static final String SECRET_SETTING = "\\.\"?(?:license|client_secret|tls_key)\\b";
    private static final Pattern SETTING = Pattern.compile(SECRET_SETTING);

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

    /** Whether the value of the cluster setting {@code name} is a secret. */
    public static boolean isSecretSetting(String name) {
        return SETTING.matcher(name).find();
    }
}
