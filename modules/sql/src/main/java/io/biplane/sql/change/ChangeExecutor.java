package io.biplane.sql.change;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.base.key.Key;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.operator.ExecContext;
import io.biplane.sql.operator.Operator;
import io.biplane.sql.operator.PlanExecutor;
import io.biplane.sql.operator.PlanExecutor.Outcome;
import io.biplane.sql.operator.RowBatch;
import io.biplane.sql.plan.PhysicalPlan;
import io.biplane.sql.types.Datums;
import io.biplane.sql.types.Kind;

import java.util.ArrayList;
import java.util.List;

/** Runs INSERT, UPSERT, UPDATE and DELETE: reads what is needed and buffers the writes. */
public final class ChangeExecutor {
    private ChangeExecutor() {}

    /** Runs a plan; the transaction is left open, its writes buffered. */
    public static Promise<Outcome> execute(PhysicalPlan.Action action, ExecContext context) {
        return switch (action) {
            case PhysicalPlan.Read read -> PlanExecutor.execute(read, context);
            case PhysicalPlan.Change change -> execute(change, context);
            case PhysicalPlan.With with -> execute(with, context);
        };
    }

    private static Promise<Outcome> execute(PhysicalPlan.Change change, ExecContext context) {
        ChangeRun run = ChangeRun.of(change, context.transaction(), context);
        Promise<Unit> written = write(change, run);
        return (change.rules().foreignKeys().isEmpty()
                        ? written
                        : written.flatMap(done -> ForeignKeyRun.finish(List.of(run.foreignKeys()))))
                .map(done -> run.changed().outcome());
    }

    private static Promise<Unit> write(PhysicalPlan.Change change, ChangeRun run) {
        Promise<Unit> rows = switch (change) {
            case PhysicalPlan.Insert insert -> new InsertRun(insert, run).execute();
            case PhysicalPlan.Update update -> UpdateRun.update(update, run);
            case PhysicalPlan.Delete delete -> UpdateRun.delete(delete, run);
        };
        return rows.isComplete() && run.writer().isFlushed()
                ? rows
                : rows.flatMap(done -> run.writer().flush());
    }

    /** All parts read the tables as they were before the statement. Foreign keys come last. */
    private static Promise<Outcome> execute(PhysicalPlan.With with, ExecContext outer) {
        DeferredWrites writes = new DeferredWrites(outer.transaction(), outer.heldRows());
        List<ForeignKeyRun> foreignKeys = new ArrayList<>();
        Promise<ExecContext> defined = Async.fold(
                with.steps(),
                outer,
                (context, step) -> rows(step.action(), writes, foreignKeys, context)
                        .map(rows -> PlanExecutor.define(step.id(), rows, context)));
        return defined.flatMap(context -> part(with.body(), writes, foreignKeys, context))
                .flatMap(outcome -> {
                    writes.flush();
                    return ForeignKeyRun.finish(foreignKeys).map(done -> outcome);
                });
    }

    private static Promise<Operator> rows(
            PhysicalPlan.Action action,
            DeferredWrites writes,
            List<ForeignKeyRun> foreignKeys,
            ExecContext context) {
        return action instanceof PhysicalPlan.Read read
                ? Promise.ready(PlanExecutor.open(read.root(), context))
                : part(action, writes, foreignKeys, context)
                        .map(outcome -> () -> Promise.ready(new RowBatch(outcome.rows(), true)));
    }

    private static Promise<Outcome> part(
            PhysicalPlan.Action action,
            DeferredWrites writes,
            List<ForeignKeyRun> foreignKeys,
            ExecContext context) {
        return switch (action) {
            case PhysicalPlan.Read read ->
                PlanExecutor.open(read.root(), context)
                        .drain(context.heldRows())
                        .map(rows -> new Outcome(rows, rows.size()));
            case PhysicalPlan.Change change -> {
                ChangeRun run = ChangeRun.of(change, writes, context);
                foreignKeys.add(run.foreignKeys());
                yield write(change, run).map(done -> run.changed().outcome());
            }
            case PhysicalPlan.With _ -> throw new InvariantViolation("changes in WITH do not nest");
        };
    }

    /** 23505 for a key whose row is known. */
    private static SqlError duplicate(StoredTable table, Object[] row) {
        return duplicate(table.primary(), row);
    }

    /** 23505 for an entry of {@code index} that another row has. */
    static SqlError duplicate(StoredIndex index, Object[] row) {
        StringBuilder names = new StringBuilder();
        StringBuilder values = new StringBuilder();
        for (int i = index.firstDeclared(); i < index.keyLength(); i++) {
            int ordinal = index.keyOrdinal(i);
            ColumnDescriptor column = index.table().column(ordinal);
            names.append(names.isEmpty() ? "" : ", ").append(column.label(name -> name));
            String value = Datums.format(column.type().kind(), row[ordinal]);
            boolean isQuoted = column.type().kind().category() == Kind.Category.STRING;
            values.append(values.isEmpty() ? "" : ", ")
                    .append(isQuoted ? "'" + value + "'" : value);
        }
        return SqlError.of(
                        SqlState.UNIQUE_VIOLATION,
                        "duplicate key value violates unique constraint \"" + index.name() + "\"")
                .detail("Key (" + names + ")=(" + values + ") already exists.")
                .subject(new SqlError.Subject(
                        index.table().info().schema(), index.table().name(), "", index.name()));
    }

    /** 23505 for a key that a commit found to exist. */
    public static SqlError duplicate(StoredTable table, Key key) {
        return duplicate(table, table.row(key, new byte[0]));
    }
}
