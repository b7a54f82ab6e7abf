package io.biplane.gateway.secret;

import io.biplane.sql.user.ScramVerifier;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * The passwords in the replication URIs of a live session. Only their stand-ins enter the
 * simulation and its recording. A verifier cannot stand in, as it does for CREATE USER, because the
 * source checks the password against a verifier with another salt. Any thread.
 *
 * <p>A replay has no passwords. The recording lists which stand-ins matched which verifiers.
 */
public final class StandIns {
    /** The server rejects it, as it would the password. */
    private static final String MALFORMED = "%-malformed";

    private final Map<String, String> standInsByPassword = new LinkedHashMap<>();
    private final Map<String, String> passwordsByStandIn = new LinkedHashMap<>();

    /** Each call to a source logs in, and hashing a password takes milliseconds. */
    private final Map<Attempt, Boolean> results = new LinkedHashMap<>();

    private record Attempt(String verifier, String given) {}

    /** The stand-in of a percent-encoded password. It is random, so a client cannot guess it. */
    synchronized String of(String encoded) {
        String password;
        try {
            password = URLDecoder.decode(encoded.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException invalidEscape) {
            return MALFORMED;
        }
        String standIn = standInsByPassword.computeIfAbsent(
                password, first -> "stand-in-" + Entropy.token());
        passwordsByStandIn.put(standIn, password);
        return standIn;
    }

    /**
     * Whether the password of a URI proves a user.
     *
     * @param given a stand-in, or a password from a scenario file
     * @param firstMatch receives a stand-in and the verifier's text when they first match
     */
    public synchronized boolean matches(
            ScramVerifier verifier, String given, BiConsumer<String, String> firstMatch) {
        return results.computeIfAbsent(new Attempt(verifier.toString(), given), attempt -> {
            boolean matches = verifier.matches(passwordsByStandIn.getOrDefault(given, given));
            if (matches && passwordsByStandIn.containsKey(given)) {
                firstMatch.accept(given, attempt.verifier());
            }
            return matches;
        });
    }
}
