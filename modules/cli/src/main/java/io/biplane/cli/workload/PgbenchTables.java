package io.biplane.cli.workload;

import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.function.Consumer;

/**
 * The tables of pgbench, as {@code pgbench -i} makes them, but with their primary keys from the
 * beginning. Source: PostgreSQL 15, pgbench.c ({@code initCreateTables},
 * {@code initGenerateDataClientSide}).
 *
 * @param branches the scale
 * @param accounts of a branch
 */
record PgbenchTables(int branches, int accounts) {
    /** What pgbench expects. */
    static final int ACCOUNTS = 100_000;

    private static final int TELLERS = 10;

    /** The driver reports a failed COPY only at its end, so a large table takes several. */
    private static final int ROWS_PER_COPY = 100_000;

    private static final String DROP = "DROP TABLE IF EXISTS ";

    void drop(Connection connection) throws SQLException {
        for (String table : new String[] {"accounts", "branches", "history", "tellers"}) {
            run(connection, DROP + "pgbench_" + table);
        }
    }

    /** Makes and fills them. */
    void create(Connection connection, Consumer<String> progress) throws SQLException {
        // One statement a message: several would be one transaction.
        run(
                connection,
                "CREATE TABLE pgbench_history (tid INT4, bid INT4, aid INT4, delta INT4,"
                        + " mtime TIMESTAMP, filler CHAR(22))");
        run(
                connection,
                "CREATE TABLE pgbench_branches (bid INT4 NOT NULL PRIMARY KEY, bbalance INT4,"
                        + " filler CHAR(88))");
        run(
                connection,
                "CREATE TABLE pgbench_tellers (tid INT4 NOT NULL PRIMARY KEY, bid INT4,"
                        + " tbalance INT4, filler CHAR(84))");
        run(
                connection,
                "CREATE TABLE pgbench_accounts (aid INT4 NOT NULL PRIMARY KEY, bid INT4,"
                        + " abalance INT4, filler CHAR(84))");
        run(connection, "SET copy_from_atomic_enabled = off");
        fill(connection, progress, new Table("pgbench_branches", 1, "0\t\\N"));
        fill(connection, progress, new Table("pgbench_tellers", TELLERS, "0\t\\N"));
        fill(connection, progress, new Table("pgbench_accounts", accounts, "0\t"));
    }

    /**
     * One of them.
     *
     * @param perBranch rows of a branch
     * @param rest the values behind row and branch
     */
    private record Table(String name, int perBranch, String rest) {
        String row(long index) {
            String branch = perBranch == 1 ? "" : index / perBranch + 1 + "\t";
            return index + 1 + "\t" + branch + rest;
        }
    }

    private void fill(Connection connection, Consumer<String> progress, Table table)
            throws SQLException {
        long rows = (long) branches * table.perBranch();
        for (long first = 0; first < rows; first += ROWS_PER_COPY) {
            CopyIn copy = connection
                    .unwrap(PGConnection.class)
                    .getCopyAPI()
                    .copyIn("COPY " + table.name() + " FROM STDIN");
            for (long i = first; i < Math.min(rows, first + ROWS_PER_COPY); i++) {
                byte[] line = (table.row(i) + "\n").getBytes(StandardCharsets.UTF_8);
                copy.writeToCopy(line, 0, line.length);
            }
            copy.endCopy();
        }
        progress.accept("imported " + table.name() + " (" + rows + " rows)");
    }

    private static void run(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
