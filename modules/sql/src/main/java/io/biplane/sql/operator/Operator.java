package io.biplane.sql.operator;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.sql.exec.HeldRows;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Produces rows, batch by batch. At most one {@code next()} is outstanding; none follows the last
 * batch.
 */
public interface Operator {
    Promise<RowBatch> next();

    /** All rows at once, counted in {@code held}. */
    default Promise<List<Object[]>> drain(HeldRows held) {
        List<Object[]> rows = new ArrayList<>();
        return drainTo(batch -> {
                    held.addAll(batch);
                    rows.addAll(batch);
                })
                .map(last -> rows);
    }

    /** Hands all rows to {@code taker}, batch by batch; complete after the last. */
    default Promise<Unit> drainTo(Consumer<List<Object[]>> taker) {
        return Async.loop(
                Unit.UNIT,
                unit -> next().map(batch -> {
                    taker.accept(batch.rows());
                    return batch.isLast() ? Async.end(unit) : Async.again(unit);
                }));
    }
}
