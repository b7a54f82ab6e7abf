package io.biplane.sqlserver.session;

import akka.actor.typed.javadsl.TimerScheduler;

import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.settings.registry.SettingsSnapshot;
import io.biplane.sql.session.SessionState;
import io.biplane.sql.session.SqlSession;

import java.time.Duration;

/**
 * Tells a session what has taken too long: a statement, a client that says nothing, a transaction
 * that nobody goes on with. The limits are session variables, in milliseconds, 0 for none; cluster
 * settings say where they begin. Source: PostgreSQL 15 manual §20.11; CockroachDB "SET (session
 * setting)".
 */
final class SessionTimeouts {
    private static final Setting<Duration> STATEMENT =
            Setting.duration("sql.defaults.statement_timeout", SettingScope.APPLICATION);
    private static final Setting<Duration> LOCK =
            Setting.duration("sql.defaults.lock_timeout", SettingScope.APPLICATION);
    private static final Setting<Duration> IDLE_IN_SESSION =
            Setting.duration("sql.defaults.idle_in_session_timeout", SettingScope.APPLICATION);
    private static final Setting<Duration> IDLE_IN_TRANSACTION = Setting.duration(
            "sql.defaults.idle_in_transaction_session_timeout", SettingScope.APPLICATION);

    private final TimerScheduler<SessionProtocol.Command> timers;
    private final SqlSession session;

    private enum Key {
        STATEMENT,
        REST
    }

    SessionTimeouts(
            TimerScheduler<SessionProtocol.Command> timers,
            SqlSession session,
            SettingsSnapshot settings) {
        this.timers = timers;
        this.session = session;
        begin("statement_timeout", STATEMENT, settings);
        begin("lock_timeout", LOCK, settings);
        begin("idle_in_session_timeout", IDLE_IN_SESSION, settings);
        begin("idle_in_transaction_session_timeout", IDLE_IN_TRANSACTION, settings);
    }

    private void begin(String variable, Setting<Duration> limit, SettingsSnapshot settings) {
        session.setVariable(variable, String.valueOf(limit.in(settings).toMillis()));
    }

    private Duration limit(String variable) {
        return Duration.ofMillis(Long.parseLong(session.variable(variable)));
    }

    /** A statement begins. */
    void onBegin() {
        timers.cancel(Key.REST);
        start(
                Key.STATEMENT,
                Duration.ofMillis(session.statementTimeoutMillis()),
                SessionProtocol.StatementTimedOut.INSTANCE);
    }

    /** Nothing runs: from here on the client has to say something. */
    void onRest() {
        timers.cancel(Key.STATEMENT);
        boolean isOpen = session.state() != SessionState.IDLE;
        Duration limit =
                limit(isOpen ? "idle_in_transaction_session_timeout" : "idle_in_session_timeout");
        SessionProtocol.End end = isOpen
                ? new SessionProtocol.End(
                        "25P03", "terminating connection due to idle-in-transaction timeout")
                : new SessionProtocol.End(
                        "57P05", "terminating connection due to idle-session timeout");
        start(Key.REST, limit, end);
    }

    private void start(Key key, Duration limit, SessionProtocol.Command message) {
        if (!limit.isZero()) {
            timers.startSingleTimer(key, message, limit);
        }
    }
}
