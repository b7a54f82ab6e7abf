package io.biplane.testbed.runner.own;

import io.biplane.base.random.SimRandom;
import io.biplane.testbed.runner.api.WorkloadFailed;
import io.biplane.testbed.workload.ClientOperation;
import io.biplane.testbed.workload.Step;
import io.biplane.testbed.workload.Workload;

import java.time.Duration;
import java.util.List;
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
        return new ClientOperation(
                next.f(),
                next.writes(),
                next.invoked(),
                next.unit(),
                (Step.Statement) watched(next.f(), next.first()),
                next.refusals());
    }

    /** What is made of rows is the user's, too. */
    private Step watched(String f, Step step) {
        if (step instanceof Step.Think think) {
            return new Step.Think(think.time(), (Step.Statement) watched(f, think.next()));
        }
        return step instanceof Step.Statement statement
                ? new Step.Statement(
                        statement.sql(),
                        statement.params(),
                        rows -> watched(
                                f,
                                ask(
                                        "what follows in " + f,
                                        () -> statement.then().apply(rows))))
                : step;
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
        } catch (RuntimeException | Error thrown) {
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
