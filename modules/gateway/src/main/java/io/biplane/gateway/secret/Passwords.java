package io.biplane.gateway.secret;

import io.biplane.gateway.console.Console;
import io.biplane.scenario.source.YamlSecrets;
import io.biplane.sql.parse.Secrets;
import io.biplane.sql.user.ScramVerifier;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Applies {@link Secrets} to the inputs of a session, so that they still run: a password becomes
 * its verifier, and one in a replication URI a stand-in. Any thread.
 */
public final class Passwords {
    private static final Pattern FAULT = Pattern.compile("\\s*\\\\fault\\s");

    /** A top-level key of a scenario in block style, with all that is below it. */
    private static final Pattern SECTION =
            Pattern.compile("(?m)^(?:clusters|timeline):.*+(?:\\n[ -].*+)*+");

    private static final Pattern BEFORE_ITEM = Pattern.compile("(?m)^(?= *- )");

    private Passwords() {}

    /** A line for the prompt: a statement, or a command that may hold one. */
    public static String replaceInLine(String typed, StandIns standIns) {
        Matcher fault = FAULT.matcher(typed);
        if (fault.lookingAt()) {
            return fault.group() + replaceInStep(typed.substring(fault.end()), standIns);
        }
        // Any other command counts as a statement that does not parse.
        Matcher targeted = Console.TARGETED.matcher(typed);
        int start = targeted.lookingAt() ? targeted.end() : 0;
        return typed.substring(0, start)
                + replaceInSql(typed.substring(start), standIns).sql();
    }

    /** The steps and settings of a scenario in block style. */
    public static String replaceInScenario(String scenario, StandIns standIns) {
        return SECTION.matcher(scenario).replaceAll(section -> {
            StringBuilder replaced = new StringBuilder();
            BEFORE_ITEM
                    .splitAsStream(section.group())
                    .forEach(step -> replaced.append(replaceInStep(step, standIns)));
            return Matcher.quoteReplacement(replaced.toString());
        });
    }

    private static String replaceInStep(String yaml, StandIns standIns) {
        return YamlSecrets.replace(yaml, sql -> replaceInSql(sql, standIns).sql());
    }

    static Secrets.Replaced replaceInSql(String sql, StandIns standIns) {
        return Secrets.replace(sql, Passwords::verifier, standIns::of);
    }

    /** The server rejects an empty password, and stores a verifier as it is. */
    private static String verifier(String password) {
        return password.isEmpty() || ScramVerifier.parse(password).isPresent()
                ? password
                : Entropy.verifier(password).toString();
    }
}
