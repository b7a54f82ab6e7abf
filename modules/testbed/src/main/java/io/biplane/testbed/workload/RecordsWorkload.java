package io.biplane.testbed.workload;

import io.biplane.base.key.Int8Keys;
import io.biplane.base.random.SimRandom;
import io.biplane.sql.parse.Unparser;

import java.util.ArrayList;
import java.util.List;

/**
 * Records that are inserted, updated and deleted, and looked for by key, by a stretch of keys and
 * by a secondary index, while the table itself is replaced by one of another design. Source: the
 * operations of YCSB (Cooper et al., 2010, §4), whose word "record" is, with deletes.
 *
 * <p>Every written value is unique, and the label beside it follows from it: so a checker can tell
 * which write a read saw, and whether its columns belong together. Clients want the same few keys,
 * so that of several who insert one only one can succeed.
 */
public final class RecordsWorkload implements Workload {
    /** Distinct labels. Our choice: few, so that several rows have the same. */
    private static final int LABELS = 3;
    /** Most neighbouring keys that a transaction replaces, or a scan asks for. Our choice. */
    private static final int STRETCH_MAX = 5;

    private static final String UNIQUE_VIOLATION = "23505";
    private static final String UNDEFINED_TABLE = "42P01";

    private static final String INDEX = "by_label";

    /** What a {@code ddl} is invoked with whose {@code DROP} and {@code CREATE} commit apart. */
    public static final String STEP_BY_STEP = "table, step by step";

    /** Stands between the bounds of a scan that asks for the first row first. */
    public static final String ASCENDING = "ascending";

    /** Stands between the bounds of a scan that asks for the last row first. */
    public static final String DESCENDING = "descending";

    /** The table was replaced. */
    private static final Step DONE = new Step.Result("table");

    private static final String COLUMNS = "id, label, value";

    private final Options options;
    private final String table;
    /** By what they select. */
    private final String select;

    /**
     * How the load looks.
     *
     * @param rows distinct primary keys, at least 2
     * @param readPercent share of reads, 0 to 100
     * @param schemaChangePercent share of changes of the table itself, 0 to 100 less the reads
     * @param hasIndex whether there is a secondary index on the label
     */
    public record Options(int rows, int readPercent, int schemaChangePercent, boolean hasIndex) {
        public Options {
            boolean areShares = readPercent >= 0
                    && schemaChangePercent >= 0
                    && readPercent + schemaChangePercent <= 100;
            if (rows < 2 || !areShares) {
                throw new IllegalArgumentException("records needs rows >= 2, and read_percent and"
                        + " schema_change_percent of together 0 to 100");
            }
        }
    }

    /** A load on a table of that name, which need not be a plain word. */
    public RecordsWorkload(String tableName, Options options) {
        this.options = options;
        this.table = Unparser.name(tableName);
        this.select = "SELECT " + COLUMNS + " FROM " + table + " WHERE ";
    }

    @Override
    public List<String> schema() {
        return List.of(createTable(0));
    }

    /**
     * Columns have other places in each of the two designs, so that a plan for one reads nonsense
     * from the other; the first has its index from the beginning.
     */
    private String createTable(int design) {
        String[] columns = {"label STRING NOT NULL", "value STRING NOT NULL"};
        boolean isIndexed = options.hasIndex && design == 0;
        return "CREATE TABLE IF NOT EXISTS " + table + " (id INT8 NOT NULL PRIMARY KEY, "
                + columns[design] + ", " + columns[1 - design]
                + (isIndexed ? ", INDEX " + INDEX + " (label) STORING (value))" : ")");
    }

    /** The label that a value has beside it. */
    public static String labelOf(String value) {
        int dash = value.indexOf('-');
        long sum = Long.parseLong(value.substring(0, dash))
                + Long.parseLong(value.substring(dash + 1));
        return "label-" + sum % LABELS;
    }

    /** The key of that number, from 0. */
    long keyOf(int number) {
        return options.hasIndex
                ? Int8Keys.consecutive(number)
                : Int8Keys.spaced(number, options.rows);
    }

    /** All keys that a row may have, in order. */
    public List<Long> keys() {
        List<Long> keys = new ArrayList<>(options.rows);
        for (int number = 0; number < options.rows; number++) {
            keys.add(keyOf(number));
        }
        return keys;
    }

    @Override
    public ClientOperation next(int client, long number, SimRandom random) {
        return orWithoutTable(draw(client, number, random));
    }

    /** While the table is being replaced there may be none, and for good if that was cut short. */
    private ClientOperation orWithoutTable(ClientOperation next) {
        return options.schemaChangePercent == 0 || next.refusals().containsKey(UNDEFINED_TABLE)
                ? next
                : next.unless(UNDEFINED_TABLE, List.of());
    }

    private ClientOperation draw(int client, long number, SimRandom random) {
        int key = random.nextInt(options.rows);
        int other = Math.min(options.rows, key + 1 + random.nextInt(STRETCH_MAX));
        int kind = random.nextInt(100);
        int way = random.nextInt(100);
        String value = client + "-" + number;
        if (kind < options.readPercent) {
            return way < 40
                    ? read(keyOf(key))
                    : way < 70
                            ? scan(keyOf(key), keyOf(other - 1), way % 2 == 0)
                            : lookUp("label-" + way % LABELS);
        }
        if (kind < options.readPercent + options.schemaChangePercent) {
            return way < 50 ? replaceAtOnce() : replaceStepByStep();
        }
        if (way < 35) {
            return insert(keyOf(key), value);
        }
        if (way < 60) {
            return update(keyOf(key), value);
        }
        return way < 80 ? delete(keyOf(key)) : replace(keyOf(key), keyOf(other - 1), value);
    }

