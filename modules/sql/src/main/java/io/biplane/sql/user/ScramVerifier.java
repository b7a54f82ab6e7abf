package io.biplane.sql.user;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.sql.types.Bytes;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * What proves a password without holding it. Source: RFC 5802 §3; the text is PostgreSQL's.
 *
 * @param iterations how often a guess has to be hashed
 * @param salt makes equal passwords different
 * @param storedKey proves a client that knows the password
 * @param serverKey proves to such a client that the server knows this verifier
 */
public record ScramVerifier(int iterations, Bytes salt, Bytes storedKey, Bytes serverKey) {
    /**
     * Source: CockroachDB's default of
     * {@code server.user_login.password_hashes.default_cost.scram_sha_256}.
     */
    public static final int ITERATIONS = 10_610;

    /** Source: {@code SCRAM_DEFAULT_SALT_LEN} of PostgreSQL. */
    public static final int SALT_BYTES = 16;

    private static final String MECHANISM = "SCRAM-SHA-256";
    private static final int KEY_BYTES = 32;
    private static final Pattern TEXT = Pattern.compile(MECHANISM
            + "\\$([1-9][0-9]{0,8}):([A-Za-z0-9+/=]+)\\$([A-Za-z0-9+/=]+)" + ":([A-Za-z0-9+/=]+)");

    /** The verifier of a password. */
    public static ScramVerifier of(String password, byte[] salt, int iterations) {
        byte[] salted = salted(password, salt, iterations);
        return new ScramVerifier(
                iterations,
                Bytes.wrap(salt.clone()),
                Bytes.wrap(sha256(hmac(salted, "Client Key"))),
                Bytes.wrap(hmac(salted, "Server Key")));
    }

    /** A verifier that no proof satisfies; the same for the same name. */
    public static ScramVerifier ofNobody(String name) {
        byte[] salt = Arrays.copyOf(sha256(name.getBytes(StandardCharsets.UTF_8)), SALT_BYTES);
        Bytes nothing = Bytes.wrap(new byte[KEY_BYTES]);
        return new ScramVerifier(ITERATIONS, Bytes.wrap(salt), nothing, nothing);
    }

    /**
     * Makes the salt of {@link #ofNobody} depend on a secret. A client that could compute it would
     * learn which users exist. A real user's verifier is returned unchanged.
     */
    public ScramVerifier withMockSaltKey(byte[] key) {
        if (!Arrays.equals(storedKey.array(), new byte[KEY_BYTES])) {
            return this;
        }
        byte[] keyed = Arrays.copyOf(mac(key).doFinal(salt.array()), SALT_BYTES);
        return new ScramVerifier(iterations, Bytes.wrap(keyed), storedKey, serverKey);
    }

    /** The inverse of {@link #toString}; empty for another text. */
    public static Optional<ScramVerifier> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        try {
            ScramVerifier verifier = new ScramVerifier(
                    Integer.parseInt(parts.group(1)),
                    decoded(parts.group(2)),
                    decoded(parts.group(3)),
                    decoded(parts.group(4)));
            boolean isWhole = verifier.storedKey.array().length == KEY_BYTES
                    && verifier.serverKey.array().length == KEY_BYTES;
            return isWhole ? Optional.of(verifier) : Optional.empty();
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }

    /** Whether this is the password's verifier. */
    public boolean matches(String password) {
        return of(password, salt.array(), iterations).equals(this);
    }

    /**
     * Whether a client's proof shows that it knows the password.
     *
     * @param exchanged the messages that both sides sign
     */
    public boolean isProof(byte[] proof, String exchanged) {
        byte[] clientKey = hmac(storedKey.array(), exchanged);
        if (proof.length != clientKey.length) {
            return false;
        }
        for (int i = 0; i < clientKey.length; i++) {
            clientKey[i] ^= proof[i];
        }
        return MessageDigest.isEqual(sha256(clientKey), storedKey.array());
    }

    /** What proves this verifier to the client. */
    public byte[] signature(String exchanged) {
        return hmac(serverKey.array(), exchanged);
    }

    private static Bytes decoded(String text) {
        return Bytes.wrap(Base64.getDecoder().decode(text));
    }

    private static String encoded(Bytes bytes) {
        return Base64.getEncoder().encodeToString(bytes.array());
    }

    /** PBKDF2 with one block. Source: RFC 5802 §2.2, {@code Hi}. */
    private static byte[] salted(String password, byte[] salt, int iterations) {
        Mac mac = mac(SaslPrep.prepare(password).getBytes(StandardCharsets.UTF_8));
        mac.update(salt);
        byte[] block = mac.doFinal(new byte[] {0, 0, 0, 1});
        byte[] result = block.clone();
        for (int i = 1; i < iterations; i++) {
            block = mac.doFinal(block);
            for (int j = 0; j < result.length; j++) {
                result[j] ^= block[j];
            }
        }
        return result;
    }

    private static byte[] hmac(byte[] key, String text) {
        return mac(key).doFinal(text.getBytes(StandardCharsets.UTF_8));
    }

    private static Mac mac(byte[] key) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            // An empty password is a key of zeros as far as HMAC goes, which the class refuses.
            mac.init(new SecretKeySpec(key.length == 0 ? new byte[1] : key, "HmacSHA256"));
            return mac;
        } catch (GeneralSecurityException e) {
            throw new InvariantViolation("each Java has HMAC-SHA-256: " + e);
        }
    }

    private static byte[] sha256(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (GeneralSecurityException e) {
            throw new InvariantViolation("each Java has SHA-256: " + e);
        }
    }

    /** {@code SCRAM-SHA-256$<iterations>:<salt>$<StoredKey>:<ServerKey>}. */
    @Override
    public String toString() {
        return MECHANISM + "$" + iterations + ":" + encoded(salt) + "$" + encoded(storedKey) + ":"
                + encoded(serverKey);
    }
}
