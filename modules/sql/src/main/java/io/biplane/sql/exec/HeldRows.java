package io.biplane.sql.exec;

import io.biplane.sql.types.Datums;

import java.util.Arrays;
import java.util.List;

/**
 * The memory of the rows that an operator keeps, counted at the statement's monitor until the rows
 * are let go. What is never let go ends with the statement.
 */
public final class HeldRows {
    /** A row's array and its place in a list or table. Our choice: as Java has it, roughly. */
    private static final long ROW_BYTES = 32;

    private final MemoryMonitor memory;
    private long bytes;

    public HeldRows(MemoryMonitor memory) {
        this.memory = memory;
    }

    /** Counts one row; 53200 if the budget does not have it. */
    public void add(Object[] row) {
        long size = bytesOf(row);
        memory.grow(size);
        bytes += size;
    }

    public void addAll(List<Object[]> rows) {
        long size = 0;
        for (Object[] row : rows) {
            size += bytesOf(row);
        }
        memory.grow(size);
        bytes += size;
    }

    /** Counts a value that is kept outside a row. */
    public void addValue(Object value) {
        long size = ROW_BYTES + Datums.bytesOf(value);
        memory.grow(size);
        bytes += size;
    }

    /** Counts what was computed of a counted row: the large values that are not the row's own. */
    @SuppressWarnings("ReferenceEquality")
    public void addComputed(Object[] row, Object... values) {
        for (Object value : values) {
            if (Datums.bytesOf(value) > Datums.SMALL_BYTES
                    && Arrays.stream(row).noneMatch(own -> own == value)) {
                addValue(value);
            }
        }
    }

    private static long bytesOf(Object[] row) {
        long size = ROW_BYTES;
        for (Object value : row) {
            size += Datums.bytesOf(value);
        }
        return size;
    }

    /** All rows are let go, or are somebody else's from now on. */
    public void release() {
        memory.shrink(bytes);
        bytes = 0;
    }
}
