package io.biplane.testbed.tap;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;

/**
 * A statement that the application sent, and its result once that is known. Times are the run's.
 */
public final class LoggedStatement {
    private final StatementText text;
    private final List<Effect> effects;
    private final long sentNanos;
    private long endedNanos;
    private State state = State.PENDING;
    private String result = "no reply yet";
    private @Nullable ServerError error;
    private boolean hasCommitted;
    private boolean endsTransaction;

    /** What the client knows of a statement. */
    public enum State {
        PENDING,
        SUCCEEDED,
        FAILED,
        /** The server has skipped it, after an error in its batch. */
        SKIPPED,
        /** The connection has broken or timed out. */
        UNANSWERED
    }

    LoggedStatement(StatementText text, List<Effect> effects, long sentNanos) {
        this.text = text;
        this.effects = effects;
        this.sentNanos = sentNanos;
        this.endedNanos = sentNanos;
    }

    StatementText text() {
        return text;
    }

    List<Effect> effects() {
        return effects;
    }

    /** Whether it is a query, and no statement on the session or the transaction. */
    public boolean isRead() {
        return effects.contains(Effect.Plain.READ);
    }

    /** Whether it inserts, updates or deletes, whatever the number of rows. */
    public boolean isWrite() {
        return effects.stream().anyMatch(Effect.Change.class::isInstance);
    }

    /** Whether it has only set or shown a variable, or checked the connection. */
    public boolean isOfSession() {
        return state != State.FAILED && effects.stream().allMatch(Effect.Plain.OTHER::equals);
    }

    public boolean isSchemaChange() {
        return effects.contains(Effect.Plain.SCHEMA_CHANGE);
    }

    /** Its tokens in lower case, with {@code _} for each value. */
    public String fingerprint() {
        return text.fingerprint();
    }

    /** A hash of its text and parameters. */
    public int valuesHash() {
        return text.valuesHash();
    }

    /** Its text without the parameters, redacted and on one short line. */
    public String briefSql() {
        return text.briefSql();
    }

    /** The code of its error; empty if it has none. */
    public String sqlState() {
        return error == null ? "" : error.code();
    }

    public long sentNanos() {
        return sentNanos;
    }

    /** {@link #sentNanos} while it is pending. */
    public long endedNanos() {
        return endedNanos;
    }

    public State state() {
        return state;
    }

    /** Whether writes were committed with it, even if the client does not know. */
    public boolean hasCommitted() {
        return hasCommitted;
    }

    /** Whether no transaction was open after it. */
    public boolean endsTransaction() {
        return endsTransaction;
    }

    /** Whether it has ended a transaction by a rollback. */
    public boolean hasRolledBack() {
        return endsTransaction && result.equals("ROLLBACK");
    }

    void end(State next, String outcome, long nowNanos) {
        state = next;
        result = outcome;
        error = null;
        endedNanos = nowNanos;
    }

    void fail(ServerError failure, long nowNanos) {
        end(State.FAILED, "", nowNanos);
        error = failure;
    }

    void markCommitted() {
        hasCommitted = true;
    }

    void markEndOfTransaction() {
        endsTransaction = true;
    }

    boolean isSameError(LoggedStatement other) {
        return error != null
                && other.error != null
                && error.code().equals(other.error.code())
                && text.hasSameSql(other.text);
    }

    /** {@code 1.204s DELETE FROM t WHERE k = $1 [7] -> DELETE 1 (2.1 ms)}, with padding. */
    public String line() {
        return String.format(
                Locale.ROOT,
                "%9.3fs  %s -> %s%s",
                sentNanos / 1e9,
                text.brief(),
                briefResult(),
                latency());
    }

    /** Its command tag or error, redacted and on one short line. */
    public String briefResult() {
        return error == null ? result : text.briefError(error);
    }

    /** The statement and its parameters, redacted but not cut. It may have several lines. */
    public String fullText() {
        return text.full();
    }

    /** The same of its command tag or error. */
    public String fullResult() {
        return error == null ? result : text.fullError(error);
    }

    /** In parentheses after a blank; empty while it is pending. */
    public String latency() {
        return state == State.PENDING
                ? ""
                : String.format(Locale.ROOT, " (%.1f ms)", (endedNanos - sentNanos) / 1e6);
    }
}
