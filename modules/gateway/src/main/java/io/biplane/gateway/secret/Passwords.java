package io.biplane.gateway.secret;

import io.biplane.base.redact.UriCredentials;
import io.biplane.gateway.console.Console;
import io.biplane.sql.parse.PasswordLiterals;
import io.biplane.sql.parse.UriLiterals;
import io.biplane.sql.user.ScramVerifier;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces the passwords in SQL text and prompt lines by their verifiers, and redacts the
 * credentials in storage URIs. Any thread.
 */
public final class Passwords {
    /** Where a statement that may set a password begins in the YAML of a {@code \fault} step. */
    private static final Pattern IN_STEP = Pattern.compile(
            "(?is)\\b(?:create|alter)(?:\\s|/\\*.*?\\*/)++(?:user|role)\\b.*password.*");

    private static final Pattern KEYWORD = Pattern.compile("(?i)password");

    /** A step or statement in a command that may have a storage URI. */
    private static final Pattern TAKES_URI =
            Pattern.compile("(?i)\\b(?:backups?|restore|external)\\b");

    private Passwords() {}

    /** A line for the prompt: a statement, or a command whose step may hold one. */
    public static String replaceInLine(String typed) {
        if (!typed.strip().startsWith("\\")) {
            return replaceInSql(typed).sql();
        }
        String line = TAKES_URI.matcher(typed).find() ? UriCredentials.redact(typed) : typed;
        // Under YAML's escapes the SQL lexer would read another statement than the step has.
        String step = line.strip().substring(1);
        if (KEYWORD.matcher(step).find() && (step.contains("\\") || step.contains("''"))) {
            return Console.ESCAPED_PASSWORD;
        }
        Matcher statement = IN_STEP.matcher(line);
        if (!statement.find()) {
            return line;
        }
        return line.substring(0, statement.start())
                + replaceInSql(statement.group()).sql();
    }

    static PasswordLiterals.Replaced replaceInSql(String sql) {
        return PasswordLiterals.replace(UriLiterals.redact(sql), Passwords::verifier);
    }

    /** The server rejects an empty password, and stores a verifier as it is. */
    private static String verifier(String password) {
        return password.isEmpty() || ScramVerifier.parse(password).isPresent()
                ? password
                : Entropy.verifier(password).toString();
    }
}
