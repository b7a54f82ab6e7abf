package io.biplane.sql.admin;

import io.biplane.sql.catalog.TableDescriptor;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/**
 * One session's leases on versions of tables. A schema change waits for them before its next
 * version, and before it returns. By default nothing waits.
 */
@NullMarked
public interface TableLeases {
    TableLeases NONE = new TableLeases() {};

    /** A statement outside a transaction reads these versions. Its commit needs the newest. */
    default void read(List<TableDescriptor> tables) {}

    /** Leases a version to the open transaction, unless the server has given it up already. */
    default void hold(TableDescriptor table) {}

    /** Whether the transaction may still use that version, and commit by it. */
    default boolean covers(TableDescriptor table) {
        return false;
    }

    default void release() {}
}
