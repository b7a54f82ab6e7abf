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

/**
 * Transactions that read lists and append to them, one row a list: who reads a list sees in which
 * order it was written, so that a checker can tell cycles. Source: Jepsen's workload {@code append}
 * (Kingsbury and Alvaro, Elle, VLDB 2020). Ours reads spans of lists as well, and writes after it:
 * a list that is not there yet is empty, so that a phantom shows.
 *
 * <p>Half of the lists have keys below zero. Where the table has an even number of ranges they lie
 * in two of them; a transaction that writes keeps to one half, as one that writes has to.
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

    /**
     * How the load looks.
     *
     * @param lists number of lists, at least 1
     * @param lengthMax statements of a transaction at most, without BEGIN and COMMIT; at least 1
     * @param think time between two statements of a transaction
     */
    public record Options(int lists, int lengthMax, Latency think) {
        public Options {
            if (lists < 1 || lengthMax < 1) {
                throw new IllegalArgumentException("append needs lists and max_txn_length >= 1");
            }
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
        boolean writes = kinds.stream().anyMatch(kind -> kind < APPEND_PERCENT);
        List<Long> keys = writes ? half(random) : keys();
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
        Action all = span(keys());
        return List.of(ClientOperation.read(
                "read-final", all.sql, all.params, all.asked, all.told::apply));
    }

    /** All keys in order. */
    private List<Long> keys() {
        return Int8Keys.aroundZero(options.lists).boxed().toList();
    }

    private List<Long> half(SimRandom random) {
        boolean isBelow = random.nextInt(2) == 0 && options.lists > 1;
        return keys().stream().filter(key -> key < 0 == isBelow).toList();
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
        return new Action(
                "SELECT k, v FROM " + table + " WHERE k BETWEEN $1 AND $2 ORDER BY k",
                List.of(keys.get(0), keys.get(keys.size() - 1)),
                keys.stream().map(key -> (Object) List.of("r", key)).toList(),
                rows -> lists(keys, rows));
    }

    /**
     * What was read of some lists; one without a row is empty. A row that was not asked for, comes
     * twice or out of order is told as an element of the first list that nobody appended.
     *
     * @param keys ascending
     */
    private static List<Object> lists(List<Long> keys, List<List<Object>> rows) {
        Map<Object, List<String>> found = new LinkedHashMap<>();
        int last = -1;
        for (List<Object> row : rows) {
            int place = keys.indexOf(row.get(0));
            if (place <= last) {
                found.put(keys.get(0), List.of("stray row of key " + row.get(0)));
                break;
            }
            last = place;
            found.put(row.get(0), List.of(Objects.toString(row.get(1), "NULL").split(",", -1)));
        }
        return keys.stream()
                .map(key -> (Object)
                        List.of("r", key, found.getOrDefault(key, Collections.emptyList())))
                .toList();
    }
}
