package io.biplane.sql.parse;

import io.biplane.sql.user.ScramVerifier;

import org.jspecify.annotations.NullMarked;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Replaces secrets by {@code stand-in-1}, {@code stand-in-2} and so on, in the order of their first
 * use. Equal secrets get equal stand-ins, so a right password stays right and a wrong one wrong.
 * Unlike a hash, a number gives no way to test a guess. A stand-in is replaced by itself.
 */
@NullMarked
public final class SecretNumbering {
    private static final Pattern STAND_IN = Pattern.compile("stand-in-[a-z]?\\d+");
    private static final Pattern NO_SECRET = Pattern.compile("\\**|redacted|" + STAND_IN);

    /** Source: RFC 3986 §3.2.1, and what {@link java.net.URI} accepts beyond it. */
    private static final Pattern URI_PASSWORD =
            Pattern.compile("(?:[\\w.~!$&'()*+,;=:@\\P{ASCII}-]|%\\p{XDigit}{2})*+");

    /** The server rejects it, as it would the password. */
    private static final String MALFORMED = "%-malformed";

    private final Map<String, String> standInsBySecret = new LinkedHashMap<>();
    private final Set<String> taken = new TreeSet<>();
    private String prefix = "stand-in-";

    /**
     * Prepares for the secrets of a text, whose own stand-ins are not given to any other secret.
     *
     * @param series a lower-case letter before the numbers of new secrets, or nothing
     */
    public void begin(String series, String text) {
        prefix = "stand-in-" + series;
        STAND_IN.matcher(text).results().forEach(found -> taken.add(found.group()));
    }

    /** The stand-ins for all kinds of secret. */
    public Secrets.Substitutes substitutes() {
        return new Secrets.Substitutes(this::of, this::ofEncoded, this::of, this::of);
    }

    private String of(String secret) {
        if (NO_SECRET.matcher(secret).matches()) {
            return secret;
        }
        String standIn = Optional.ofNullable(standInsBySecret.get(secret))
                .or(() -> standInsBySecret.entrySet().stream()
                        .filter(known -> isHashOf(known.getKey(), secret)
                                || isHashOf(secret, known.getKey()))
                        .map(Map.Entry::getValue)
                        .findFirst())
                .orElseGet(this::next);
        standInsBySecret.put(secret, standIn);
        return standIn;
    }

    /** A user's password may be given as its SCRAM verifier. */
    private static boolean isHashOf(String hash, String password) {
        return ScramVerifier.parse(hash)
                .filter(verifier -> ScramVerifier.parse(password).isEmpty())
                .filter(verifier -> verifier.matches(password))
                .isPresent();
    }

    private String next() {
        int number = 1;
        while (!taken.add(prefix + number)) {
            number++;
        }
        return prefix + number;
    }

    private String ofEncoded(String password) {
        return URI_PASSWORD.matcher(password).matches()
                ? of(URLDecoder.decode(password.replace("+", "%2B"), StandardCharsets.UTF_8))
                : MALFORMED;
    }
}
