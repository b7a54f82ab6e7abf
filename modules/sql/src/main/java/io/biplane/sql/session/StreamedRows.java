package io.biplane.sql.session;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.sql.admin.ControlReply;
import io.biplane.sql.exec.StatementBounds;
import io.biplane.sql.exec.WorkCounters;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The statement of a session whose rows arrive over time: a changefeed without a sink. */
@NullMarked
final class StreamedRows {
    private final StatementBounds bounds;

    /** Whether the client takes a result in parts. Any other gets all rows at the end. */
    private boolean isInParts;

    private Optional<Open> open = Optional.empty();

    private record Open(String tag, List<ResultColumn> columns, ControlReply.Stream rows) {}

    StreamedRows(StatementBounds bounds) {
        this.bounds = bounds;
    }

    void sendInParts() {
        isInParts = true;
    }

    Promise<StatementResult> begin(
            String tag, List<ResultColumn> columns, ControlReply.Stream rows, WorkCounters work) {
        if (isInParts) {
            open = Optional.of(new Open(tag, columns, rows));
            return Promise.ready(
                    StatementResult.rows(columns, List.of(), StatementResult.PARTIAL, work));
        }
        List<Object[]> all = new ArrayList<>();
        return Async.pages(
                        rows,
                        _ -> next(rows)
                                .map(some ->
                                        all.addAll(some) ? Optional.of(rows) : Optional.empty()))
                .map(_ -> StatementResult.rows(columns, all, tag, work));
    }

    Promise<StatementResult> more(WorkCounters work) {
        Open stream = open.orElseThrow(SqlSession.CANCELED::toException);
        return next(stream.rows())
                .map(rows -> StatementResult.rows(
                        stream.columns(),
                        rows,
                        rows.isEmpty() ? stream.tag() : StatementResult.PARTIAL,
                        work));
    }

    private Promise<List<Object[]>> next(ControlReply.Stream rows) {
        return bounds.cancellation().orCancelled(rows.next().get());
    }

    /** A cancellation may come between two parts. */
    void cancel() {
        open = Optional.empty();
    }
}
