package io.biplane.testbed.workload;

import io.biplane.base.key.Int8Keys;
import io.biplane.base.random.Latency;
import io.biplane.base.random.SimRandom;
import io.biplane.sql.parse.Unparser;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Transactions that read lists and append to them, one row a list: who reads a list sees in which
 * order it was written, so that a checker can tell cycles. Source: Jepsen's workload {@code append}
 * (Kingsbury and Alvaro, Elle, VLDB 2020). Ours reads spans of lists as well, and writes after it:
 * a list that is not there yet is empty, so that a phantom shows.
 *
 * <p>Half of the lists have keys below zero, so that each generation spans ranges if the table is
 * split.
 *
 * <p>Each read has a whole list, so a history would grow with the square of its time. As in Elle,
 * lists are retired: each client goes on to the next generation of them, farther from zero, after
 * so many of its operations.
 */
public final class AppendWorkload implements Workload {
    /** Statements of a hundred that append. Source: Jepsen appends and reads evenly. */
    private static final int APPEND_PERCENT = 50;

    /** Statements of a hundred that read several lists. Our choice. */
    private static final int SPAN_PERCENT = 20;

    private static final String TXN = "txn";

    private final Options options;
    /** As SQL has it. */
    private final String table;

    /** Each element once, however often it is read. */
    private final Map<String, String> elements = new LinkedHashMap<>();

    /** The last that an operation was made for, from 0. */
    private long lastGeneration;

    /** Operations of a closed load so far. */
    private long madeCount;

    /**
     * How the load looks.
     *
     * @param lists number of lists, at least 1
     * @param lengthMax statements of a transaction at most, without BEGIN and COMMIT; at least 1
     * @param think time between two statements of a transaction
     * @param writesMax about so many appends a list gets, at least 1
     * @param clients of the load, at least 1
     * @param isClosed whether each sends its next operation when the last is answered
     */
    public record Options(
            int lists, int lengthMax, Latency think, int writesMax, int clients, boolean isClosed) {
        public Options {
            if (lists < 1 || lengthMax < 1 || writesMax < 1 || clients < 1) {
                throw new IllegalArgumentException(
                        "append needs lists, max_txn_length, max_writes_per_key and clients >= 1");
            }
        }

        /** Operations of each client on one generation of lists. */
        private long generationLength() {
            double appendsEach = (1 + lengthMax) / 2.0 * APPEND_PERCENT / 100;
            return (long) Math.ceil((double) writesMax * lists / (clients * appendsEach));
        }
    }

    /**
     * One statement.
     *
     * @param asked what the history has of it before its answer
     * @param told what the history has of it then, by the rows returned
     */
    private record Action(
            String sql,
            List<Object> params,
            List<Object> asked,
            Function<List<List<Object>>, List<Object>> told) {
        boolean isAppend() {
            return asked.get(0) instanceof List<?> step && step.get(0).equals("append");
        }
    }

    /** A load on a table of that name, which need not be a plain word. */
    public AppendWorkload(String tableName, Options options) {
        this.options = options;
        this.table = Unparser.name(tableName);
    }

    @Override
    public List<String> schema() {
        return List.of(
                "CREATE TABLE " + table + " (k INT8 NOT NULL PRIMARY KEY, v STRING NOT NULL)");
    }

    @Override
    public ClientOperation next(int client, long number, SimRandom random) {
        int length = 1 + random.nextInt(options.lengthMax);
        List<Integer> kinds = IntStream.range(0, length)
                .mapToObj(statement -> random.nextInt(100))
                .toList();
        // Clients of a closed load go each at its own pace, and would never meet again.
        long round = options.isClosed ? madeCount++ / options.clients : number;
        long generation = round / options.generationLength();
        lastGeneration = Math.max(lastGeneration, generation);
        List<Long> keys = keys(generation);
        List<Action> actions = new ArrayList<>();
        for (int kind : kinds) {
            // People count from 1, as in 'only: 3/17'.
            String element = (client + 1) + "/" + (number + 1) + (char) ('a' + actions.size());
            actions.add(action(kind, keys, element, random));
        }
        List<Duration> thinks = IntStream.rangeClosed(0, length)
                .mapToObj(statement -> Duration.ofNanos(options.think.draw(random)))
                .toList();
        return operation(actions, thinks);
    }

