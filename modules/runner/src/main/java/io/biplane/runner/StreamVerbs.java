package io.biplane.runner;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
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

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The verbs on replication streams. Each runs the statements of an operator, and survives the loss
 * of the node that it asks.
 */
@NullMarked
final class StreamVerbs {
    private final World world;
    private final Waiting waiting;

    /** In a session, the planned failovers and failbacks that are not over. */
    private final List<Step> planned = new ArrayList<>();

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

        /** The source whose service this step has stopped, until the standby has its clients. */
        private Optional<String> stopped = Optional.empty();

        /** What a message calls the step. */
        private final String name;

        private boolean isAbandoned;

        Step(StreamVerb verb, Firing firing) {
            this.name = verb instanceof StreamVerb.Failback ? "failback" : "planned failover";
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
        private Promise<Leg> awaitLeg() {
            return await("stream " + stream + " was not created", () -> leg().isPresent())
                    .map(_ -> leg().orElseThrow());
        }

        void alter(String action) {
            endAfter(awaitLeg().flatMap(leg -> run(leg.to(), sql.alter(leg.to(), action))));
        }

        void failOver(StreamVerb.Failover verb) {
            if (verb.isPlanned() && world.streams().isOfSession()) {
                planned.add(this);
            }
            endAfter(awaitLeg()
                    .flatMap(leg -> verb.isPlanned()
                            ? switchOver(leg)
                            : complete(
                                    leg, verb.toNanos().map(world.streams()::timestamp), false)));
        }

        /**
         * Clients are held only once the stream has a replicated time, because an initial scan may
         * take hours.
         */
        private Promise<Unit> switchOver(Leg leg) {
            return awaitProgress(
                            leg,
                            "the initial scan did not end",
                            () -> !leg.replicatedTime().isZero())
                    .then(_ -> {
                        held = world.loads().servedBy(leg.from());
                        held.forEach(load -> load.hold(true));
                    })
                    .andThen(() -> await(
                            "operations of the clients were still in flight",
                            () -> held.stream().allMatch(world.loads()::isAtRest)))
                    .andThen(() -> world.streams().stopsBeforeSwitch(leg.from())
                            ? stop(leg.from()).then(_ -> stopped = Optional.of(leg.from()))
                            : Promise.done())
                    .andThen(() -> complete(leg, Optional.of(afterLastWrite(leg)), true));
        }

        private Promise<Unit> stop(String virtualCluster) {
            return run(virtualCluster, sql.alter(virtualCluster, "STOP SERVICE"))
                    .andThen(() -> poll(virtualCluster, "service_mode", "none"))
                    .unit();
        }

        /** In a session, the step is abandoned if the stream ends before the condition holds. */
        private Promise<Unit> awaitProgress(Leg leg, String otherwise, BooleanSupplier condition) {
            return await(
                            otherwise,
                            () -> condition.getAsBoolean()
                                    || planned.contains(this) && leg.hasEnded())
                    .then(_ -> {
                        if (!condition.getAsBoolean()) {
                            if (!leg.isComplete()) {
                                resumeSource();
                            }
                            abandon(leg, "its stream has ended");
                        }
                    })
                    .flatMap(this::unlessAbandoned);
        }

        private void abandon(Leg leg, String why) {
            String sentence = "the " + name + " was abandoned, because " + why;
            isAbandoned = true;
            leg.onAbandoned(sentence);
            firing.progress().note(sentence);
            end();
        }

        /** An abandoned step does nothing more. */
        private <T> Promise<T> unlessAbandoned(T value) {
            return isAbandoned ? Promise.pending() : Promise.ready(value);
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

        private Promise<Unit> complete(Leg leg, Optional<Timestamp> time, boolean isPlanned) {
            String to = leg.to();
            boolean wasRequested = leg.hasFailoverTime();
            return run(to, sql.complete(to, time), () -> !wasRequested && leg.hasFailoverTime())
                    .then(_ -> {
                        leg.onClientsFollow(isPlanned);
                        planned.stream()
                                .filter(other -> other != this && other.stream.equals(stream))
                                .toList()
                                .forEach(other -> other.abandon(leg, "a failover took over"));
                    })
                    .andThen(() -> planned.contains(this)
                            ? awaitProgress(leg, "the failover did not complete", leg::isComplete)
                            : Promise.done())
                    .andThen(() -> poll(to, "data_state", "ready"))
                    .then(_ -> stopped = Optional.empty())
                    .andThen(() -> run(to, sql.alter(to, "START SERVICE SHARED")))
                    .andThen(() ->
                            await("no node served " + to, () -> world.streams().takesClients(to)))
                    .andThen(() -> run(to, sql.defaultTarget(to)))
                    .then(_ -> moveClients(leg));
        }

        private void moveClients(Leg leg) {
            List<Load> moved = world.loads().servedBy(leg.from());
            leg.onClientsSwitched(
                    moved.stream().map(load -> load.config().name()).toList(),
                    firedAtNanos,
                    world.simulation().nowNanos());
            moved.forEach(load -> world.loads().move(load, leg.to(), dnsTtlNanos));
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
            if (world.streams().isOfSession()) {
                planned.add(this);
            }
            endAfter(stop(old).andThen(() -> replicateBack(last.get())).flatMap(this::switchOver));
        }

        /** The stream has caught up once it has replicated what its source had when it began. */
        private Promise<Leg> replicateBack(Leg last) {
            Timestamp begun = world.streams().timestamp(firing.progress().atNanos());
            return run(
                            last.from(),
                            sql.startReplication(last.from(), last.to()),
                            () -> !leg().equals(Optional.of(last)))
                    .andThen(this::awaitLeg)
                    .flatMap(back -> awaitProgress(
                                    back,
                                    "the old primary did not catch up",
                                    () -> back.replicatedTime().isAfter(begun))
                            .map(_ -> back));
        }

        private Promise<Unit> await(String otherwise, BooleanSupplier condition) {
            firing.progress().awaits(StepOutcome.Ending.CUT_OFF, otherwise);
            return waiting.until(() -> isAbandoned || condition.getAsBoolean())
                    .flatMap(this::unlessAbandoned);
        }

        /** Repeats SHOW VIRTUAL CLUSTER until a column has a value. */
        private Promise<?> poll(String virtualCluster, String column, String value) {
            String otherwise =
                    "the " + column + " of " + virtualCluster + " did not become " + value;
            String query = "SELECT " + column + " FROM [" + sql.show(virtualCluster) + "]";
            return waiting.repeat(
                    Operator.RETRY_NANOS,
                    () -> send(virtualCluster, query, otherwise, () -> false)
                            .map(result -> Optional.of(result.rows().get(0).value(0))
                                    .filter(value::equals)));
        }

        private Promise<Unit> run(String virtualCluster, String statement) {
            return run(virtualCluster, statement, () -> false);
        }

        /**
         * @param hasTakenEffect whether an earlier attempt, whose answer was lost, is the cause of
         *     an error
         */
        private Promise<Unit> run(
                String virtualCluster, String statement, BooleanSupplier hasTakenEffect) {
            String otherwise = "there was no answer to " + Secrets.redact(statement);
            return send(virtualCluster, statement, otherwise, hasTakenEffect).unit();
        }

        private Promise<StatementResult> send(
                String virtualCluster,
                String statement,
                String otherwise,
                BooleanSupplier hasTakenEffect) {
            firing.progress().awaits(StepOutcome.Ending.CUT_OFF, otherwise);
            return operator.send(
                            world.clusters().of(virtualCluster),
                            statement,
                            error -> AdminVerbs.isWanted(error, firing))
                    .flatMap(this::unlessAbandoned)
                    .flatMap(result -> result.isSuccess() || hasTakenEffect.getAsBoolean()
                            ? Promise.ready(result)
                            : Promise.failed(result.error().orElseThrow()));
        }

        /** The first statement that fails ends the step. */
        private void endAfter(Promise<Unit> work) {
            work.map(_ -> Optional.<SqlError>empty())
                    .recover(SqlError.class, error -> Promise.ready(Optional.of(error)))
                    .then(error -> {
                        AdminVerbs.judge(error, firing);
                        resumeSource();
                        end();
                    })
                    .detach();
        }

        /** After a planned failover that did not take place. */
        private void resumeSource() {
            stopped.ifPresent(source -> operator.send(
                            world.clusters().of(source),
                            sql.alter(source, "START SERVICE SHARED"),
                            _ -> false)
                    .detach());
        }

        private void end() {
            planned.remove(this);
            held.forEach(load -> load.hold(false));
            firing.progress().complete();
        }
    }
}
