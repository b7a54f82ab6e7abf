package io.biplane.sql.session;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.sql.admin.ControlPlane;
import io.biplane.sql.admin.DroppedData;
import io.biplane.sql.admin.TableRelease;
import io.biplane.sql.ddl.ChangeHost;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.exec.KvConnection;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.TxnOptions;
import io.biplane.sql.exec.TxnPriority;
import io.biplane.sql.scalar.EvalContext;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;
import java.util.function.Function;

/**
 * Runs a schema change without a job: on a table that only the open transaction knows, or where
 * there is no cluster.
 */
@NullMarked
final class SessionChangeHost implements ChangeHost {
    /** Our choice: as many as a statement has. */
    private static final int RETRIES_MAX = 20;

    private final KvConnection connection;
    private final ControlPlane controlPlane;
    private final Optional<KvTransaction> open;
    private final EvalContext eval;
    private boolean isPublished;

    /** @param open takes all reads and writes, if present */
    SessionChangeHost(
            KvConnection connection,
            ControlPlane controlPlane,
            Optional<KvTransaction> open,
            EvalContext eval,
            boolean isPublished) {
        this.isPublished = isPublished;
        this.connection = connection;
        this.controlPlane = controlPlane;
        this.open = open;
        this.eval = eval;
    }

    @Override
    public Promise<Unit> step(Progress progress, Function<KvTransaction, Promise<Unit>> writes) {
        return retried(writes).then(stored -> isPublished |= progress.isPublished());
    }

    @Override
    public byte[] cursor() {
        return new byte[0];
    }

    @Override
    public boolean isPublished() {
        return isPublished;
    }

    @Override
    public <T> Promise<T> write(TxnPriority priority, Function<KvTransaction, Promise<T>> body) {
        return open.isPresent()
                ? Promise.ready(open.get()).flatMap(body)
                : connection.begin(TxnOptions.EXPLICIT).commitAfter(body);
    }

    @Override
    public <T> Promise<T> read(Function<KvTransaction, Promise<T>> body) {
        return retried(body);
    }

    private <T> Promise<T> retried(Function<KvTransaction, Promise<T>> body) {
        return Async.retry(
                1 + RETRIES_MAX,
                SqlError.class,
                error -> error.isRetryable() && open.isEmpty(),
                _ -> write(TxnPriority.NORMAL, body));
    }

    @Override
    public Promise<Unit> awaitLeases(TableRelease tables) {
        return open.isPresent() ? Promise.done() : controlPlane.awaitLeases(tables);
    }

    @Override
    public Promise<Unit> work(int rows) {
        return Promise.done();
    }

    @Override
    public EvalContext eval() {
        return eval;
    }

    @Override
    public DroppedData dropped() {
        return controlPlane.droppedData();
    }
}
