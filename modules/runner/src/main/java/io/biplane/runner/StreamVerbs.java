package io.biplane.runner;

import io.biplane.base.key.Timestamp;
import io.biplane.runner.VerbExecutor.Firing;
import io.biplane.runner.api.StepOutcome;
import io.biplane.runner.replication.Operator;
import io.biplane.runner.replication.StreamSql;
import io.biplane.runner.step.Waiting;
import io.biplane.scenario.timeline.StreamVerb;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.parse.Secrets;
import io.biplane.sql.session.StatementResult;
import io.biplane.testbed.client.Load;
import io.biplane.testbed.replication.Leg;
import io.biplane.testbed.result.Outcome;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The verbs on replication streams. Each runs the statements of an operator, and survives the loss
 * of the node that it asks.
 */
@NullMarked
final class StreamVerbs {
    private final World world;
    private final Waiting waiting;

    StreamVerbs(World world, Waiting waiting) {
        this.world = world;
        this.waiting = waiting;
    }

    void begin(StreamVerb verb, Firing firing) {
        switch (verb) {
            case StreamVerb.Failover failover -> new Step(failover, firing).failOver(failover);
            case StreamVerb.Failback failback -> new Step(failback, firing).failBack();
            case StreamVerb.Pause pause -> new Step(pause, firing).alter("PAUSE REPLICATION");
            case StreamVerb.Resume resume -> new Step(resume, firing).alter("RESUME REPLICATION");
        }
    }

    private final class Step {
        private final String stream;
        private final Firing firing;
        private final StreamSql sql = world.streams().sql();
        private final Operator operator = world.streams().operator();

        /** The loads whose clients this step holds. */
        private List<Load> held = List.of();

        /** Of the name that the clients connect to; empty if they move at once. */
        private final Optional<Long> dnsTtlNanos;

        private final long firedAtNanos = world.simulation().nowNanos();

        Step(StreamVerb verb, Firing firing) {
            this.dnsTtlNanos = verb instanceof StreamVerb.Failover failover
                    ? failover.dnsTtlNanos()
                    : Optional.empty();
            this.stream = verb.stream();
            this.firing = firing;
        }

        private Optional<Leg> leg() {
            return world.streams().watch().leg(stream);
        }

        /** A step that fires before its stream exists waits for it. */
        private void withLeg(Consumer<Leg> action) {
            await(
                    "stream " + stream + " was not created",
                    () -> leg().isPresent(),
                    () -> action.accept(leg().orElseThrow()));
        }

        void alter(String action) {
            withLeg(leg -> run(leg.to(), sql.alter(leg.to(), action), () -> end(Optional.empty())));
        }

        void failOver(StreamVerb.Failover verb) {
            withLeg(leg -> {
                if (verb.isPlanned()) {
                    switchOver(leg);
                } else {
                    complete(leg, verb.toNanos().map(world.streams()::timestamp), false);
                }
            });
        }

        /**
         * Clients are held only once the stream has a replicated time, because an initial scan may
         * take hours.
         */
        private void switchOver(Leg leg) {
            await("the initial scan did not end", () -> !leg.replicatedTime().isZero(), () -> {
                held = world.loads().servedBy(leg.from());
                held.forEach(load -> load.hold(true));
                await(
                        "operations of the clients were still in flight",
                        () -> held.stream().allMatch(world.loads()::isAtRest),
                        () -> complete(leg, Optional.of(afterLastWrite(leg)), true));
            });
        }

        /** No hybrid clock is ahead of the fastest physical one. */
        private Timestamp afterLastWrite(Leg leg) {
            return Timestamp.of(1
                    + world.clusters().nodes().stream()
                            .filter(node -> Stream.of(leg.from(), leg.to())
                                    .anyMatch(end -> world.clusters().of(end).has(node.name())))
                            .mapToLong(node -> node.host().clock().wallNanos())
                            .max()
                            .orElseThrow());
        }

        private void complete(Leg leg, Optional<Timestamp> time, boolean isPlanned) {
            boolean wasRequested = leg.hasFailoverTime();
            run(
                    leg.to(),
                    sql.complete(leg.to(), time),
                    () -> !wasRequested && leg.hasFailoverTime(),
                    () -> {
                        leg.onClientsFollow(isPlanned);
                        poll(leg.to(), "data_state", "ready", () -> serve(leg));
                    });
        }

