package io.biplane.sqlserver.port;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.sql.types.Bytes;
import io.biplane.sql.user.ScramExchange;
import io.biplane.sql.user.ScramVerifier;

import org.jspecify.annotations.NullMarked;

/**
 * The values of one connection that its client must not be able to predict. Everything in a
 * simulation follows from the seed, so they come from outside with the connection.
 *
 * @param cancelSecret the secret half of the cancel key
 * @param nonce the server's SCRAM nonce, {@link ScramExchange#NONCE_BYTES} long
 * @param mockSaltKey derives the salts shown for unknown users; the same for all connections to a
 *     cluster, and {@link ScramVerifier#SALT_BYTES} long
 */
@NullMarked
public record ConnectionSecrets(int cancelSecret, Bytes nonce, Bytes mockSaltKey) {
    /** All zero, for connections that no real client makes. */
    public static final ConnectionSecrets NONE = new ConnectionSecrets(
            0,
            Bytes.wrap(new byte[ScramExchange.NONCE_BYTES]),
            Bytes.wrap(new byte[ScramVerifier.SALT_BYTES]));

    /** Writes the form that messages and recordings hold. */
    public void write(ByteWriter out) {
        out.i32(cancelSecret).varBytes(nonce.array()).varBytes(mockSaltKey.array());
    }

    /** The inverse of {@link #write}. */
    public static ConnectionSecrets read(ByteReader in) {
        return new ConnectionSecrets(
                in.i32(), Bytes.wrap(in.varBytes()), Bytes.wrap(in.varBytes()));
    }

    /** Without the values, which are not for logs. */
    @Override
    public String toString() {
        return "ConnectionSecrets";
    }
}
