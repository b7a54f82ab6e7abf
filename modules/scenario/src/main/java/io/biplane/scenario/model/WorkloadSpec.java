package io.biplane.scenario.model;

import io.biplane.base.key.Int8Keys;
import io.biplane.base.key.Int8Span;
import io.biplane.base.random.Latency;
import io.biplane.scenario.script.Script;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** What the clients of a load do: one record for each kind, with the options that it has. */
public sealed interface WorkloadSpec {

    /** Which operations there are. */
    Kind kind();

    /** The primary keys that its rows may have; none where only a class of the user's knows. */
    LongStream primaryKeys();

    /** The keys over which its table is split in advance. */
    default Int8Span splitSpan() {
        return Int8Span.ALL;
    }

    /** Whether a class or scripts of the user's say what the clients do. */
    default boolean isOwn() {
        return this instanceof Own || this instanceof Sql;
    }

    /** The database that its clients use; empty for the default one. */
    default Optional<String> database() {
        return Optional.empty();
    }

    /** Names of its operations that expectations can be about; none if only a class knows. */
    default List<String> operations() {
        return kind().operations();
    }

    /** As a file has it: {@code kv}, or the name of a class. */
    default String word() {
        return kind().word();
    }

    /** How long a client thinks within one operation at most, as far as that is known. */
    default long thinkNanosMax() {
        return 0;
    }

    /**
     * Single-row reads and upserts of random keys, and counts of all rows.
     *
     * @param keys distinct keys, at least 1
     * @param valueBytes size of a written value
     * @param isDeclared whether a value only declares that size
     * @param queries what is asked of the rows
     */
    record Kv(int keys, int valueBytes, boolean isDeclared, Queries queries)
            implements WorkloadSpec {
        @Override
        public Kind kind() {
            return Kind.KV;
        }

        @Override
        public LongStream primaryKeys() {
            return IntStream.range(0, keys).mapToLong(Int8Keys::scattered);
        }
    }

    /**
     * What a kv load asks.
     *
     * @param readPercent share of reads, 0 to 100
     * @param spanPercent share of queries over all rows, 0 to 100 less the reads
     * @param statements distinct texts of the reads, at least 1
     */
    record Queries(int readPercent, int spanPercent, int statements) {}

    /**
     * Transfers between accounts, and audits of the total.
     *
     * @param accounts rows, at least 2
     * @param transferMax largest amount of a transfer, at least 1
     */
    record Bank(int accounts, int transferMax) implements WorkloadSpec {
        @Override
        public Kind kind() {
            return Kind.BANK;
        }

        @Override
        public LongStream primaryKeys() {
            return LongStream.range(0, accounts);
        }

        @Override
        public Int8Span splitSpan() {
            return new Int8Span(0, accounts - 1L);
        }
    }

    /**
     * Rows that come and go, found by key and by a secondary index, in a table that may change.
     *
     * @param rows distinct primary keys, at least 2
     * @param readPercent share of reads, 0 to 100
     * @param schemaChangePercent share of changes of the table, 0 to 100 less the reads
     * @param hasIndex whether the table has a secondary index
     */
    record Records(int rows, int readPercent, int schemaChangePercent, boolean hasIndex)
            implements WorkloadSpec {
        @Override
        public Kind kind() {
            return Kind.RECORDS;
        }

        @Override
        public LongStream primaryKeys() {
            return IntStream.range(0, rows)
                    .mapToLong(row ->
                            hasIndex ? Int8Keys.consecutive(row) : Int8Keys.spaced(row, rows));
        }

        @Override
        public Int8Span splitSpan() {
            return hasIndex
                    ? new Int8Span(Int8Keys.consecutive(0), Int8Keys.consecutive(rows - 1))
                    : Int8Span.ALL;
        }
    }

    /**
     * Transactions that read lists and append to them.
     *
     * @param lists rows, at least 1
     * @param txnLengthMax statements of a transaction at most, at least 1
     * @param think time between two statements of a transaction
     * @param writesMax about so many appends a list gets before another takes its place, at least 1
     */
    record Append(int lists, int txnLengthMax, Latency.Uniform think, int writesMax)
            implements WorkloadSpec {
        @Override
        public Kind kind() {
            return Kind.APPEND;
        }

        @Override
        public LongStream primaryKeys() {
            return Int8Keys.aroundZero(lists);
        }

        @Override
        public Int8Span splitSpan() {
            return new Int8Span(
                    primaryKeys().min().orElseThrow(), primaryKeys().max().orElseThrow());
        }

        @Override
        public long thinkNanosMax() {
            return (txnLengthMax + 1) * think.maxNanos();
        }
    }

    /**
     * Scripts of the user's. It has no table of its own.
     *
     * @param scripts by name; at least one has a weight above 0
     * @param variables that each execution starts with, besides those of its client
     * @param maxTries of a script that fails with 40001; 0 for no limit
     */
    record Sql(
            List<Weighted> scripts,
            SortedMap<String, String> variables,
            int maxTries,
            Optional<String> database)
            implements WorkloadSpec {
        @Override
        public Kind kind() {
            return Kind.SQL;
        }

        @Override
        public LongStream primaryKeys() {
            return LongStream.empty();
        }

        @Override
        public List<String> operations() {
            return scripts.stream().map(each -> each.script().name()).toList();
        }

        @Override
        public long thinkNanosMax() {
            return scripts.stream()
                    .mapToLong(each -> each.script().fixedSleepNanos())
                    .max()
                    .orElse(0);
        }
    }

    /** A script, which is chosen in proportion to its weight. */
    record Weighted(Script script, int weight) {}

    /**
     * What a class of the user's says.
     *
     * @param className with its package
     */
    record Own(String className) implements WorkloadSpec {
        @Override
        public Kind kind() {
            return Kind.OWN;
        }

        @Override
        public LongStream primaryKeys() {
            return LongStream.empty();
        }

        @Override
        public String word() {
            return className;
        }
    }

    /** Sorts of workloads. */
    enum Kind {
        /** See {@link Kv}. */
        KV(
                "single-row reads and upserts of random keys; operations read, write, span",
                "read",
                "write",
                "span"),
        /** See {@link Bank}. */
        BANK(
                "transfers between accounts, audits of the total; operations transfer, balance",
                "transfer",
                "balance"),
        /** See {@link Records}. */
        RECORDS(
                "rows that are inserted, updated and deleted, found by key, by span and by a secondary"
                        + " index, in a table that may change meanwhile; operations read, scan, lookup,"
                        + " insert, update, delete, replace, ddl",
                "read",
                "scan",
                "lookup",
                "insert",
                "update",
                "delete",
                "replace",
                "ddl"),
        /** See {@link Append}. */
        APPEND(
                "transactions that read lists and append to them, for checks of isolation; operation"
                        + " txn",
                "txn"),
        /** See {@link Sql}. */
        SQL("your own scripts in pgbench's language, one operation each (docs/sql-workloads.md)"),
        /** See {@link Own}; what its operations are called, only the class knows. */
        OWN("your own workload class, in a test (docs/chaos-tests.md)");

        private final String summary;
        private final List<String> operations;

        Kind(String summary, String... operations) {
            this.summary = summary;
            this.operations = List.of(operations);
        }

        /** As scenario files have it; a class is named in its place. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** One line for people who choose. */
        public String summary() {
            return summary;
        }

        /** Names of its operations that expectations can be about, in the order of their rows. */
        public List<String> operations() {
            return operations;
        }
    }
}
