package io.biplane.recovery.changefeed;

import io.biplane.base.async.Async;
import io.biplane.base.async.Backoff;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.async.Workers;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.recovery.change.ChangefeedChange;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.settings.registry.SettingText;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sqlserver.bulk.ProtectedTimestamps;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.ServerView;
import io.biplane.sqlserver.job.JobContext;
import io.biplane.sqlserver.rpc.JobNodes;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The coordinator of a changefeed: one attempt at its job, with all its restarts. */
final class FeedRun {
    private static final Setting<Duration> PROTECT_INTERVAL =
            Setting.duration("changefeed.protect_timestamp_interval", SettingScope.APPLICATION);
    private static final Setting<Duration> PROTECT_AGE_MAX =
            Setting.duration("changefeed.protect_timestamp.max_age", SettingScope.APPLICATION);

    private static final Duration FIRST_WAIT = Duration.ofSeconds(5);
    private static final Duration WAIT_MAX = Duration.ofMinutes(10);

    /** From this release on, the wait is 30 s at most, and progress resets it. */
    private static final ClusterVersion RETRIES_SOONER = new ClusterVersion(26, 2);

    private static final SqlError RESTART =
            SqlError.of(SqlState.OPERATOR_INTERVENTION, "a restart was requested");

    private final JobContext job;
    private final ControlContext context;
    private final ServerView server;
    private final FeedPlan plan;
    private final FeedOptions options;

    private FeedState state;
    private int failures;

    /** The time of the last resolved message. */
    private Timestamp announced = Timestamp.ZERO;

    /** The latest checkpoint with its resolved messages. */
    private Promise<Unit> storing = Promise.done();

    private Optional<Long> storedAtNanos = Optional.empty();

    FeedRun(JobContext job, FeedPlan plan) {
        this.job = job;
        this.context = job.control();
        this.server = context.server();
        this.plan = plan;
        this.options = plan.options();
        this.state = FeedState.of(job.record());
    }

    /** Completes when the feed has reached its end. Fails with a terminal error. */
    Promise<Unit> run() {
        server.services().measured(new FeedOracle(job.id(), server.tenant(), plan));
        server.services()
                .emit(new ChangefeedChange.Started(
                        server.name(),
                        job.id(),
                        plan.tableIds(),
                        plan.start(),
                        state.highWater().max(plan.start())));
        return Async.during(() -> plan.last().isAfter(state.highWater()), () -> {
            long sinceNanos = nowNanos();
            return Promise.of(this::runSegment)
                    .recover(SqlError.class, error -> restart(error, sinceNanos));
        });
    }

    private Promise<Unit> restart(SqlError error, long sinceNanos) {
        if (FeedErrors.isTerminal(error)) {
            return Promise.failed(error);
        }
        boolean hasRunLong = nowNanos() - sinceNanos > WAIT_MAX.toNanos();
        failures = error.equals(RESTART) ? 0 : hasRunLong ? 1 : failures + 1;
        Duration longest =
                server.binary().isAtLeast(RETRIES_SOONER) ? Duration.ofSeconds(30) : WAIT_MAX;
        // This write fails if the job's row is the cause, which ends the attempt.
        return storing.recover(SqlError.class, _ -> Promise.done())
                .andThen(
                        () -> job.checkpoint(state.progress("transient error: " + error.message())))
                .then(_ -> {
                    storing = Promise.done();
                    server.services()
                            .emit(new ChangefeedChange.Restarted(
                                    server.name(), job.id(), error.message()));
                })
                .andThen(() -> job.sleep(
                        failures == 0
                                ? Duration.ZERO
                                : Backoff.of(FIRST_WAIT, longest).after(failures)));
    }

    private Promise<Unit> runSegment() {
        checkAge();
        return Segment.after(context, plan, state.highWater())
                .flatMap(segment -> parts(segment).flatMap(parts -> follow(segment, parts)));
    }

    private void checkAge() {
        Duration limit = PROTECT_AGE_MAX.in(server.settings());
        Timestamp progress = state.highWater().max(Timestamp.of(job.record().createdAtNanos()));
        if (limit.isPositive()
                && server.clock().peek().wallNanos() - progress.wallNanos() > limit.toNanos()) {
            throw FeedErrors.terminal("the changefeed has made no progress for " + PROTECT_AGE_MAX
                    + " (" + SettingText.printDuration(limit.toNanos()) + ")");
        }
    }

