package io.biplane.sql.exec;

import io.biplane.base.async.Promise;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Whether one statement was cancelled. It acts where the statement waits for others: whoever waits
 * is told at once, and nobody begins to wait afterwards. State: the reason, and who waits.
 */
public final class Cancellation {
    /** The reason of a statement that has outlasted {@code statement_timeout}. */
    public static final SqlError TIMED_OUT = SqlError.of(
            SqlState.QUERY_CANCELED, "query execution canceled due to statement timeout");

    private final List<Promise<?>> waiting = new ArrayList<>(2);
    private Optional<SqlError> reason = Optional.empty();

    /** Ends what waits with {@code error}; the first reason counts. */
    public void cancel(SqlError error) {
        if (reason.isPresent()) {
            return;
        }
        reason = Optional.of(error);
        List<Promise<?>> all = List.copyOf(waiting);
        waiting.clear();
        all.forEach(promise -> promise.fail(error));
    }

    /** Why the statement was cancelled, if it was. */
    public Optional<SqlError> reason() {
        return reason;
    }

    /**
     * As {@link #orCancelled}, for a change that cannot be called back: its statement ends with
     * 40003.
     *
     * @param what the change, for the message
     */
    public <T> Promise<T> orUnknown(String what, Promise<T> change) {
        return orCancelled(change)
                .recover(
                        SqlError.class,
                        error -> change.isComplete()
                                ? change
                                : Promise.failed(SqlError.of(
                                        SqlState.STATEMENT_COMPLETION_UNKNOWN,
                                        error.message() + "; " + what
                                                + " goes on in the background and may fail")));
    }

    /** What comes first: {@code promise}, or the cancellation. */
    public <T> Promise<T> orCancelled(Promise<T> promise) {
        if (reason.isPresent()) {
            return Promise.failed(reason.get());
        }
        if (promise.isComplete()) {
            return promise;
        }
        Promise<T> first = Promise.pending();
        waiting.add(first);
        promise.onComplete(outcome -> {
            waiting.remove(first);
            first.settleIfPending(outcome);
        });
        return first;
    }
}
