package io.biplane.sql.exec;

import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

/** How a commit ended. Everything but {@link Committed} left no write behind. */
public sealed interface CommitResult {
    /** Returns {@code value} if it has committed. Otherwise throws the refusal, or 40001. */
    default <T> T orThrow(T value) {
        return switch (this) {
            case Committed _ -> value;
            case Refused(SqlError error) -> throw new SqlException(error);
            case Conflict(String reason) -> throw restart(reason);
            case KeyExists _, GuardFailed _ -> throw restart("a row has changed meanwhile");
        };
    }

    private static SqlException restart(String reason) {
        return new SqlException(SqlState.SERIALIZATION_FAILURE, "restart transaction: " + reason);
    }

    /**
     * Applied; {@code at} is the commit timestamp, {@link Timestamp#ZERO} for a read-only
     * transaction.
     */
    record Committed(Timestamp at) implements CommitResult {}

    /** Something read has changed; a retry can succeed. {@code reason} is for the message. */
    record Conflict(String reason) implements CommitResult {}

    /** An inserted key exists already. */
    record KeyExists(Key key) implements CommitResult {}

    /** A guarded key holds something else: the catalog of this server is stale. */
    record GuardFailed(Key key) implements CommitResult {}

    /** Not possible, for example writes beyond the lock budget; a retry would end the same way. */
    record Refused(SqlError error) implements CommitResult {}
}