    /** The spans of each node that gets any, by its address. */
    private Promise<List<Map.Entry<String, List<Span>>>> parts(Segment segment) {
        return Async.collect(
                        segment.spans(),
                        span -> context.ranges()
                                .descriptors(span)
                                .map(ranges -> ranges.stream()
                                        .map(range -> range.span().intersection(span))
                                        .toList()))
                .flatMap(spans -> JobNodes.find(context, AggregatorService.NAME)
                        .flatMap(nodes -> nodes.assign(
                                spans.stream().flatMap(List::stream).toList(), Span::start)))
                .map(byHost -> byHost.entrySet().stream()
                        .filter(part -> !part.getValue().isEmpty())
                        .toList());
    }

    /** Steps all aggregators until the segment ends or one of them fails. */
    private Promise<Unit> follow(Segment segment, List<Map.Entry<String, List<Span>>> parts) {
        Promise<Unit> end = Promise.pending();
        TreeMap<String, Timestamp> flushed = new TreeMap<>();
        parts.forEach(part -> flushed.put(part.getKey(), Timestamp.ZERO));
        Workers.forEach(parts, parts.size(), part -> {
                    var aggregator = AggregatorService.remote(
                            context, part.getKey(), job.id(), plan, segment.part(part.getValue()));
                    return Async.pages(
                            aggregator,
                            _ -> aggregator.get().map(report -> {
                                if (!end.isComplete()) {
                                    flushed.put(part.getKey(), report.resolved());
                                    onReport(Collections.min(flushed.values()), end);
                                }
                                return Optional.of(aggregator)
                                        .filter(_ -> !report.isLast() && !end.isComplete());
                            }));
                })
                .onComplete(end::settleIfPending);
        return end.andThen(() -> storing).andThen(() -> {
            Timestamp last = Collections.min(flushed.values());
            return (last.isAfter(state.highWater()) ? checkpoint(last) : Promise.done())
                    .andThen(() -> announce(last, true));
        });
    }

    private void onReport(Timestamp resolved, Promise<Unit> end) {
        checkAge();
        if (server.remoteAccess().takeRestart(job.id())) {
            throw RESTART.toException();
        }
        boolean isDue = storedAtNanos
                .filter(at -> nowNanos() - at < options.checkpointInterval().toNanos())
                .isEmpty();
        if (isDue && storing.isComplete() && resolved.isAfter(state.highWater())) {
            storing = checkpoint(resolved);
            storing.onComplete(outcome -> {
                if (outcome instanceof Promise.Failure<Unit>) {
                    end.settleIfPending(outcome);
                }
            });
        }
    }

    private Promise<Unit> checkpoint(Timestamp highWater) {
        storedAtNanos = Optional.of(nowNanos());
        boolean movesProtection = highWater.wallNanos() - state.protectedAt().wallNanos()
                >= PROTECT_INTERVAL.in(server.settings()).toNanos();
        FeedState next =
                new FeedState(highWater, movesProtection ? highWater : state.protectedAt());
        return job.checkpoint(
                        transaction -> {
                            if (movesProtection) {
                                ProtectedTimestamps.protect(
                                        transaction,
                                        server.tenant(),
                                        job.id(),
                                        highWater,
                                        plan.protectedSpans(server.tenant()));
                            }
                            return Promise.done();
                        },
                        _ -> next.progress("running: resolved=" + highWater))
                .andThen(() -> {
                    state = next;
                    failures = server.binary().isAtLeast(RETRIES_SOONER) ? 0 : failures;
                    server.services()
                            .emit(new ChangefeedChange.Checkpointed(
                                    server.name(), job.id(), highWater));
                    return announce(highWater, false);
                });
    }

    /** @param isForced at the end of a segment, where the interval does not count */
    private Promise<Unit> announce(Timestamp highWater, boolean isForced) {
        boolean isDue = options.resolved()
                .filter(interval -> isForced
                        || highWater.wallNanos() - announced.wallNanos() >= interval.toNanos())
                .isPresent();
        if (!isDue || !highWater.isAfter(announced)) {
            return Promise.done();
        }
        List<FeedMessage> messages = plan.targets().stream()
                .map(FeedPlan.Target::topic)
                .distinct()
                .map(topic -> RowEncoding.resolved(options, topic, highWater))
                .toList();
        return plan.sink().send(context, job.id(), messages).then(_ -> announced = highWater);
    }

    private long nowNanos() {
        return server.services().monotonicNanos();
    }
}
