package io.biplane.recovery.changefeed;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.key.Timestamp;
import io.biplane.base.redact.UriCredentials;
import io.biplane.kv.feed.FeedSettings;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.recovery.collection.TargetPrivileges;
import io.biplane.sql.admin.RecoveryPort;
import io.biplane.sql.ast.ChangefeedStatement;
import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.ast.Query;
import io.biplane.sql.bind.ChangefeedQuery;
import io.biplane.sql.bind.TableNames;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.Securable;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.TxnOptions;
import io.biplane.sql.privilege.ObjectPrivilege;
import io.biplane.sqlserver.bulk.BulkKv;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.ServerView;
import io.biplane.sqlserver.system.Transactions;
import io.biplane.sqlserver.transaction.KvPort;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Checks a CREATE CHANGEFEED, and settles its tables and times. */
final class FeedPlanner {
    private final ControlContext context;
    private final ServerView server;
    private final ChangefeedStatement.Create statement;
    private final RecoveryPort.Session session;
    private final FeedOptions options;
    private final Sink sink;

    FeedPlanner(
            ControlContext context,
            ChangefeedStatement.Create written,
            RecoveryPort.Session session) {
        this.context = context;
        this.server = context.server();
        this.session = session;
        this.options = FeedOptions.of(written);
        this.sink = Sink.of(written.sink());
        this.statement = new ChangefeedStatement.Create(
                written.tables(),
                written.sink().map(UriCredentials::redactUri),
                written.options(),
                written.query());
    }

    Promise<FeedPlan> plan() {
        if (options.scan() != FeedOptions.Scan.ONLY
                && !FeedSettings.ENABLED.in(server.settings())) {
            throw SqlError.of(
                            SqlState.UNCATEGORIZED,
                            "rangefeeds require the " + FeedSettings.ENABLED + " setting")
                    .hint("Run SET CLUSTER SETTING " + FeedSettings.ENABLED
                            + " = true in the system virtual cluster.")
                    .toException();
        }
        if (server.record().replication().readerOf().isPresent()) {
            throw SqlError.unsupported(
                            "a changefeed on a reader virtual cluster",
                            "Create it on the primary.",
                            0)
                    .toException();
        }
        Optional<Timestamp> cursor = time("cursor", session::pastTime);
        Optional<Timestamp> end = time("end_time", session::anyTime);
        // The first read moves the clock past a table that another node has just created.
        return Transactions.run(context.kv(), server.catalogStore()::load)
                .flatMap(now -> {
                    Timestamp start = cursor.orElseGet(server.clock()::now);
                    return server.catalogStore()
                            .load(context.kv().begin(TxnOptions.asOf(start)))
                            .flatMap(catalog -> plan(catalog, start, last(start, end)));
                })
                .recover(
                        SqlError.class,
                        error -> Promise.failed(
                                cursor.isPresent() && KvPort.isBeforeGcThreshold(error)
                                        ? SqlError.of(
                                                        error.state(),
                                                        "could not create changefeed: cursor "
                                                                + RowEncoding.text(cursor.get())
                                                                + " is older than the GC threshold: "
                                                                + error.message())
                                                .hint("use a more recent cursor")
                                        : error));
    }

    private Optional<Timestamp> time(String option, Function<Expr, Timestamp> reader) {
        try {
            return Optional.ofNullable(statement.options().get(option))
                    .map(text -> reader.apply(new Expr.StringLiteral(text, 0)));
        } catch (SqlException invalid) {
            throw FeedOptions.invalid(
                    invalid.error().message().replace("AS OF SYSTEM TIME", option),
                    "Give a time such as '2026-01-01 00:00:05', an interval from now, or a value of cluster_logical_timestamp().");
        }
    }

    private Timestamp last(Timestamp start, Optional<Timestamp> end) {
        if (end.isPresent() && !end.get().isAfter(start)) {
            throw FeedOptions.invalid(
                    "specified end time " + RowEncoding.text(end.get())
                            + " cannot be less than statement time " + RowEncoding.text(start),
                    "Give a later end_time, or an earlier cursor.");
        }
        return options.scan() == FeedOptions.Scan.ONLY
                ? start
                : end.map(Timestamp::previous).orElse(Timestamp.MAX);
    }

    private Promise<FeedPlan> plan(CatalogSnapshot catalog, Timestamp start, Timestamp last) {
        List<TableDescriptor> tables =
                statement.tables().stream().map(name -> table(catalog, name)).toList();
        FeedPlan plan = new FeedPlan(
                statement,
                FeedPlan.ownerOf(server),
                tables.stream()
                        .map(table -> {
                            QualifiedName name = catalog.qualifiedName(table);
                            return new FeedPlan.Target(
                                    table.id(),
                                    String.join(".", name.database(), name.schema(), name.table()),
                                    sink.topic(table.name()));
                        })
                        .toList(),
                start,
                last);
        if (plan.tableIds().stream().distinct().count() < tables.size()) {
            throw FeedOptions.invalid("CHANGEFEED targets are duplicates", "Name each table once.");
        }
        return TargetPrivileges.check(
                        context,
                        (user, now) -> tables.forEach(table -> {
                            Securable object = Securable.of(
                                    catalog.database(table.databaseId()).orElseThrow(),
                                    now.table(table.id()).orElse(table));
                            object.require(
                                    user,
                                    sink.kind() == Sink.Kind.CLIENT
                                            ? ObjectPrivilege.SELECT
                                            : ObjectPrivilege.CHANGEFEED);
                        }))
                .then(_ -> statement
                        .query()
                        .ifPresent(query -> ChangefeedQuery.bind(query, tables.getFirst())))
                .andThen(() -> Async.each(tables, table -> checkHistory(table, start)))
                .map(_ -> plan);
    }

    /** Fails if the first range of the table has collected the history at the start. */
    private Promise<?> checkHistory(TableDescriptor table, Timestamp start) {
        return context.bulk()
                .exportPage(
                        new StoredTable(TenantKeys.prefix(server.tenant()), table)
                                .primary()
                                .span(),
                        BulkKv.Window.at(start),
                        1);
    }

    private TableDescriptor table(CatalogSnapshot catalog, Query.TableName name) {
        TableDescriptor table = TableNames.resolve(catalog, session.path(), name);
        if (table.isSystem() || table.info().type() != ObjectType.TABLE) {
            throw SqlError.of(
                            SqlState.WRONG_OBJECT_TYPE,
                            "CHANGEFEED cannot target " + name.table()
                                    + ", which is not a stored table")
                    .at(name.position())
                    .toException();
        }
        if (table.columns().stream()
                        .flatMap(column -> column.family().stream())
                        .distinct()
                        .count()
                > 1) {
            throw SqlError.unsupported(
                            "a changefeed on a table with several column families",
                            "Give the table one family.",
                            name.position())
                    .toException();
        }
        return table;
    }
}
