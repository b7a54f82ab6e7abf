package io.biplane.testbed.workload;

import io.biplane.base.codec.DeclaredLength;
import io.biplane.base.key.Int8Keys;
import io.biplane.base.random.SimRandom;
import io.biplane.sql.parse.Unparser;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Point reads and upserts over a fixed set of keys that are spread evenly over the INT8 key space,
 * so that they fall evenly on pre-split ranges; and counts of all rows, which take every range.
 * Source: {@code cockroach workload run kv}, with its {@code --span-percent}. Every written value
 * is unique, which is what lets a checker tell which write a read saw.
 */
public final class KvWorkload implements Workload {
    /** Rows one final read fetches. Our choice: small enough to be one message. */
    private static final int FINAL_READ_ROWS = 500;

    /** And its bytes. Our choice: well within the memory that a statement may have. */
    private static final int FINAL_READ_BYTES = 8 << 20;

    private final Options options;
    /** As SQL has it. */
    private final String table;

    private final String upsert;
    private final String count;
    private final List<String> selects;

    /**
     * How the load looks.
     *
     * @param keys number of distinct keys, at least 1
     * @param readPercent share of reads, 0 to 100
     * @param spanPercent share of counts of all rows, 0 to 100 less the reads
     * @param statements distinct texts of the reads, at least 1
     * @param blockBytes size a value is padded to, at least 16
     * @param isDeclared whether the padding only declares its length; it then needs 128 bytes
     */
    public record Options(
            int keys,
            int readPercent,
            int spanPercent,
            int statements,
            int blockBytes,
            boolean isDeclared) {
        /** With real values. */
        public Options(int keys, int readPercent, int spanPercent, int statements, int blockBytes) {
            this(keys, readPercent, spanPercent, statements, blockBytes, false);
        }

        public Options {
            boolean areShares =
                    readPercent >= 0 && spanPercent >= 0 && readPercent + spanPercent <= 100;
            if (keys < 1 || !areShares || statements < 1 || blockBytes < 16) {
                throw new IllegalArgumentException("kv needs keys >= 1, read_percent and"
                        + " span_percent of together 0 to 100, a statement, and block_bytes >= 16");
            }
        }
    }

    /** A load on a table of that name, which need not be a plain word. */
    public KvWorkload(String tableName, Options options) {
        this.options = options;
        this.table = Unparser.name(tableName);
        this.upsert = "UPSERT INTO " + table + " (k, v) VALUES ($1, $2)";
        this.count = "SELECT count(v) FROM " + table;
        this.selects = IntStream.range(0, options.statements)
                .mapToObj(number -> "SELECT v" + (number == 0 ? "" : " AS v" + number) + " FROM "
                        + table + " WHERE k = $1")
                .toList();
    }

    @Override
    public List<String> schema() {
        return List.of(
                "CREATE TABLE " + table + " (k INT8 NOT NULL PRIMARY KEY, v STRING NOT NULL)");
    }

    @Override
    public List<ClientOperation> initialRows() {
        return List.of();
    }

    @Override
    public ClientOperation next(int client, long number, SimRandom random) {
        long key = Int8Keys.scattered(random.nextInt(options.keys));
        int kind = random.nextInt(100);
        if (kind < options.readPercent) {
            return read(key, selects.size() == 1 ? 0 : random.nextInt(selects.size()));
        }
        if (kind < options.readPercent + options.spanPercent) {
            return ClientOperation.read(
                    "span", count, List.of(), 0L, rows -> rows.get(0).get(0));
        }
        String value = client + "-" + number;
        return ClientOperation.write(
                "write", upsert, List.of(key, padded(value)), List.of(key, value));
    }

    @Override
    public List<ClientOperation> finalReads() {
        int rows = options.isDeclared
                ? FINAL_READ_ROWS
                : Math.clamp(FINAL_READ_BYTES / options.blockBytes, 1, FINAL_READ_ROWS);
        String sql = "SELECT k, v FROM " + table + " ORDER BY k LIMIT " + rows + " OFFSET $1";
        List<ClientOperation> reads = new ArrayList<>();
        for (long offset = 0; offset < options.keys; offset += rows) {
            reads.add(ClientOperation.read(
                    "read-final", sql, List.of(offset), offset, this::finalRows));
        }
        return reads;
    }

    @Override
    public boolean readsInPages() {
        return true;
    }

    private ClientOperation read(long key, int statement) {
        return ClientOperation.read(
                "read",
                selects.get(statement),
                List.of(key),
                withValue(key, Optional.empty()),
                rows -> withValue(key, valueOf(rows)));
    }

    /** Several rows of one key make a value that nobody wrote. */
    private Optional<String> valueOf(List<List<Object>> rows) {
        return rows.stream()
                .map(row -> token((String) row.get(0)))
                .reduce((a, b) -> a + " and " + b);
    }

    private List<Object> finalRows(List<List<Object>> rows) {
        List<Object> pairs = new ArrayList<>(rows.size());
        for (List<Object> row : rows) {
            pairs.add(List.of(row.get(0), token((String) row.get(1))));
        }
        return pairs;
    }

    private static List<Object> withValue(long key, Optional<String> value) {
        return value.isPresent() ? List.of(key, value.get()) : List.of(key);
    }

    private String padded(String value) {
        int bytes = Math.max(0, options.blockBytes - value.length() - 1);
        return value + " "
                + (options.isDeclared && bytes >= DeclaredLength.FILLER_BYTES
                        ? DeclaredLength.filler(bytes)
                        : ".".repeat(bytes));
    }

    /**
     * A value without its padding. No client writes NULL, or pads in another way: whoever reads
     * that has found something, and tells it as a value that nobody wrote.
     */
    private String token(String padded) {
        if (padded == null) {
            return "NULL";
        }
        int space = padded.indexOf(' ');
        String token = space < 0 ? padded : padded.substring(0, space);
        return padded(token).equals(padded) ? token : token + " (not as written)";
    }
}
