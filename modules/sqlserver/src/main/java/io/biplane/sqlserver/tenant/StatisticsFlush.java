package io.biplane.sqlserver.tenant;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.KvRequest;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.sql.statistics.StatementStatistics;
import io.biplane.sqlserver.change.SqlServerChange;
import io.biplane.sqlserver.record.StatementRecord;
import io.biplane.sqlserver.record.SystemTables;
import io.biplane.sqlserver.transaction.KvPort;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Writes down how often a server ran which statements, one row after another: a row's writer waits
 * for it, so that an application of many statements keeps its server at it for seconds. Source:
 * CockroachDB {@code persistedsqlstats}, {@code PersistedSQLStats.Flush}; statistics of
 * transactions, which are written beside those, are left out.
 */
final class StatisticsFlush {
    /** Rounds without time between them would keep virtual time from going on. Our choice. */
    private static final long INTERVAL_NANOS_MIN = 100_000_000L;

    private static final Setting<Boolean> ENABLED =
            Setting.bool("sql.stats.flush.enabled", SettingScope.APPLICATION);
    static final Setting<Duration> INTERVAL =
            Setting.duration("sql.stats.flush.interval", SettingScope.APPLICATION);

    /**
     * Executions of so long are counted in one row. Source: CockroachDB
     * {@code sql.stats.aggregation.interval}, an hour.
     */
    private static final long AGGREGATION_NANOS = 3_600_000_000_000L;

    private final TenantServerSetup setup;
    private final ServerState state;
    private final KvPort kv;
    private final StatementStatistics statistics;

    StatisticsFlush(
            TenantServerSetup setup, ServerState state, KvPort kv, StatementStatistics statistics) {
        this.setup = setup;
        this.state = state;
        this.kv = kv;
        this.statistics = statistics;
    }

    /**
     * Until the next regular flush: the interval, shortened or lengthened by up to 15 %. Source:
     * CockroachDB {@code sql.stats.flush.interval} and its jitter.
     */
    Duration untilNext() {
        long nanos = Math.max(INTERVAL_NANOS_MIN, INTERVAL.in(state.settings()).toNanos());
        long drawn = setup.services().firstRoundNanos(state.name() + ".statistics", nanos / 10 * 3);
        return Duration.ofNanos(nanos / 20 * 17 + drawn);
    }

    /** Writes all there is; complete when the last row is there, or one has failed. */
    Promise<Integer> run() {
        if (!ENABLED.in(state.settings())) {
            return Promise.ready(0);
        }
        SortedMap<String, Long> counts = statistics.take();
        long nowNanos = setup.services().wallNanos();
        long aggregatedAtNanos = nowNanos - nowNanos % AGGREGATION_NANOS;
        Iterator<Map.Entry<String, Long>> left = counts.entrySet().iterator();
        // With a row that fails the rest is lost: each would wait as long for a range without a
        // quorum, and hold up a drain.
        return Async.<Integer, Integer>loop(
                        0,
                        written -> left.hasNext()
                                ? add(aggregatedAtNanos, left.next())
                                        .map(isWritten -> isWritten
                                                ? Async.again(written + 1)
                                                : Async.end(written))
                                : Promise.ready(Async.end(written)))
                .then(written -> setup.services()
                        .emit(new SqlServerChange.StatisticsFlushed(state.name(), written)));
    }

    /** Writes a row, or adds to it if another server has made it; whether that succeeded. */
    private Promise<Boolean> add(long aggregatedAtNanos, Map.Entry<String, Long> count) {
        var key = SystemTables.statement(state.tenant(), aggregatedAtNanos, count.getKey());
        return Async.loop(Optional.<byte[]>empty(), known -> {
            long before =
                    known.map(value -> StatementRecord.decode(value).count()).orElse(0L);
            byte[] sum = new StatementRecord(before + count.getValue()).encode();
            KvRequest write = known.isPresent()
                    ? new KvRequest.ConditionalPut(key, known.get(), sum)
                    : new KvRequest.PutIfAbsent(key, sum);
            return kv.send(List.of(write))
                    .map(reply -> reply instanceof BatchReply.ConditionFailed other
                            ? Async.again(other.actual())
                            : Async.end(reply instanceof BatchReply.Ok));
        });
    }
}
