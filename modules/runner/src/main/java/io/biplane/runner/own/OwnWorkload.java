package io.biplane.runner.own;

import io.biplane.base.random.SimRandom;
import io.biplane.runner.api.WorkloadFailed;
import io.biplane.testbed.workload.ClientOperation;
import io.biplane.testbed.workload.Step;
import io.biplane.testbed.workload.Workload;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * A workload of the user's. What it throws ends the run and says so: the simulator's clients would
 * else be taken for a process that crashed, and the run for one without much load.
 */
record OwnWorkload(OwnClass<Workload> own, Workload workload) implements Workload {
    @Override
    public List<String> schema() {
        return ask("schema", workload::schema);
    }

    @Override
    public List<ClientOperation> initialRows() {
        return ask("initialRows", workload::initialRows).stream()
                .map(this::watched)
                .toList();
    }

    @Override
    public ClientOperation next(int client, long number, SimRandom random) {
        return watched(ask("next", () -> workload.next(client, number, random)));
    }

    private ClientOperation watched(ClientOperation next) {
        SortedMap<String, Object> refusals = new TreeMap<>();
        next.refusals().forEach((state, value) -> refusals.put(state, recorded(next.f(), value)));
        return new ClientOperation(
                next.f(),
                next.writes(),
                recorded(next.f(), next.invoked()),
                next.unit(),
                (Step.Statement) watched(next.f(), next.first()),
                refusals,
                Optional.of(sqlState -> next.handler()
                        .flatMap(own -> ask("onError of " + next.f(), () -> own.after(sqlState)))
                        .map(this::watched)));
    }

    /**
     * As a history's file gives it back: a checker has to find the same in both. Maps are sorted by
     * their keys. Other types are refused: a checker that looks for the former type would find
     * nothing, and hold.
     */
    private Object recorded(String f, Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(item -> recorded(f, item)).toList();
        }
        if (value instanceof Map<?, ?> map
                && map.keySet().stream().allMatch(String.class::isInstance)) {
            SortedMap<String, Object> sorted = new TreeMap<>();
            map.forEach((key, item) -> sorted.put((String) key, recorded(f, item)));
            return sorted;
        }
        if (value == null
                || value instanceof Long
                || value instanceof Integer
                || value instanceof String
                || value instanceof Boolean) {
            return value;
        }
        throw new WorkloadFailed(
                "a value of no history from " + own.simpleName(),
                own.simpleName() + ": a value of " + f + " is "
                        + (value instanceof Map
                                ? "a Map with other keys than texts"
                                : "of type " + value.getClass().getSimpleName())
                        + "; a history has Long, String, Boolean, null, and Lists and Maps by String of these: convert it, or cast it in the statement, as in sum(v)::INT8",
                null);
    }

    /** What is made of rows is the user's, too. */
    private Step watched(String f, Step step) {
        if (step instanceof Step.Result result) {
            return new Step.Result(recorded(f, result.value()));
        }
        if (step instanceof Step.Think think) {
            return new Step.Think(think.time(), (Step.Statement) watched(f, think.next()));
        }
        Step.Statement statement = (Step.Statement) step;
        return new Step.Statement(
                statement.sql(),
                statement.params(),
                rows -> watched(
                        f, ask("what follows in " + f, () -> statement.then().apply(rows))));
    }

    @Override
    public Duration pause(int client, long number, SimRandom random) {
        return ask("pause", () -> workload.pause(client, number, random));
    }

    @Override
    public List<ClientOperation> finalReads() {
        return ask("finalReads", workload::finalReads).stream()
                .map(this::watched)
                .toList();
    }

    @Override
    public boolean readsInPages() {
        return ask("readsInPages", workload::readsInPages);
    }

    private <T> T ask(String what, Supplier<T> answer) {
        T given;
        try {
            given = answer.get();
        } catch (Exception | Error thrown) {
            throw new WorkloadFailed(
                    thrown.getClass().getSimpleName() + " in " + own.simpleName(),
                    own.simpleName() + ": " + what + " threw " + own.told(thrown),
                    thrown);
        }
        if (given == null) {
            throw new WorkloadFailed(
                    "null from " + own.simpleName(),
                    own.simpleName() + ": " + what + " returned null",
                    null);
        }
        return given;
    }
}
