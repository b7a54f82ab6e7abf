package io.biplane.sql.operator;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.sql.error.SqlException;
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

    /**
     * Hands all rows to {@code taker}, batch by batch; complete after the last. A loop rather than
     * a chain of promises, whose memory would grow with the input.
     */
    default Promise<Unit> drainTo(Consumer<List<Object[]>> taker) {
        Promise<Unit> done = Promise.pending();
        drainTo(taker, done);
        return done;
    }

    private void drainTo(Consumer<List<Object[]>> taker, Promise<Unit> done) {
        try {
            boolean isOver = false;
            while (!isOver) {
                Promise<RowBatch> batch = next();
                if (!batch.isComplete()) {
                    batch.onComplete(arrived -> {
                        if (take(arrived, taker, done)) {
                            drainTo(taker, done);
                        }
                    });
                    return;
                }
                isOver = !take(batch.outcome(), taker, done);
            }
        } catch (SqlException failure) {
            done.fail(failure.error());
        }
    }

    /** Whether more will come. */
    private static boolean take(
            Promise.Outcome<RowBatch> arrived, Consumer<List<Object[]>> taker, Promise<Unit> done) {
        if (arrived instanceof Promise.Failure<RowBatch> failure) {
            done.fail(failure.error());
            return false;
        }
        RowBatch batch = ((Promise.Success<RowBatch>) arrived).value();
        try {
            taker.accept(batch.rows());
        } catch (SqlException failure) {
            done.fail(failure.error());
            return false;
        }
        if (batch.isLast()) {
            done.complete(Unit.UNIT);
        }
        return !batch.isLast();
    }
}
