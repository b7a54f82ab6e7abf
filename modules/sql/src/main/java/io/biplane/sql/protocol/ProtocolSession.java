package io.biplane.sql.protocol;

import io.biplane.base.async.Promise;
import io.biplane.sql.error.Notice;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.session.SqlSession;
import io.biplane.sql.session.StatementResult;
import io.biplane.sql.variable.SessionVariables;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;

/** A session as a wire protocol speaks with it. Its state: what was reported last. */
public final class ProtocolSession {
    /** Source: PostgreSQL 15 manual §20.11.1, {@code client_min_messages}, the last ones. */
    private static final List<String> LEVELS = List.of("log", "notice", "warning", "error");

    private final SqlSession session;
    private SortedMap<String, String> reported = Collections.emptySortedMap();

    public ProtocolSession(SqlSession session) {
        this.session = session;
    }

    /** Carries out a call. Results never fail: what goes wrong is in them. */
    public Promise<StatementResult> call(SessionCall call) {
        return switch (call) {
            case SessionCall.Run run -> session.execute(run.statement());
            case SessionCall.RunPrepared run -> session.execute(run.statement(), run.parameters());
            case SessionCall.More _ -> session.more();
            case SessionCall.Prepare prepare ->
                session.prepare(prepare.name(), prepare.sql(), prepare.declared());
            case SessionCall.Reserve(String name, String sql) -> session.reserve(name, sql);
            case SessionCall.Find(String name) -> session.checkPrepared(name);
            case SessionCall.DescribeCursor(String name) -> session.describeCursor(name);
            case SessionCall.Configure configure -> configure(configure.variables());
            case SessionCall.Check check -> session.check(check.statements());
            case SessionCall.Forget(String name) -> {
                session.deallocate(name);
                yield nothing();
            }
            case SessionCall.Fail fail -> session.fail(fail.error());
            case SessionCall.Batch batch when batch == SessionCall.Batch.END -> session.endBatch();
            case SessionCall.Batch batch
            when batch == SessionCall.Batch.RESTART -> session.restartBatch();
            case SessionCall.Batch batch -> {
                session.beginBatch(batch == SessionCall.Batch.BEGIN);
                yield nothing();
            }
        };
    }

    private Promise<StatementResult> nothing() {
        return session.check(List.of());
    }

    private Promise<StatementResult> configure(SortedMap<String, String> variables) {
        session.allowPartialResults();
        try {
            variables.forEach(
                    (name, value) -> session.setVariable(name.toLowerCase(Locale.ROOT), value));
            return nothing();
        } catch (SqlException failure) {
            return session.fail(failure.error());
        }
    }

    /** Those the client wants to hear of. */
    private List<Notice> notices() {
        List<Notice> notices = session.notices();
        if (notices.isEmpty()) {
            return notices;
        }
        int least =
                LEVELS.indexOf(session.variable("client_min_messages").toLowerCase(Locale.ROOT));
        return notices.stream()
                .filter(notice ->
                        LEVELS.indexOf(notice.severity().name().toLowerCase(Locale.ROOT)) >= least)
                .toList();
    }

    /** What the protocol is told when a call has ended with {@code result}. */
    public CallReply reply(SessionCall call, StatementResult result) {
        reported = SessionView.reported(session.variables(), reported);
        return new CallReply(
                result,
                call.preparedName().flatMap(session::prepared),
                new SessionView(
                        session.state(),
                        reported,
                        notices(),
                        session.style(),
                        session.reservedNames(),
                        session.variable(SessionVariables.MULTIPLE_PORTALS).equals("on"),
                        session.resultsBufferBytes()));
    }
}
