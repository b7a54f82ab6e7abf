package io.biplane.sqlserver.system;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.sql.admin.EventSink;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.ServerView;
import io.biplane.sqlserver.record.EventTable;
import io.biplane.sqlserver.record.RowCodec;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/** Writes and reads the {@code system.eventlog} of the context's virtual cluster. */
@NullMarked
public final class EventLog implements EventSink {
    /**
     * CockroachDB's default is true. Here it is false, so that the statements that set a run up
     * cause no further writes. A demo turns it on.
     */
    public static final Setting<Boolean> ENABLED =
            Setting.bool("server.eventlog.enabled", SettingScope.APPLICATION);

    private final ControlContext context;
    private final EventTable table;

    public EventLog(ControlContext context) {
        this.context = context;
        this.table = new EventTable(context.server().tenant());
    }

    @Override
    public Promise<Unit> write(List<Event> events) {
        ServerView server = context.server();
        List<EventTable.Entry> entries = events.stream()
                .map(event -> new EventTable.Entry(
                        server.clock().now().wallNanos(),
                        server.uniqueId(),
                        event.type(),
                        server.nodes().self().value(),
                        event.info()))
                .toList();
        return Transactions.run(context.kv(), transaction -> {
            entries.forEach(entry -> table.put(transaction, entry));
            return Promise.done();
        });
    }

    public Promise<List<Object[]>> rows() {
        return Transactions.run(
                        context.kv(), transaction -> Transactions.scan(transaction, table.span()))
                .map(pairs -> pairs.stream()
                        .map(pair -> table.read(pair.key(), pair.value()))
                        .map(entry -> new Object[] {
                            RowCodec.timestamp(entry.atNanos()),
                            entry.type(),
                            entry.node(),
                            entry.info(),
                            entry.id()
                        })
                        .toList());
    }
}
