package io.biplane.gateway.secret;

import java.nio.ByteBuffer;

/** Follows a server's first messages up to AuthenticationOk. Source: PostgreSQL 15 manual §55.7. */
final class LoginWatch {
    /** Of AuthenticationOk; the server's SASL messages are longer. */
    private static final int OK_LENGTH = 8;

    private final ByteBuffer header = ByteBuffer.allocate(1 + Integer.BYTES);
    private int bodyLeft;
    private boolean isLoggedIn;

    boolean isLoggedIn() {
        return isLoggedIn;
    }

    void onServerBytes(byte[] bytes) {
        for (int i = 0; i < bytes.length && !isLoggedIn; i++) {
            if (bodyLeft > 0) {
                bodyLeft--;
            } else if (header.position() > 0 || bytes[i] != 'N') {
                // A single N, outside any message, refuses encryption.
                onHeaderByte(bytes[i]);
            }
        }
    }

    private void onHeaderByte(byte next) {
        if (!header.put(next).hasRemaining()) {
            isLoggedIn = header.get(0) == 'R' && header.getInt(1) == OK_LENGTH;
            bodyLeft = header.getInt(1) - Integer.BYTES;
            header.clear();
        }
    }
}
