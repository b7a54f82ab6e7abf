package io.biplane.sqlserver.control;

import static io.biplane.sql.types.Null.NULL;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.id.NodeId;
import io.biplane.sql.ast.StatusStatement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.privilege.SystemPrivilege;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.record.RowCodec;
import io.biplane.sqlserver.record.UserRecord;
import io.biplane.sqlserver.status.ListedSession;
import io.biplane.sqlserver.status.StatusReply;
import io.biplane.sqlserver.status.StatusRequest;
import io.biplane.sqlserver.system.UserDirectory;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Lists and cancels the sessions of one virtual cluster on all nodes. Users see and cancel their
 * own. VIEWACTIVITY shows all, and CANCELQUERY cancels all but those of admins.
 */
@NullMarked
final class SessionStatements {
    private final ControlContext context;

    SessionStatements(ControlContext context) {
        this.context = context;
    }

    /** A node that does not answer has one row with the error, as in CockroachDB. */
    Promise<List<Object[]>> sessions(List<NodeId> nodes) {
        return rows(
                nodes,
                (node, session) -> Stream.<Object[]>of(new Object[] {
                    node,
                    session.id(),
                    session.active().isPresent() ? "ACTIVE" : "IDLE",
                    session.user(),
                    session.client(),
                    session.application(),
                    session.active().map(ListedSession.Query::text).orElse(""),
                    session.lastStatement(),
                    RowCodec.timestamp(session.startedAtNanos()),
                    session.active()
                            .map(query -> RowCodec.timestamp(query.startedAtNanos()))
                            .orElse(NULL)
                }),
                (node, error) -> new Object[] {
                    node, NULL, "UNKNOWN", NULL, NULL, NULL, error, NULL, NULL, NULL
                });
    }

    Promise<List<Object[]>> queries(List<NodeId> nodes) {
        return rows(
                nodes,
                (node, session) -> session.active().stream().map(query -> new Object[] {
                    query.id(),
                    node,
                    session.id(),
                    session.user(),
                    RowCodec.timestamp(query.startedAtNanos()),
                    query.text(),
                    session.client(),
                    session.application()
                }),
                (node, error) -> new Object[] {NULL, node, NULL, NULL, NULL, error, NULL, NULL});
    }

    private Promise<List<Object[]>> rows(
            List<NodeId> nodes,
            BiFunction<Long, ListedSession, Stream<Object[]>> ofSession,
            BiFunction<Long, String, Object[]> ofError) {
        return SystemPrivileges.has(context, SystemPrivilege.VIEWACTIVITY).flatMap(seesAll -> {
            List<Promise<Stream<Object[]>>> asked = new ArrayList<>();
            for (NodeId node : nodes) {
                long id = node.value();
                asked.add(ask(new StatusRequest.ListSessions(node))
                        .map(sessions -> sessions.stream()
                                .filter(session -> seesAll || isOwn(session))
                                .flatMap(session -> ofSession.apply(id, session)))
                        .recover(
                                SqlError.class,
                                error -> Promise.ready(Stream.<Object[]>of(
                                        ofError.apply(id, "-- " + error.message())))));
            }
            return Async.collect(asked, ofNode -> ofNode)
                    .map(all -> all.stream().flatMap(rows -> rows).toList());
        });
    }

    Promise<Boolean> cancel(StatusStatement.Work work, String id) {
        NodeId node = ListedSession.nodeOf(id)
                .orElseThrow(() -> SqlError.of(
                                SqlState.SYNTAX_ERROR,
                                "invalid " + work.noun() + " ID \"" + id + "\"")
                        .hint("An ID has 32 hexadecimal digits. SHOW " + work + " lists them.")
                        .toException());
        if (!context.server().nodes().members().contains(node)) {
            return Promise.ready(false);
        }
        return ask(new StatusRequest.ListSessions(node))
                .flatMap(sessions -> sessions.stream()
                        .filter(session -> session.has(work, id))
                        .findFirst()
                        .map(session -> checkMayCancel(session)
                                .flatMap(allowed -> ask(new StatusRequest.Cancel(node, work, id)))
                                .map(canceled -> !canceled.isEmpty()))
                        .orElseGet(() -> Promise.ready(false)));
    }

    private Promise<?> checkMayCancel(ListedSession session) {
        if (isOwn(session)) {
            return Promise.done();
        }
        return SystemPrivileges.require(context, SystemPrivilege.CANCELQUERY)
                .flatMap(allowed ->
                        UserDirectory.read(context.kv(), context.server().tenant()))
                .then(users -> {
                    Predicate<String> isAdmin = name -> Optional.ofNullable(users.get(name))
                            .filter(UserRecord::isAdmin)
                            .isPresent();
                    if (isAdmin.test(session.user()) && !isAdmin.test(context.user())) {
                        throw new SqlException(
                                SqlState.INSUFFICIENT_PRIVILEGE,
                                "permission denied to cancel admin session");
                    }
                });
    }

    private boolean isOwn(ListedSession session) {
        return session.user().equals(context.user());
    }

    private Promise<List<ListedSession>> ask(StatusRequest.ToServer request) {
        return context.coordinator()
                .status(request)
                .map(reply -> ((StatusReply.Sessions) reply).sessions());
    }
}
