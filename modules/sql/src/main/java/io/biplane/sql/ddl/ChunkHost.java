package io.biplane.sql.ddl;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.TxnPriority;
import io.biplane.sql.scalar.EvalContext;

import org.jspecify.annotations.NullMarked;

import java.util.function.Function;

/** Where {@link BackfillChunks} run: on a change's coordinator, or on a node that works for it. */
@NullMarked
public interface ChunkHost {
    /** Runs {@code body} in a transaction of low admission priority and commits it, once. */
    <T> Promise<T> write(TxnPriority priority, Function<KvTransaction, Promise<T>> body);

    /** Accounts for the CPU time of that many rows. */
    Promise<Unit> work(int rows);

    /** For defaults, index predicates and CHECK constraints. */
    EvalContext eval();
}