    @Override
    public List<ClientOperation> finalReads() {
        return List.of(orWithoutTable(ClientOperation.read(
                "read-final",
                "SELECT " + COLUMNS + " FROM " + table + " ORDER BY id",
                List.of(),
                List.of(),
                rows -> rows)));
    }

    private ClientOperation read(long key) {
        return ClientOperation.read(
                "read", select + "id = $1", List.of(key), List.of(key), rows -> rows);
    }

    private ClientOperation scan(long first, long last, boolean isReverse) {
        return ClientOperation.read(
                "scan",
                select + "id >= $1 AND id <= $2 ORDER BY id" + (isReverse ? " DESC" : ""),
                List.of(first, last),
                List.of(first, isReverse ? DESCENDING : ASCENDING, last),
                rows -> rows);
    }

    /** Rows with a label, through the index, and then all rows by their keys: of one instant. */
    private ClientOperation lookUp(String label) {
        return ClientOperation.transaction(
                        "lookup",
                        label,
                        new Step.Statement(
                                select + "label = $1",
                                List.of(label),
                                found -> new Step.Statement(
                                        select + "id >= $1",
                                        List.of(Long.MIN_VALUE),
                                        all -> new Step.Result(List.of(label, found, all)))))
                .retried();
    }

    private ClientOperation insert(long key, String value) {
        return ClientOperation.write(
                        "insert",
                        "INSERT INTO " + table + " (" + COLUMNS + ") VALUES ($1, $2, $3)",
                        List.of(key, labelOf(value), value),
                        List.of(key, value))
                .unless(UNIQUE_VIOLATION, List.of(key));
    }

    private ClientOperation update(long key, String value) {
        String sql = "UPDATE " + table + " SET label = $2, value = $3 WHERE id = $1 RETURNING id";
        return ClientOperation.oneByOne(
                "update",
                List.of(key, value),
                new Step.Statement(
                        sql,
                        List.of(key, labelOf(value), value),
                        rows -> new Step.Result(
                                rows.isEmpty() ? List.of(key) : List.of(key, value))));
    }

    private ClientOperation delete(long key) {
        String sql = "DELETE FROM " + table + " WHERE id = $1 RETURNING value";
        return ClientOperation.oneByOne(
                "delete",
                List.of(key),
                new Step.Statement(
                        sql,
                        List.of(key),
                        rows -> new Step.Result(
                                rows.isEmpty()
                                        ? List.of(key)
                                        : List.of(key, rows.get(0).get(0)))));
    }

    /**
     * Deletes the rows of a stretch and puts one in at its beginning, and looks at the stretch
     * after each: a transaction sees what it has done itself.
     */
    private ClientOperation replace(long first, long last, String value) {
        List<Object> span = List.of(first, last);
        String scan = select + "id >= $1 AND id <= $2";
        Step.Statement insert = new Step.Statement(
                "INSERT INTO " + table + " (" + COLUMNS + ") VALUES ($1, $2, $3)",
                List.of(first, labelOf(value), value),
                done -> new Step.Statement(
                        scan,
                        span,
                        shown -> new Step.Result(List.of(first, last, value, List.of(), shown))));
        Step.Statement delete = new Step.Statement(
                "DELETE FROM " + table + " WHERE id >= $1 AND id <= $2",
                span,
                done -> new Step.Statement(
                        scan,
                        span,
                        left -> left.isEmpty()
                                ? insert
                                : new Step.Result(List.of(first, last, value, left, List.of()))));
        return ClientOperation.transaction("replace", List.of(first, last, value), delete)
                .retried();
    }

    /** Another table of the same name, without rows, in one transaction. */
    private ClientOperation replaceAtOnce() {
        Step.Statement atomic = new Step.Statement(
                "SET LOCAL autocommit_before_ddl = off",
                List.of(),
                _ -> dropping(created(0, DONE)));
        return ClientOperation.transaction("ddl", "table", atomic).retried();
    }

    /**
     * Likewise, statement by statement, and then its index: which fails if another client has
     * dropped the table again. It was replaced all the same.
     */
    private ClientOperation replaceStepByStep() {
        Step.Statement index = new Step.Statement(
                "CREATE INDEX IF NOT EXISTS " + INDEX + " ON " + table + " (label)",
                List.of(),
                made -> DONE);
        return ClientOperation.oneByOne(
                        "ddl", STEP_BY_STEP, dropping(created(1, options.hasIndex ? index : DONE)))
                .unless(UNDEFINED_TABLE, "table");
    }

    private Step.Statement dropping(Step next) {
        return new Step.Statement("DROP TABLE IF EXISTS " + table, List.of(), dropped -> next);
    }

    private Step.Statement created(int design, Step next) {
        return new Step.Statement(createTable(design), List.of(), made -> next);
    }
}
