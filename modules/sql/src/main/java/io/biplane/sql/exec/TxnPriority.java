package io.biplane.sql.exec;

import org.jspecify.annotations.NullMarked;

/** A transaction aborts the holder of a lock that has a lower priority, instead of waiting. */
@NullMarked
public enum TxnPriority {
    LOW,
    NORMAL,
    HIGH
}
