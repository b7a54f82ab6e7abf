package io.biplane.gateway.http;

import io.biplane.base.async.Promise;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sqlserver.pgwire.LoginRequest;
import io.biplane.sqlserver.pgwire.NodePort;
import io.biplane.sqlserver.pgwire.SessionPort;
import io.biplane.sqlserver.pgwire.message.CancelKey;

/**
 * What a PostgreSQL client finds at an HTTP port: nobody, and where to go.
 *
 * @param node whose HTTP port it is
 * @param sqlPort where that node speaks PostgreSQL
 */
record WrongPort(String node, int sqlPort) implements NodePort {
    @Override
    public Promise<String> verifier(LoginRequest request) {
        return Promise.failed(refusal());
    }

    @Override
    public Promise<SessionPort> open(LoginRequest request) {
        return Promise.failed(refusal());
    }

    private SqlError refusal() {
        return SqlError.of(
                        SqlState.PROTOCOL_VIOLATION,
                        "this is the HTTP port of " + node + ", which speaks no PostgreSQL")
                .hint("Connect to port " + sqlPort + ".");
    }

    /** Nothing runs here. */
    @Override
    public void cancel(CancelKey key) {}

    @Override
    public CancelKey cancelKey() {
        return new CancelKey(0, 0);
    }

    /** Nobody gets as far as to be asked for a proof. */
    @Override
    public byte[] nonce() {
        return new byte[0];
    }
}
