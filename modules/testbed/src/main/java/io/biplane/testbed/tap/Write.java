package io.biplane.testbed.tap;

import java.util.List;
import java.util.Locale;

/**
 * A statement or reply of a transaction that writes, at which a fault may strike.
 *
 * @param tables those that the transaction writes to, and {@link #SCHEMA} for a schema change
 * @param isCommit whether it commits the transaction
 */
public record Write(ConnectionLog connection, List<String> tables, boolean isCommit) {
    /** Stands for the catalog among the tables. */
    static final String SCHEMA = "(schema)";

    /** A table's name without its qualifiers and quotes, in lower case. */
    public static String tableName(String written) {
        return written.substring(written.lastIndexOf('.') + 1)
                .replace("\"", "")
                .strip()
                .toLowerCase(Locale.ROOT);
    }
}