    private Action action(int kind, List<Long> keys, String element, SimRandom random) {
        int one = random.nextInt(keys.size());
        if (kind < APPEND_PERCENT) {
            return append(keys.get(one), element);
        }
        if (kind < 100 - SPAN_PERCENT) {
            return read(keys.get(one));
        }
        int other = random.nextInt(keys.size());
        return span(keys.subList(Math.min(one, other), Math.max(one, other) + 1));
    }

    /** One statement needs no transaction of its client's, as in Jepsen. */
    private static ClientOperation operation(List<Action> actions, List<Duration> thinks) {
        List<Object> asked = new ArrayList<>();
        actions.forEach(action -> asked.addAll(action.asked));
        Step.Statement first = statement(actions, List.of());
        if (actions.size() > 1) {
            ClientOperation operation =
                    ClientOperation.transaction(TXN, asked, first).retried();
            return thinks.stream().allMatch(Duration::isZero)
                    ? operation
                    : operation.thinking(thinks);
        }
        Action only = actions.get(0);
        return only.isAppend()
                ? ClientOperation.oneByOne(TXN, asked, first)
                : ClientOperation.read(TXN, only.sql, only.params, asked, only.told::apply);
    }

    /** The first of some statements, and the others behind it. */
    private static Step.Statement statement(List<Action> actions, List<Object> before) {
        Action first = actions.get(0);
        return new Step.Statement(first.sql, first.params, rows -> {
            List<Object> told = new ArrayList<>(before);
            told.addAll(first.told.apply(rows));
            return actions.size() == 1
                    ? new Step.Result(told)
                    : statement(actions.subList(1, actions.size()), told);
        });
    }

    @Override
    public List<ClientOperation> finalReads() {
        Action all = span(LongStream.rangeClosed(0, lastGeneration)
                .boxed()
                .flatMap(generation -> keys(generation).stream())
                .sorted()
                .toList());
        return List.of(ClientOperation.read(
                "read-final", all.sql, all.params, all.asked, all.told::apply));
    }

    /** The keys of a generation, in order. */
    private List<Long> keys(long generation) {
        int below = options.lists / 2;
        return Int8Keys.aroundZero(options.lists)
                .map(key -> key + generation * (key < 0 ? -below : options.lists - below))
                .boxed()
                .toList();
    }

    private Action append(long key, String element) {
        List<Object> step = List.of(List.of("append", key, element));
        return new Action(
                "UPSERT INTO " + table + " (k, v) VALUES ($1, coalesce((SELECT v || ',' FROM "
                        + table + " WHERE k = $1), '') || $2)",
                List.of(key, element),
                step,
                rows -> step);
    }

    private Action read(long key) {
        return new Action(
                "SELECT k, v FROM " + table + " WHERE k = $1",
                List.of(key),
                List.of(List.of("r", key)),
                rows -> lists(List.of(key), rows));
    }

    private Action span(List<Long> keys) {
        String select = "SELECT k, v FROM " + table + " WHERE k BETWEEN ";
        long first = keys.get(0);
        long last = keys.get(keys.size() - 1);
        int below = (int) keys.stream().filter(key -> key < 0).count();
        boolean hasRetiredBetween = first < 0 && last > 0 && keys.get(below) > 1;
        return new Action(
                select + "$1 AND $2"
                        + (hasRetiredBetween ? " UNION ALL " + select + "$3 AND $4" : "")
                        + " ORDER BY k",
                hasRetiredBetween
                        ? List.of(first, keys.get(below - 1), keys.get(below), last)
                        : List.of(first, last),
                keys.stream().map(key -> (Object) List.of("r", key)).toList(),
                rows -> lists(keys, rows));
    }

    /**
     * What was read of some lists; one without a row is empty. A row that was not asked for, comes
     * twice or out of order is told as an element of the first list that nobody appended.
     *
     * @param keys ascending
     */
    private List<Object> lists(List<Long> keys, List<List<Object>> rows) {
        Map<Object, List<String>> found = new LinkedHashMap<>();
        int last = -1;
        for (List<Object> row : rows) {
            int place = row.get(0) instanceof Long key ? Collections.binarySearch(keys, key) : -1;
            if (place <= last) {
                found.put(keys.get(0), List.of("stray row of key " + row.get(0)));
                break;
            }
            last = place;
            found.put(
                    row.get(0),
                    Stream.of(Objects.toString(row.get(1), "NULL").split(",", -1))
                            .map(element -> elements.computeIfAbsent(element, first -> first))
                            .toList());
        }
        return keys.stream()
                .map(key -> (Object)
                        List.of("r", key, found.getOrDefault(key, Collections.emptyList())))
                .toList();
    }
}
