package io.biplane.sql.exec;

import org.jspecify.annotations.NullMarked;

import java.util.Locale;

/** A transaction aborts the holder of a lock that has a lower priority, instead of waiting. */
@NullMarked
public enum TxnPriority {
    LOW,
    NORMAL,
    HIGH;

    private final String text = name().toLowerCase(Locale.ROOT);

    /** As SHOW prints it. */
    public String text() {
        return text;
    }
}
