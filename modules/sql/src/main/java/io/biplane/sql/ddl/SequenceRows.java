package io.biplane.sql.ddl;

import io.biplane.base.async.Promise;
import io.biplane.base.key.Key;
import io.biplane.sql.catalog.SequenceDefinition;
import io.biplane.sql.catalog.SequenceState;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.RowLock;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Reads and writes the row of a sequence within a transaction. */
@NullMarked
public final class SequenceRows {
    /** @param state what the row holds afterwards */
    public record Reserved(List<Long> values, SequenceState state) {}

    private SequenceRows() {}

    /**
     * Takes at least one and at most {@code count} values; 2200H if none is left.
     *
     * @param writer applies a change to the row; it may try more than once
     */
    public static Promise<Reserved> reserve(
            StoredTable sequence,
            int count,
            Function<UnaryOperator<SequenceState>, Promise<SequenceState>> writer) {
        SequenceDefinition definition = sequence.descriptor().info().sequence().orElseThrow();
        List<Long> values = new ArrayList<>();
        return writer.apply(state -> {
                    values.clear();
                    OptionalLong next = state.isCalled()
                            ? definition.after(state.last())
                            : OptionalLong.of(state.last());
                    for (;
                            next.isPresent() && values.size() < count;
                            next = definition.after(next.getAsLong())) {
                        values.add(next.getAsLong());
                    }
                    if (values.isEmpty()) {
                        throw exhausted(sequence.descriptor(), definition);
                    }
                    return state.then(values.get(values.size() - 1), true);
                })
                .map(state -> new Reserved(values, state));
    }

    private static SqlException exhausted(TableDescriptor sequence, SequenceDefinition definition) {
        boolean isUp = definition.increment() > 0;
        return new SqlException(
                SqlState.SEQUENCE_LIMIT_EXCEEDED,
                "nextval: reached " + (isUp ? "maximum" : "minimum") + " value of sequence \""
                        + sequence.name() + "\" (" + (isUp ? definition.max() : definition.min())
                        + ")");
    }

    /** Locks the row, and buffers and returns what {@code change} makes of it. */
    public static Promise<SequenceState> change(
            KvTransaction transaction, StoredTable sequence, UnaryOperator<SequenceState> change) {
        return change(transaction, sequence, true, change);
    }

    static Promise<SequenceState> change(
            KvTransaction transaction,
            StoredTable sequence,
            boolean isLocking,
            UnaryOperator<SequenceState> change) {
        List<Key> key = List.of(SequenceState.key(sequence));
        return (isLocking ? transaction.get(key, RowLock.FOR_UPDATE) : transaction.get(key))
                .map(values -> {
                    SequenceState old = SequenceState.of(
                            sequence,
                            values.get(0)
                                    .orElseThrow(() -> new SqlException(
                                            SqlState.UNDEFINED_TABLE,
                                            "relation \""
                                                    + sequence.descriptor().name()
                                                    + "\" does not exist")));
                    SequenceState next = change.apply(old);
                    if (!next.equals(old)) {
                        put(transaction, sequence, next);
                    }
                    return next;
                });
    }

    static void put(KvTransaction transaction, StoredTable sequence, SequenceState state) {
        transaction.put(SequenceState.key(sequence), state.value(sequence));
    }
}
