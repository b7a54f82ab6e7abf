package io.biplane.sqlserver.session;

import io.biplane.kernel.host.NodeLog;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.settings.registry.SettingsSnapshot;
import io.biplane.sql.parse.Secrets;
import io.biplane.sql.session.StatementResult;
import io.biplane.sqlserver.change.StatementEnded;
import io.biplane.sqlserver.context.ServerView;

import java.time.Duration;

/**
 * What operators can have written and counted of sessions and their statements. Source:
 * CockroachDB, "Logging channels" (SQL_EXEC, SQL_PERF, SESSIONS); the events are named as there.
 */
final class StatementLog {
    private static final Setting<Boolean> CONNECTIONS =
            Setting.bool("server.auth_log.sql_connections.enabled", SettingScope.APPLICATION);
    private static final Setting<Boolean> ALL_STATEMENTS =
            Setting.bool("sql.log.all_statements.enabled", SettingScope.APPLICATION);
    /** Statements that took as long or longer are written; 0 for none. */
    private static final Setting<Duration> SLOW =
            Setting.duration("sql.log.slow_query.latency_threshold", SettingScope.APPLICATION);

    private static final double NANOS_PER_MILLI = 1e6;

    private final ServerView server;
    private final NodeLog log;
    private final String client;
    /** When the statement under way began, by the monotonic clock. */
    private long begunAtNanos;

    StatementLog(ServerView server, String client) {
        this.server = server;
        this.client = client;
        this.log = NodeLog.of(
                SessionActor.class,
                "T" + server.tenant().value() + "," + server.name() + ","
                        + server.services().hostName());
    }

    void onConnected(SessionActivity activity) {
        if (server.services().isMeasuring()) {
            server.services().measured(new SessionMeasurement.Opened(server.tenant(), activity));
        }
        if (CONNECTIONS.in(server.settings())) {
            log.info("client_connection_start client={}", client);
        }
    }

    void onDisconnected(SessionActivity activity, String reason) {
        if (server.services().isMeasuring()) {
            server.services().measured(new SessionMeasurement.Closed(activity));
        }
        if (CONNECTIONS.in(server.settings())) {
            log.info("client_connection_end client={} reason={}", client, reason);
        }
    }

    void onBegin() {
        begunAtNanos = server.services().monotonicNanos();
    }

    void onResult(
            SessionProtocol.Statement statement, SessionActivity activity, StatementResult result) {
        if (isPart(statement)) {
            return;
        }
        SettingsSnapshot settings = server.settings();
        long tookNanos = server.services().monotonicNanos() - begunAtNanos;
        if (server.services().isMeasuring()) {
            server.services()
                    .measured(new StatementEnded(server.name(), result.commandTag(), tookNanos));
            server.services()
                    .measured(new SessionMeasurement.Ran(
                            server.tenant(),
                            server.name(),
                            client,
                            activity.runningSql(),
                            result.isSuccess(),
                            tookNanos));
        }
        if (ALL_STATEMENTS.in(settings)) {
            write("query_execute", statement, result, tookNanos);
        }
        long slowNanos = SLOW.in(settings).toNanos();
        if (slowNanos > 0 && tookNanos >= slowNanos) {
            write("slow_query", statement, result, tookNanos);
        }
    }

    private void write(
            String event,
            SessionProtocol.Statement statement,
            StatementResult result,
            long tookNanos) {
        log.info(
                "{} client={} statement={} age_ms={} error={}",
                event,
                client,
                Secrets.redact(text(statement)),
                tookNanos / NANOS_PER_MILLI,
                result.error().map(error -> error.code()).orElse(""));
    }

    /** Whether it is a step of the wire protocol that runs no statement. */
    static boolean isPart(SessionProtocol.Statement statement) {
        return statement instanceof SessionProtocol.Call call
                && call.call().running().isEmpty();
    }

    static String text(SessionProtocol.Statement statement) {
        return switch (statement) {
            case SessionProtocol.Execute execute -> execute.sql();
            case SessionProtocol.Prepare prepare -> prepare.sql();
            case SessionProtocol.ExecutePrepared execute -> "EXECUTE " + execute.name();
            case SessionProtocol.Call call -> call.call().running().orElse("");
        };
    }
}
