package io.biplane.testbed.strike;

import io.biplane.testbed.tap.ConnectionFault;
import io.biplane.testbed.tap.ConnectionFault.Kind;
import io.biplane.testbed.tap.ConnectionLog;
import io.biplane.testbed.tap.Write;

import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/** The faults with which each site is struck. */
public enum Strike {
    LOSE_COMMIT_REPLY(Kind.LOSE_COMMIT_REPLY, "committed; connection reset before the reply"),
    DROP_BEFORE_COMMIT(Kind.DROP_CONNECTION, "connection reset before the commit"),
    FAIL_COMMIT(Kind.FAIL_COMMIT, "rolled back; the commit was answered with 40001"),
    FAIL_FIRST_WRITE(Kind.FAIL_FIRST_WRITE, "the first write was answered with 40001"),
    AMBIGUOUS_COMMIT(Kind.AMBIGUOUS_COMMIT, "committed; the commit was answered with 40003"),
    AMBIGUOUS_ROLLBACK(Kind.AMBIGUOUS_ROLLBACK, "rolled back; the commit was answered with 40003");

    private final Kind kind;
    private final String summary;

    Strike(Kind kind, String summary) {
        this.kind = kind;
        this.summary = summary;
    }

    /** As in the name of a point. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    Kind kind() {
        return kind;
    }

    /** What happens to the struck transaction. */
    public String summary() {
        return summary;
    }

    /** Whether its error is 40001, after which a retry is always safe. */
    boolean isRetryable() {
        return this == FAIL_COMMIT || this == FAIL_FIRST_WRITE;
    }

    boolean aimsAt(Write write) {
        return write.isCommit() || this == FAIL_FIRST_WRITE;
    }

    /**
     * A fault that waits for the next transaction that writes.
     *
     * @param table to which it must write; empty for any
     */
    public ConnectionFault fault(Optional<String> table, Consumer<ConnectionLog> listener) {
        Optional<String> name = table.map(Write::tableName);
        return new ConnectionFault(
                kind,
                write -> aimsAt(write) && name.stream().allMatch(write.tables()::contains),
                0,
                listener);
    }
}
