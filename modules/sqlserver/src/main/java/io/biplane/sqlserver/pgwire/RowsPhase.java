package io.biplane.sqlserver.pgwire;

import io.biplane.base.async.Promise;
import io.biplane.sql.session.Row;
import io.biplane.sqlserver.pgwire.message.ServerStream;

import java.util.Iterator;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Sends rows, as fast as the client reads them. */
final class RowsPhase implements Conversation.Phase {
    private final ServerStream output;
    private final Iterator<Row> rows;
    private final Consumer<Row> write;
    private final Supplier<Promise<Conversation.Phase>> after;

    /**
     * @param write writes one row to {@code output}
     * @param after what follows the last row
     */
    RowsPhase(
            ServerStream output,
            Iterator<Row> rows,
            Consumer<Row> write,
            Supplier<Promise<Conversation.Phase>> after) {
        this.output = output;
        this.rows = rows;
        this.write = write;
        this.after = after;
    }

    @Override
    public Optional<Promise<Conversation.Phase>> next() {
        while (rows.hasNext() && !output.isFull()) {
            write.accept(rows.next());
        }
        return Optional.of(rows.hasNext() ? Promise.ready(this) : after.get());
    }
}
