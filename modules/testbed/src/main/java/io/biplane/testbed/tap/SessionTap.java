package io.biplane.testbed.tap;

import io.biplane.sql.error.SqlError;
import io.biplane.sql.session.StatementResult;
import io.biplane.testbed.tap.ConnectionFault.Kind;
import io.biplane.testbed.tap.Request.Ending;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;

/**
 * The {@link Tap} of a load's session, which sends one statement at a time and no bytes. It logs
 * nothing, and parses a statement only in an explicit transaction or while a fault waits.
 */
public final class SessionTap {
    private static final String ROLLBACK = "ROLLBACK";

    private final Taps taps;
    private final ConnectionLog log;
    private final TransactionWrites writes = new TransactionWrites();

    /** Whether an explicit transaction is open. */
    private boolean isOpen;

    /** Whether that has neither sent a write nor failed. */
    private boolean awaitsFirstWrite;

    /** Whether it has failed, and can only roll back. */
    private boolean isAborted;

    /** The text that the server got last. */
    private String sent = "";

    /** Replaces the result of that statement. */
    private @Nullable SqlError injected;

    /** Strikes if that statement commits a write. */
    private @Nullable ConnectionFault hiding;

    /** @param node that serves the session */
    public SessionTap(Taps taps, String client, String node) {
        this.taps = taps;
        this.log = new ConnectionLog(0, node, client, taps);
    }

    /**
     * Takes the client's next statement.
     *
     * @return it, or one without parameters to send in its place; empty if a fault has reset the
     *     connection
     */
    public Optional<String> fromClient(String sql) {
        sent = sql;
        if (sql.equals(ROLLBACK)) {
            // A client may not wait for this reply.
            writes.completed(Effect.Plain.ROLLBACK, ROLLBACK);
            isOpen = false;
            awaitsFirstWrite = false;
            isAborted = false;
        } else if (isOpen || taps.isWatched()) {
            return struck(effectOf(sql));
        }
        return Optional.of(sql);
    }

    private Effect effectOf(String sql) {
        List<Effect> effects = Effect.of(sql);
        return effects.size() == 1 ? effects.getFirst() : Effect.Plain.OTHER;
    }

    private Optional<String> struck(Effect written) {
        Effect effect = writes.resolved(written);
        List<String> tables = writes.after(List.of(effect));
        if (tables.isEmpty() || isAborted || effect == Effect.Plain.ROLLBACK) {
            return Optional.of(sent);
        }
        Ending ending = ending(effect);
        Write write = new Write(log, tables, ending != Ending.NONE);
        ConnectionFault fault = null;
        if (awaitsFirstWrite && effect instanceof Effect.Change) {
            awaitsFirstWrite = false;
            fault = taps.takeAtFirstWrite(write);
        }
        if (fault == null) {
            fault = taps.takeBefore(write, ending != Ending.NONE && ending != Ending.OTHER);
        }
        if (fault == null) {
            return Optional.of(sent);
        }
        switch (fault.kind()) {
            case DROP_CONNECTION -> {
                fault.strike(log);
                return Optional.empty();
            }
            case AMBIGUOUS_COMMIT -> {
                fault.setUnderWay(true);
                hiding = fault;
            }
            case FAIL_COMMIT, FAIL_FIRST_WRITE, AMBIGUOUS_ROLLBACK -> {
                injected = Tap.errorOf(fault.kind());
                sent = ending == Ending.COMMIT ? ROLLBACK : "EXECUTE " + Request.MISSING;
                fault.strike(log);
            }
            case BEFORE_COMMIT, AFTER_COMMIT, LOSE_COMMIT_REPLY -> fault.strike(log);
        }
        return Optional.of(sent);
    }

    private Ending ending(Effect effect) {
        if (!isOpen) {
            return effect instanceof Effect.Change ? Ending.AUTO_COMMIT : Ending.OTHER;
        }
        if (effect instanceof Effect.Savepoint point && point.commits()) {
            return Ending.RELEASE;
        }
        return effect == Effect.Plain.COMMIT ? Ending.COMMIT : Ending.NONE;
    }

    /**
     * Takes the server's result of the last statement.
     *
     * @return the client's result; empty if a fault has reset the connection
     */
    public Optional<StatementResult> fromServer(StatementResult result) {
        String tag = result.commandTag();
        boolean isFollowed = isOpen
                || hiding != null
                || taps.isWatched()
                || tag.equals("BEGIN")
                || tag.equals("PREPARE");
        List<String> committed = isFollowed ? follow(result) : List.of();
        SqlError error = injected;
        injected = null;
        if (!committed.isEmpty()) {
            ConnectionFault fault = taps.takeAfter(new Write(log, committed, true));
            if (fault != null) {
                fault.strike(log);
                if (fault.kind() == Kind.LOSE_COMMIT_REPLY) {
                    return Optional.empty();
                }
            }
            if (hiding != null) {
                error = Tap.errorOf(hiding.kind());
                hiding.strike(log);
                hiding = null;
            }
        }
        giveBack();
        return Optional.of(error == null ? result : StatementResult.failed(error, result.work()));
    }

    /** Returns the tables to which the statement has committed writes. */
    private List<String> follow(StatementResult result) {
        Effect effect = effectOf(sent);
        if (result.isSuccess()) {
            writes.completed(effect, result.commandTag());
        } else {
            writes.failed();
        }
        if (effect == Effect.Plain.BEGIN && result.isSuccess()) {
            isOpen = true;
            awaitsFirstWrite = true;
        } else if (effect == Effect.Plain.COMMIT || effect == Effect.Plain.ROLLBACK) {
            isOpen = false;
        }
        isAborted = isOpen && !result.isSuccess();
        awaitsFirstWrite &= isOpen;
        return writes.ready(!isOpen);
    }

    /** The session is over. */
    public void close() {
        giveBack();
    }

    /** A fault whose commit has not come about waits for the next. */
    private void giveBack() {
        if (hiding != null) {
            taps.putBack(hiding);
            hiding = null;
        }
    }
}
