package io.biplane.sql.session;

import io.biplane.sql.exec.KvConnection;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.TxnOptions;

import org.jspecify.annotations.NullMarked;

/**
 * The connection of a session in a reader virtual cluster. A standby's keys are consistent only up
 * to its replicated time, so no transaction reads the present.
 */
@NullMarked
record ReaderConnection(KvConnection connection, SessionEnvironment environment)
        implements KvConnection {
    @Override
    public KvTransaction begin(TxnOptions options) {
        return connection.begin(
                TxnOptions.asOf(options.asOf().or(environment::readerTime).orElseThrow()));
    }
}