        private void serve(Leg leg) {
            Runnable move = () -> {
                List<Load> moved = world.loads().servedBy(leg.from());
                leg.onClientsSwitched(
                        moved.stream().map(load -> load.config().name()).toList(),
                        firedAtNanos,
                        world.simulation().nowNanos());
                moved.forEach(load -> world.loads().move(load, leg.to(), dnsTtlNanos));
                end(Optional.empty());
            };
            run(
                    leg.to(),
                    sql.alter(leg.to(), "START SERVICE SHARED"),
                    () -> await(
                            "no node served " + leg.to(),
                            () -> world.streams().takesClients(leg.to()),
                            () -> run(leg.to(), sql.defaultTarget(leg.to()), move)));
        }

        void failBack() {
            Optional<Leg> last = leg().filter(Leg::isComplete);
            if (last.isEmpty()) {
                String why = "stream " + stream + " has no complete failover to reverse";
                firing.progress().check(Outcome.UNKNOWN, firing.demand(), why);
                firing.progress().missed(StepOutcome.Ending.NO_EFFECT, why);
                firing.progress().complete();
                return;
            }
            String old = last.get().from();
            run(
                    old,
                    sql.alter(old, "STOP SERVICE"),
                    () -> poll(old, "service_mode", "none", () -> replicateBack(last.get())));
        }

        /** The stream has caught up once it has replicated what its source had when it began. */
        private void replicateBack(Leg last) {
            Timestamp begun = world.streams().timestamp(firing.progress().atNanos());
            run(
                    last.from(),
                    sql.startReplication(last.from(), last.to()),
                    () -> !leg().equals(Optional.of(last)),
                    () -> withLeg(back -> await(
                            "the old primary did not catch up",
                            () -> back.replicatedTime().isAfter(begun),
                            () -> switchOver(back))));
        }

        private void await(String otherwise, BooleanSupplier condition, Runnable next) {
            firing.progress().awaits(StepOutcome.Ending.CUT_OFF, otherwise);
            waiting.until(condition, next);
        }

        /** Repeats SHOW VIRTUAL CLUSTER until a column has a value. */
        private void poll(String virtualCluster, String column, String value, Runnable next) {
            firing.progress()
                    .awaits(
                            StepOutcome.Ending.CUT_OFF,
                            "the " + column + " of " + virtualCluster + " did not become " + value);
            send(
                    virtualCluster,
                    "SELECT " + column + " FROM [" + sql.show(virtualCluster) + "]",
                    result -> {
                        if (!result.isSuccess()) {
                            end(result.error());
                        } else if (result.rows().get(0).value(0).equals(value)) {
                            next.run();
                        } else {
                            operator.later(() -> poll(virtualCluster, column, value, next));
                        }
                    });
        }

        private void run(String virtualCluster, String statement, Runnable next) {
            run(virtualCluster, statement, () -> false, next);
        }

        /**
         * @param hasTakenEffect whether an earlier attempt, whose answer was lost, is the cause of
         *     an error
         */
        private void run(
                String virtualCluster,
                String statement,
                BooleanSupplier hasTakenEffect,
                Runnable next) {
            firing.progress()
                    .awaits(
                            StepOutcome.Ending.CUT_OFF,
                            "there was no answer to " + Secrets.redact(statement));
            send(virtualCluster, statement, result -> {
                if (result.isSuccess() || hasTakenEffect.getAsBoolean()) {
                    next.run();
                } else {
                    end(result.error());
                }
            });
        }

        private void send(
                String virtualCluster, String statement, Consumer<StatementResult> answered) {
            operator.send(
                    world.clusters().of(virtualCluster),
                    statement,
                    error -> AdminVerbs.isWanted(error, firing),
                    answered);
        }

        private void end(Optional<SqlError> error) {
            held.forEach(load -> load.hold(false));
            AdminVerbs.judge(error, firing);
            firing.progress().complete();
        }
    }
}
