package io.biplane.sql.ast;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/**
 * The isolation levels that transactions run at. Any other level runs as the next stronger one.
 * Source: CockroachDB "Transactions", "Isolation level upgrades".
 */
@NullMarked
public enum Isolation {
    READ_COMMITTED,
    SERIALIZABLE;

    /** The level that runs for a name in lower case; empty if there is no such level. */
    public static Optional<Isolation> named(String name) {
        return switch (name) {
            case "read uncommitted", "read committed" -> Optional.of(READ_COMMITTED);
            case "repeatable read", "snapshot", "serializable" -> Optional.of(SERIALIZABLE);
            default -> Optional.empty();
        };
    }

    /** As SHOW prints it. */
    public String text() {
        return this == READ_COMMITTED ? "read committed" : "serializable";
    }
}
