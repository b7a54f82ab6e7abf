package io.biplane.sqlserver.pgwire;

import io.biplane.base.async.Promise;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.error.Notice;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.parse.CopyStatement;
import io.biplane.sql.protocol.CallReply;
import io.biplane.sql.protocol.SessionCall;
import io.biplane.sql.protocol.SessionView;
import io.biplane.sql.session.PreparedStatements;
import io.biplane.sql.session.Row;
import io.biplane.sql.session.SessionState;
import io.biplane.sql.types.style.TextStyle;
import io.biplane.sqlserver.pgwire.message.CancelKey;
import io.biplane.sqlserver.pgwire.message.ClientStream;
import io.biplane.sqlserver.pgwire.message.ServerStream;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** A session and what its client was told of it. */
final class ClientSession {
    private static final Pattern TRANSACTION_END =
            Pattern.compile("\\s*(commit|end|rollback|abort)\\b", Pattern.CASE_INSENSITIVE);

    private final Conversation.Streams streams;
    private final SessionPort port;
    /** They live as long as their transaction. */
    private final TreeMap<String, Portal> portals = new TreeMap<>();

    /** Statements by name, as the session has them; not all need to be here. */
    private final TreeMap<String, PreparedStatements.Prepared> prepared = new TreeMap<>();

    /** Prepared texts of which the session has the name at most: a COPY, or no statement at all. */
    private final TreeMap<String, Optional<CopyStatement>> own = new TreeMap<>();

    private final BatchRetry retry;
    private boolean allowsActivePortals;
    private long resultsBufferBytes;

    private SortedMap<String, String> reported = Collections.emptySortedMap();
    private SessionState state = SessionState.IDLE;
    private TextStyle style = TextStyle.DEFAULT;

    private ClientSession(Conversation.Streams streams, SessionPort port) {
        this.streams = streams;
        this.port = port;
        this.retry = new BatchRetry(this, streams.output());
    }

    /** Sets what the client begins with and tells it what holds. */
    static Promise<Conversation.Phase> begin(
            Conversation.Streams streams, SessionPort port, LoginRequest request, CancelKey key) {
        ClientSession session = new ClientSession(streams, port);
        TreeMap<String, String> settings = new TreeMap<>(request.settings());
        // As in CockroachDB the database need not exist, so that a client can connect and create
        // it.
        settings.put("database", request.database());
        return session.call(new SessionCall.Configure(settings)).map(reply -> {
            reply.result().error().ifPresent(error -> {
                throw error.toException();
            });
            streams.output().begin('K').i32(key.processId()).i32(key.secret()).end();
            session.ready();
            return new QueryPhase(session);
        });
    }

    ClientStream input() {
        return streams.input();
    }

    ServerStream output() {
        return streams.output();
    }

    TreeMap<String, Portal> portals() {
        return portals;
    }

    TreeMap<String, Optional<CopyStatement>> own() {
        return own;
    }

    long resultsBufferBytes() {
        return resultsBufferBytes;
    }

    BatchRetry retry() {
        return retry;
    }

    /**
     * Tells the client every reported variable with the next reply, since a report was withdrawn.
     */
    void reportAgain() {
        reported = Collections.emptySortedMap();
    }

    /**
     * Fails with 0A000 if a statement may not run because a portal is suspended, which ends that
     * portal. Source: CockroachDB "PostgreSQL Compatibility", multiple active portals.
     */
    void checkNoActivePortal(String sql) {
        if (portals.isEmpty() || state == SessionState.ABORTED) {
            return;
        }
        Predicate<Portal> isInTheWay =
                portal -> portal.isSuspended() && !(allowsActivePortals && portal.isPausable());
        if (portals.values().stream().anyMatch(isInTheWay)
                && !TRANSACTION_END.matcher(sql).lookingAt()) {
            portals.values().removeIf(isInTheWay);
            throw SqlError.of(
                            SqlState.FEATURE_NOT_SUPPORTED,
                            "unimplemented: multiple active portals is in preview, please set session variable multiple_active_portals_enabled to true to enable them")
                    .hint(
                            "Read the open result to its end or close it first. Only a SELECT without subqueries can stay open.")
                    .toException();
        }
    }

    SessionState state() {
        return state;
    }

    /** Carries out a call; what it changed for the client is told before its result. */
    Promise<CallReply> call(SessionCall call) {
        return port.call(call).then(reply -> {
            hear(reply.view());
            remember(call, reply);
        });
    }

    /** Keeps the names of statements as the session has them, also after SQL has changed them. */
    private void remember(SessionCall call, CallReply reply) {
        String tag = reply.result().commandTag();
        if (tag.equals(Statement.PoolReset.CLOSE_ALL.tag())) {
            portals.clear();
        }
        if (tag.equals("DEALLOCATE ALL") || tag.equals("DISCARD ALL")) {
            own.clear();
        } else if (tag.equals("DEALLOCATE")) {
            TreeSet<String> kept = new TreeSet<>(reply.view().reservedNames());
            own.keySet().removeIf(name -> !name.isEmpty() && !kept.contains(name));
        }
        if (tag.startsWith("DEALLOCATE") || tag.startsWith("DISCARD")) {
            prepared.clear();
        } else if (call instanceof SessionCall.Forget forget) {
            prepared.remove(forget.name());
        } else if (call.preparedName().isPresent()) {
            prepared.remove(call.preparedName().get());
            reply.prepared().ifPresent(found -> prepared.put(call.preparedName().get(), found));
        }
    }

    /** The statement of that name, if it is known without asking that it can run now. */
    Optional<PreparedStatements.Prepared> runnable(String name) {
        return state == SessionState.ABORTED
                ? Optional.empty()
                : Optional.ofNullable(prepared.get(name));
    }

    private void hear(SessionView view) {
        if (state != SessionState.IDLE && view.state() == SessionState.IDLE) {
            portals.clear();
        }
        state = view.state();
        style = view.style();
        allowsActivePortals = view.allowsActivePortals();
        resultsBufferBytes = view.resultsBufferBytes();
        for (Notice notice : view.notices()) {
            output().report(ServerStream.Severity.valueOf(notice.severity().name()), notice.what());
        }
        if (!view.reported().equals(reported)) {
            view.reported().forEach((name, value) -> {
                if (!value.equals(reported.get(name))) {
                    output().parameterStatus(name, value);
                }
            });
            reported = view.reported();
        }
    }

    TextStyle style() {
        return style;
    }

    /** The phase that sends rows, then goes on with {@code after}. */
    Promise<Conversation.Phase> send(
            RowEncoder encoder, List<Row> rows, Supplier<Promise<Conversation.Phase>> after) {
        return Promise.ready(new RowsPhase(
                output(), rows.iterator(), row -> encoder.writeRow(output(), row, style), after));
    }

    /** Writes a few rows at once. */
    void write(RowEncoder encoder, List<Row> rows) {
        rows.forEach(row -> encoder.writeRow(output(), row, style));
    }

    /** Tells of an error, after which the session goes on. */
    void error(SqlError error) {
        output().report(ServerStream.Severity.ERROR, error);
    }

    /** Says that the client may go on, and whether a transaction is open. */
    void ready() {
        output().release();
        if (state == SessionState.IDLE) {
            portals.clear();
        }
        char status = switch (state) {
            case IN_TRANSACTION -> 'T';
            case ABORTED -> 'E';
            case IDLE, CLOSED -> 'I';
        };
        output().begin('Z').u8(status).end();
    }
}
