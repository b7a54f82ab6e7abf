package io.biplane.cli.workload;

import io.biplane.search.process.CommandFailure;
import io.biplane.sql.user.ScramVerifier;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;

/**
 * Proves a password without showing it. Sources: RFC 5802 §3; PostgreSQL 15 manual §55.3.1.
 *
 * <p>The server is not asked for a proof of its own: nothing secret is sent to it.
 */
final class ScramLogin {
    /** AuthenticationOk. */
    static final int DONE = 0;

    private static final int SASL = 10;
    private static final int SASL_CONTINUE = 11;
    private static final int SASL_FINAL = 12;
    private static final byte[] MECHANISM = "SCRAM-SHA-256\0".getBytes(StandardCharsets.US_ASCII);
    private static final int NONCE_BYTES = 18;

    private final String password;
    private final String first;

    ScramLogin(String password) {
        this.password = password;
        byte[] nonce = new byte[NONCE_BYTES];
        new SecureRandom().nextBytes(nonce);
        this.first = "n=,r=" + Base64.getEncoder().encodeToString(nonce);
    }

    /** What is to be said to a request for authentication; empty for nothing. */
    byte[] answer(ByteBuffer request) {
        int kind = request.getInt();
        if (kind == SASL) {
            byte[] content = ("n,," + first).getBytes(StandardCharsets.US_ASCII);
            return ByteBuffer.allocate(MECHANISM.length + Integer.BYTES + content.length)
                    .put(MECHANISM)
                    .putInt(content.length)
                    .put(content)
                    .array();
        }
        if (kind == SASL_CONTINUE) {
            return proof(StandardCharsets.US_ASCII.decode(request).toString());
        }
        if (kind == SASL_FINAL) {
            return new byte[0];
        }
        throw CommandFailure.usage("the server wants another proof than a password by SCRAM");
    }

    private byte[] proof(String challenge) {
        Map<String, String> parts = new TreeMap<>();
        for (String part : challenge.split(",")) {
            parts.put(part.substring(0, 1), part.substring(2));
        }
        String last = "c=biws,r=" + parts.get("r");
        byte[] proof = ScramVerifier.proof(
                password,
                Base64.getDecoder().decode(parts.get("s")),
                Integer.parseInt(parts.get("i")),
                first + "," + challenge + "," + last);
        return (last + ",p=" + Base64.getEncoder().encodeToString(proof))
                .getBytes(StandardCharsets.US_ASCII);
    }
}
