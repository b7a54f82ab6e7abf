package io.biplane.sql.catalog;

import io.biplane.base.key.Key;
import io.biplane.sql.types.SqlType;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/**
 * The one row of a sequence. It lies in the sequence's own key span, so backup and replication
 * carry it like any other row.
 *
 * @param isCalled whether {@code last} has been handed out; otherwise it is the next value
 * @param writes counts the changes of the row, so that a writer can recognize its own
 */
@NullMarked
public record SequenceState(long last, boolean isCalled, long writes) {
    /** The visible ones are PostgreSQL's. The last one is the key. */
    public static final List<ColumnDescriptor> COLUMNS = List.of(
            new ColumnDescriptor(1, "last_value", SqlType.INT8, false, false, Optional.empty()),
            new ColumnDescriptor(2, "log_cnt", SqlType.INT8, false, false, Optional.empty()),
            new ColumnDescriptor(3, "is_called", SqlType.BOOL, false, false, Optional.empty()),
            new ColumnDescriptor(4, "writes", SqlType.INT8, false, true, Optional.empty()),
            new ColumnDescriptor(5, "rowid", SqlType.INT8, false, true, Optional.empty()));

    public static SequenceState initial(SequenceDefinition definition) {
        return new SequenceState(definition.start(), false, 0);
    }

    /** The state that replaces this one. */
    public SequenceState then(long newLast, boolean isNowCalled) {
        return new SequenceState(newLast, isNowCalled, writes + 1);
    }

    public static Key key(StoredTable sequence) {
        return sequence.key(new SequenceState(0, false, 0).row());
    }

    public byte[] value(StoredTable sequence) {
        return sequence.value(row());
    }

    public static SequenceState of(StoredTable sequence, byte[] value) {
        Object[] row = sequence.row(key(sequence), value);
        return new SequenceState((Long) row[0], (Boolean) row[2], (Long) row[3]);
    }

    private Object[] row() {
        return new Object[] {last, 0L, isCalled, writes, 0L};
    }
}
