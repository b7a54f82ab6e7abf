package io.biplane.sql.session;

import io.biplane.base.async.Promise;
import io.biplane.sql.admin.ControlPlane;
import io.biplane.sql.admin.EventSink;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.StatementBounds;
import io.biplane.sql.parse.Secrets;
import io.biplane.sql.parse.Unparser;
import io.biplane.sql.types.json.JsonObjects;
import io.biplane.sql.variable.SessionVariables;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Turns a session's committed changes of schema, users, settings and virtual clusters into rows of
 * {@code system.eventlog}. As in CockroachDB, the rows are written after the commit, and a failure
 * to write them does not fail the statement.
 */
@NullMarked
final class SessionEvents {
    /** The first words of the command tags that are logged. */
    private static final List<String> VERBS =
            List.of("ALTER", "CREATE", "DROP", "GRANT", "REASSIGN", "REVOKE", "TRUNCATE");

    private final ControlPlane controlPlane;
    private final TransactionScope transaction;
    private final SessionVariables variables;
    private final StatementBounds bounds;

    /** The events of the last transaction that had any. */
    private Optional<Pending> pending = Optional.empty();

    private record Pending(KvTransaction of, List<EventSink.Event> events) {}

    SessionEvents(
            ControlPlane controlPlane,
            TransactionScope transaction,
            SessionVariables variables,
            StatementBounds bounds) {
        this.controlPlane = controlPlane;
        this.transaction = transaction;
        this.variables = variables;
        this.bounds = bounds;
    }

    /** Logs {@code statement} if it succeeds; within a transaction, once that commits. */
    Promise<StatementResult> after(Statement statement, Promise<StatementResult> running) {
        if (statement instanceof Statement.Session || controlPlane.eventSink().isEmpty()) {
            return running;
        }
        EventSink sink = controlPlane.eventSink().orElseThrow();
        return running.flatMap(result -> type(result.commandTag())
                .map(type -> log(sink, event(type, statement), result))
                .orElseGet(() -> Promise.ready(result)));
    }

    private Promise<StatementResult> log(
            EventSink sink, EventSink.Event event, StatementResult result) {
        if (transaction.open().isEmpty()) {
            return write(sink, List.of(event), result);
        }
        List<EventSink.Event> events = new ArrayList<>(ofOpenTransaction());
        events.add(event);
        pending = transaction.open().map(open -> new Pending(open.kv(), events));
        return Promise.ready(result);
    }

    /** Runs {@code commit}, and then writes the events of the transaction if it has committed. */
    Promise<StatementResult> commit(Supplier<Promise<StatementResult>> commit) {
        List<EventSink.Event> events = ofOpenTransaction();
        pending = Optional.empty();
        if (events.isEmpty()) {
            return commit.get();
        }
        return commit.get()
                .flatMap(result -> controlPlane
                        .eventSink()
                        .filter(sink -> result.commandTag().equals("COMMIT"))
                        .map(sink -> write(sink, events, result))
                        .orElseGet(() -> Promise.ready(result)));
    }

    /** Returns an action that drops the events from here on. */
    Runnable savepoint() {
        Optional<Pending> saved = pending;
        return () -> pending = saved;
    }

    private List<EventSink.Event> ofOpenTransaction() {
        return pending.filter(kept -> transaction
                        .open()
                        .filter(open -> open.kv().equals(kept.of()))
                        .isPresent())
                .map(Pending::events)
                .orElse(List.of());
    }

    private Promise<StatementResult> write(
            EventSink sink, List<EventSink.Event> events, StatementResult result) {
        return bounds.awaitChange("the event log's write", sink.write(events))
                .map(written -> result)
                .recover(SqlError.class, lost -> Promise.ready(result));
    }

    private EventSink.Event event(String type, Statement statement) {
        SortedMap<String, String> info = new TreeMap<>();
        info.put("EventType", type);
        info.put("Statement", Secrets.redact(Unparser.unparse(statement)));
        info.put("User", variables.value("session_user"));
        info.put("ApplicationName", variables.value("application_name"));
        return new EventSink.Event(type, JsonObjects.text(info));
    }

    /** Source of the names: CockroachDB "Notable Event Types". */
    private static Optional<String> type(String commandTag) {
        String tag = commandTag.replaceFirst(" \\d+$", "");
        return switch (tag) {
            case "SET CLUSTER SETTING" -> Optional.of("set_cluster_setting");
            case "ALTER VIRTUAL CLUSTER SET CLUSTER SETTING" ->
                Optional.of("set_tenant_cluster_setting");
            case "CONFIGURE ZONE" -> Optional.of("set_zone_config");
            case "ALTER DATABASE SURVIVE" -> Optional.of("alter_database_survival_goal");
            case "ALTER TABLE SET LOCALITY" -> Optional.of("alter_table");
            case "START DECOMMISSION" -> Optional.of("node_decommissioning");
            case "END DECOMMISSION" -> Optional.of("node_decommissioned");
            case "RECOMMISSION" -> Optional.of("node_recommissioned");
            default ->
                Optional.of(tag.toLowerCase(Locale.ROOT).replace(' ', '_'))
                        .filter(type -> VERBS.stream().anyMatch(tag::startsWith));
        };
    }
}
