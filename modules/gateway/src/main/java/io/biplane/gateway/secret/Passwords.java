package io.biplane.gateway.secret;

import io.biplane.gateway.console.Console;
import io.biplane.scenario.language.ScenarioSecrets;
import io.biplane.scenario.source.YamlSecrets;
import io.biplane.sql.parse.SecretNumbering;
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

    /** A scenario with its SQL files. Compared values must stay distinct, so none is masked. */
    public static String replaceInScenario(String scenario, StandIns standIns) {
        SecretNumbering numbering = new SecretNumbering();
        numbering.begin("", scenario);
        Secrets.Substitutes numbers = numbering.substitutes();
        return ScenarioSecrets.replace(
                scenario,
                new Secrets.Substitutes(
                        Passwords::verifier,
                        standIns::of,
                        numbers.setting(),
                        numbers.credential()));
    }

    private static String replaceInStep(String yaml, StandIns standIns) {
        return YamlSecrets.replace(yaml, sql -> replaceInSql(sql, standIns).sql());
    }

    static Secrets.Replaced replaceInSql(String sql, StandIns standIns) {
        return Secrets.replace(sql, Secrets.Substitutes.masking(Passwords::verifier, standIns::of));
    }

    /** The server rejects an empty password, and stores a verifier as it is. */
    private static String verifier(String password) {
        return password.isEmpty() || ScramVerifier.parse(password).isPresent()
                ? password
                : Entropy.verifier(password).toString();
    }
}
