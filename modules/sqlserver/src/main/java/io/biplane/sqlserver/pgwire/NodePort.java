package io.biplane.sqlserver.pgwire;

import io.biplane.base.async.Promise;
import io.biplane.sqlserver.pgwire.message.CancelKey;

/** What a conversation asks of the node that holds it. */
public interface NodePort {
    /**
     * What proves a user: the text of a {@link io.biplane.sql.user.ScramVerifier}, or nothing if
     * none is asked for. Fails with what the client is told when nobody serves its virtual cluster.
     */
    Promise<String> verifier(LoginRequest request);

    /** A session for a client that has proven its user, or as a failure why there is none. */
    Promise<SessionPort> open(LoginRequest request);

    /** Ends the statement that the conversation with this key runs; silence if there is none. */
    void cancel(CancelKey key);

    /** What another connection cancels this one's statements with. */
    CancelKey cancelKey();

    /** The server's nonce for this connection's one SCRAM exchange. */
    byte[] nonce();
}
