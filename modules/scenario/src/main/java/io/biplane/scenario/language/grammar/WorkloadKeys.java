package io.biplane.scenario.language.grammar;

import static io.biplane.scenario.language.schema.SchemaKey.defaulted;
import static io.biplane.scenario.language.schema.SchemaKey.optional;

import io.biplane.base.random.Latency;
import io.biplane.scenario.language.schema.Drawable;
import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.language.types.Names;
import io.biplane.scenario.language.types.Quantities;
import io.biplane.scenario.language.types.Sizes;
import io.biplane.scenario.model.WorkloadSpec;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Keys of {@code load.<name>} that only some workloads have. */
public final class WorkloadKeys {
    public static final SchemaKey<Integer> READ_PERCENT = defaulted(
            "read_percent",
            new Drawable<>(Quantities.PERCENT),
            "80",
            "Share of reads in percent (kv, records).");
    public static final SchemaKey<Integer> SPAN_PERCENT = defaulted(
            "span_percent",
            new Drawable<>(Quantities.PERCENT),
            "0",
            "Percentage of queries that count all rows, as a distributed query (kv).");
    public static final SchemaKey<Integer> STATEMENTS = defaulted(
            "statements",
            new Drawable<>(Quantities.count("statement-count", 1, 10_000)),
            "1",
            "Number of distinct read statements. Applications have hundreds, and gateways"
                    + " plan each and keep statistics for it (kv).");
    public static final SchemaKey<Integer> KEYS = defaulted(
            "keys",
            new Drawable<>(Quantities.count("key-count", 1, 10_000_000)),
            "1000",
            "Number of distinct keys, spread over the ranges; an unwritten key returns no row (kv).");
    public static final SchemaKey<Integer> VALUE_BYTES =
            defaulted("value_size", Sizes.VALUE, "64B", "Size of a written value (kv).");
    public static final SchemaKey<Boolean> DECLARED = optional(
            "declared",
            Names.BOOLEAN,
            "Whether values only declare their size, and take no memory. Disks, links and backups see the full size. Default: true above 1MiB (kv).");
    public static final SchemaKey<Integer> ACCOUNTS = defaulted(
            "accounts",
            new Drawable<>(Quantities.count("account-count", 2, 1_000_000)),
            "100",
            "Number of accounts, spread evenly over the ranges of the table (bank).");
    public static final SchemaKey<Integer> MAX_TRANSFER = defaulted(
            "max_transfer",
            new Drawable<>(Quantities.count("transfer-amount", 1, 1_000_000_000)),
            "5",
            "Largest amount of a transfer; each account starts with 200 times as much. With a large value, such as 1000000, transfers differ, "
                    + "so that no_lost_writes can tell a lost transfer from those of unknown outcome (bank).");
    public static final SchemaKey<Integer> ROWS = defaulted(
            "rows",
            new Drawable<>(Quantities.count("row-count", 2, 10_000)),
            "20",
            "Number of distinct primary keys that clients insert, update and delete;"
                    + " fewer keys mean more contention (records).");
    public static final SchemaKey<Boolean> SECONDARY_INDEX = defaulted(
            "secondary_index",
            Names.BOOLEAN,
            "true",
            "Whether the table has a secondary index. Its entries are in the last range, and the"
                    + " rows are spread evenly over all ranges (records).");
    public static final SchemaKey<Integer> SCHEMA_CHANGE_PERCENT = defaulted(
            "schema_change_percent",
            new Drawable<>(Quantities.PERCENT),
            "0",
            "Percentage of operations that change the schema: they replace the table with"
                    + " an empty one that has other columns, or drop or create its index (records)."
                    + " A missing table during the change counts as an answer, not as an error.");
    public static final SchemaKey<Integer> LISTS = defaulted(
            "lists",
            new Drawable<>(Quantities.count("list-count", 1, 10_000)),
            "8",
            "Number of lists that transactions read and append to, one row each. Half of"
                    + " them have negative keys, which are in another range if the table has an"
                    + " even number of ranges; a transaction that writes stays within one half"
                    + " (append).");
    public static final SchemaKey<Integer> MAX_TXN_LENGTH = defaulted(
            "max_txn_length",
            new Drawable<>(Quantities.count("txn-length", 1, 100)),
            "4",
            "Maximum number of statements per transaction, without BEGIN and COMMIT (append).");
    public static final SchemaKey<Integer> MAX_WRITES_PER_KEY = defaulted(
            "max_writes_per_key",
            new Drawable<>(Quantities.count("writes", 1, 1_000_000)),
            "256",
            "Approximate number of appends per list. Clients then move to new lists,"
                    + " because each read returns a whole list. Each client runs at least one"
                    + " transaction on a list, so many clients make lists longer (append).");
    public static final SchemaKey<Latency.Uniform> THINK = defaulted(
            "think",
            Quantities.LATENCY,
            "0ms",
            "Time that a client waits between two statements of a transaction (append).");

    /** All of them, in the order of the reference. */
    static final List<SchemaKey<?>> ALL = List.of(
            READ_PERCENT,
            SPAN_PERCENT,
            STATEMENTS,
            KEYS,
            VALUE_BYTES,
            DECLARED,
            ACCOUNTS,
            MAX_TRANSFER,
            ROWS,
            SECONDARY_INDEX,
            SCHEMA_CHANGE_PERCENT,
            LISTS,
            MAX_TXN_LENGTH,
            MAX_WRITES_PER_KEY,
            THINK,
            SqlKeys.SCRIPTS,
            SqlKeys.VARIABLES,
            SqlKeys.MAX_TRIES,
            SqlKeys.DATABASE);

    private WorkloadKeys() {}

    /** Those that a kind of workload does not have. */
    public static List<SchemaKey<?>> foreignTo(WorkloadSpec.Kind kind) {
        List<SchemaKey<?>> own = of(kind);
        return ALL.stream().filter(key -> !own.contains(key)).toList();
    }

    /** Kinds of workload that have the key, as scenario files write them. */
    public static List<String> kindsWith(SchemaKey<?> key) {
        return Arrays.stream(WorkloadSpec.Kind.values())
                .filter(kind -> of(kind).contains(key))
                .map(kind -> kind.name().toLowerCase(Locale.ROOT))
                .toList();
    }

    private static List<SchemaKey<?>> of(WorkloadSpec.Kind kind) {
        return switch (kind) {
            case KV -> List.of(READ_PERCENT, SPAN_PERCENT, STATEMENTS, KEYS, VALUE_BYTES, DECLARED);
            case BANK -> List.of(ACCOUNTS, MAX_TRANSFER);
            case RECORDS -> List.of(READ_PERCENT, ROWS, SECONDARY_INDEX, SCHEMA_CHANGE_PERCENT);
            case APPEND -> List.of(LISTS, MAX_TXN_LENGTH, MAX_WRITES_PER_KEY, THINK);
            case SQL ->
                List.of(SqlKeys.SCRIPTS, SqlKeys.VARIABLES, SqlKeys.MAX_TRIES, SqlKeys.DATABASE);
            case OWN -> List.of();
        };
    }
}
