package io.biplane.gateway.secret;

import io.biplane.sql.types.Bytes;
import io.biplane.sql.user.ScramExchange;
import io.biplane.sql.user.ScramVerifier;
import io.biplane.sqlserver.port.ConnectionSecrets;

import java.security.SecureRandom;
import java.util.HexFormat;

/** Values from {@link SecureRandom}, which the seed does not determine. Any thread. */
public final class Entropy {
    private static final SecureRandom RANDOM = new SecureRandom();

    private final Bytes mockSaltKey = Bytes.wrap(bytes(ScramVerifier.SALT_BYTES));

    /** The secrets of a new connection. All connections to a cluster use one instance. */
    public ConnectionSecrets connectionSecrets() {
        return new ConnectionSecrets(
                RANDOM.nextInt(), Bytes.wrap(bytes(ScramExchange.NONCE_BYTES)), mockSaltKey);
    }

    /** The verifier of a password, with a new salt. */
    public static ScramVerifier verifier(String password) {
        return ScramVerifier.of(
                password, bytes(ScramVerifier.SALT_BYTES), ScramVerifier.ITERATIONS);
    }

    /** 128 random bits in hexadecimal. */
    static String token() {
        return HexFormat.of().formatHex(bytes(16));
    }

    private static byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        RANDOM.nextBytes(bytes);
        return bytes;
    }
}
