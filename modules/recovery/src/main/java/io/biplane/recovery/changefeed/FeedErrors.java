package io.biplane.recovery.changefeed;

import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sqlserver.transaction.KvPort;

/** The errors that end a changefeed. It retries after all others. */
final class FeedErrors {
    private static final SqlState TERMINAL = SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE;

    private FeedErrors() {}

    static SqlException terminal(String message) {
        return new SqlException(TERMINAL, message);
    }

    static boolean isTerminal(SqlError error) {
        return error.state() == TERMINAL || KvPort.isBeforeGcThreshold(error);
    }
}
