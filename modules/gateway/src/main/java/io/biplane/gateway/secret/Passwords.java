package io.biplane.gateway.secret;

import io.biplane.base.redact.UriCredentials;
import io.biplane.gateway.console.Console;
import io.biplane.sql.parse.PasswordLiterals;
import io.biplane.sql.parse.Secrets;
import io.biplane.sql.parse.UriLiterals;
import io.biplane.sql.user.ScramVerifier;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces the passwords in SQL text and prompt lines by their verifiers, and those in replication
 * URIs by stand-ins. Redacts the credentials in storage URIs and the values of secret settings. Any
 * thread.
 */
public final class Passwords {
    /** Where a statement that may set a password begins in the YAML of a {@code \fault} step. */
    private static final Pattern IN_STEP = Pattern.compile(
            "(?is)\\b(?:create|alter)(?:\\s|/\\*.*?\\*/)++(?:user|role)\\b.*password.*");

    /** The same for a statement that may have a replication URI. */
    private static final Pattern SOURCE_IN_STEP = Pattern.compile(
            "(?is)\\b(?:create|alter)(?:\\s|/\\*.*?\\*/)++(?:virtual|tenant|external)\\b.*");

    private static final Pattern KEYWORD = Pattern.compile("(?i)password|postgres(?:ql)?:");

    /** A step or statement in a command that may have a URI. */
    private static final Pattern TAKES_URI =
            Pattern.compile("(?i)\\b(?:backups?|restore|external|replication)\\b");

    private Passwords() {}

    /** A line for the prompt: a statement, or a command whose step may hold one. */
    public static String replaceInLine(String typed, StandIns standIns) {
        if (!typed.strip().startsWith("\\")) {
            return replaceInSql(typed, standIns).sql();
        }
        Matcher targeted = Console.TARGETED.matcher(typed);
        if (targeted.lookingAt()) {
            return targeted.group()
                    + replaceInSql(typed.substring(targeted.end()), standIns).sql();
        }
        // Under YAML's escapes the SQL lexer would read another statement than the step has.
        String step = typed.strip().substring(1);
        if (KEYWORD.matcher(step).find() && (step.contains("\\") || step.contains("''"))) {
            return Console.ESCAPED_PASSWORD;
        }
        Matcher source = SOURCE_IN_STEP.matcher(typed);
        int sourceAt = source.find() ? source.start() : typed.length();
        String before = typed.substring(0, sourceAt);
        String line = (TAKES_URI.matcher(typed).find() ? UriCredentials.redact(before) : before)
                + UriLiterals.replace(typed.substring(sourceAt), standIns::of).sql();
        Matcher statement = IN_STEP.matcher(line);
        if (!statement.find()) {
            return line;
        }
        return line.substring(0, statement.start())
                + PasswordLiterals.replace(statement.group(), Passwords::verifier)
                        .sql();
    }

    static PasswordLiterals.Replaced replaceInSql(String sql, StandIns standIns) {
        PasswordLiterals.Replaced uris =
                UriLiterals.replace(Secrets.maskSettingValues(sql), standIns::of);
        PasswordLiterals.Replaced all = PasswordLiterals.replace(uris.sql(), Passwords::verifier);
        return new PasswordLiterals.Replaced(all.sql(), uris.hasParameter() || all.hasParameter());
    }

    /** The server rejects an empty password, and stores a verifier as it is. */
    private static String verifier(String password) {
        return password.isEmpty() || ScramVerifier.parse(password).isPresent()
                ? password
                : Entropy.verifier(password).toString();
    }
}
