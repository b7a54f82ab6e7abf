package io.biplane.runner.sql;

import io.biplane.runner.admin.ResultTable;
import io.biplane.scenario.script.Execution;
import io.biplane.scenario.script.Script;
import io.biplane.scenario.script.SqlStatement.Kind;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.session.ResultColumn;
import io.biplane.sql.session.Row;
import io.biplane.sql.session.StatementResult;
import io.biplane.testbed.workload.ScriptState;
import io.biplane.testbed.workload.Step;

import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/**
 * One try of a script between two statements. It turns the script's actions into a client's steps,
 * and follows its transactions, to tell a failure without effect from an unknown outcome.
 *
 * @param first the script's first action, from which a retry starts
 * @param maxTries 0 for no limit
 * @param hasCommitted whether a write of this try, or of an earlier one, has taken effect
 */
record ScriptTry(
        Execution.Action first,
        int maxTries,
        int retries,
        Transaction transaction,
        boolean hasCommitted) {

    /** What a script that sends nothing takes, so that a closed loop advances. Our choice. */
    private static final long IDLE_NANOS = 1_000_000L;

    enum Transaction {
        NONE,
        READING,
        WRITING
    }

    /** A statement of the script, or one that its client adds. */
    private record Waiting(
            ScriptTry before, boolean mayCommit, BiFunction<StatementResult, Boolean, Step> next)
            implements ScriptState {
        @Override
        public Step after(StatementResult result, boolean hasTime) {
            return next.apply(result, hasTime);
        }

        @Override
        public boolean hadNoEffect(boolean neverBegan) {
            return !before.hasCommitted && (neverBegan || !mayCommit);
        }

        @Override
        public int retries() {
            return before.retries;
        }
    }

    static Step.Statement begin(Execution.Action first, int maxTries) {
        ScriptTry start = new ScriptTry(first, maxTries, 0, Transaction.NONE, false);
        Step step = start.step(first);
        if (step instanceof Step.Statement statement) {
            return statement;
        }
        return start.local(step instanceof Step.Think ? step : start.sleep(IDLE_NANOS, step));
    }

    private Step step(Execution.Action action) {
        return switch (action) {
            case Execution.Send send ->
                Step.Statement.ofScript(
                        send.sql(),
                        new Waiting(
                                this,
                                mayCommit(send.command().statement().kind()),
                                (result, hasTime) -> answered(send, result, hasTime)));
            case Execution.Sleep(long nanos, Execution then) ->
                sleep(Math.max(1_000, nanos), step(then.advance()));
            case Execution.Fail(String error) -> fail(error);
            case Execution.End _ ->
                transaction == Transaction.NONE
                        ? new Step.Result(null)
                        : fail("25001 the script ended inside a transaction; add COMMIT");
        };
    }

    private Step sleep(long nanos, Step then) {
        return new Step.Think(
                Duration.ofNanos(nanos),
                then instanceof Step.Statement statement ? statement : local(then));
    }

    /** A statement that sends nothing. */
    private Step.Statement local(Step then) {
        return Step.Statement.ofScript("", new Waiting(this, false, (_, _) -> then));
    }

    private boolean mayCommit(Kind kind) {
        return transaction == Transaction.NONE
                ? kind == Kind.WRITE
                : transaction == Transaction.WRITING
                        && (kind == Kind.COMMIT || kind == Kind.RELEASE);
    }

    private Step answered(Execution.Send send, StatementResult result, boolean hasTime) {
        Script.Send command = send.command();
        Kind kind = command.statement().kind();
        if (result.error().isPresent()) {
            return refused(command, result.error().get(), hasTime);
        }
        Transaction open = kind == Kind.WRITE || transaction == Transaction.WRITING
                ? Transaction.WRITING
                : Transaction.READING;
        ScriptTry next = with(
                retries,
                kind.leavesOpen(transaction != Transaction.NONE) ? open : Transaction.NONE,
                mayCommit(kind));
        Execution then = send.then();
        if (command.store().isPresent()) {
            Script.Store store = command.store().get();
            int count = result.rows().size();
            if (store.needsOneRow() && count != 1) {
                return next.fail(
                        (count == 0 ? "P0002" : "P0003") + " \\gset needs one row, and got "
                                + (count == 0 ? "none" : "several") + " ("
                                + command.statement().place() + ")");
            }
            then = count == 0 ? then : stored(then, store.prefix(), result);
        }
        return next.step(then.advance());
    }

    /** As in pgbench, NULL is stored as an empty text. */
    private static Execution stored(Execution then, String prefix, StatementResult result) {
        Row row = result.rows().getLast();
        List<String> texts = ResultTable.cells(result).getLast();
        return then.storing(
                prefix,
                result.columns().stream().map(ResultColumn::name).toList(),
                IntStream.range(0, row.size())
                        .mapToObj(i -> row.isNull(i) ? "" : texts.get(i))
                        .toList());
    }

    private Step refused(Script.Send command, SqlError error, boolean hasTime) {
        if (error.isRetryable() && hasTime && (maxTries == 0 || retries + 1 < maxTries)) {
            return rolledBack(with(retries + 1, Transaction.NONE, false).step(first));
        }
        boolean isUnknown = error.state() == SqlState.STATEMENT_COMPLETION_UNKNOWN
                && mayCommit(command.statement().kind());
        return with(retries, transaction, isUnknown)
                .fail(SqlErrors.text(error) + " (" + command.statement().place() + ")");
    }

    private Step fail(String error) {
        return rolledBack(new Step.Failure(error, hasCommitted));
    }

    private Step rolledBack(Step then) {
        return transaction == Transaction.NONE
                ? then
                : Step.Statement.ofScript("ROLLBACK", new Waiting(this, false, (_, _) -> then));
    }

    private ScriptTry with(int count, Transaction open, boolean commits) {
        return new ScriptTry(first, maxTries, count, open, hasCommitted || commits);
    }
}
