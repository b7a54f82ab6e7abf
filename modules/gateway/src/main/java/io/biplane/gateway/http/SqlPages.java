package io.biplane.gateway.http;

import io.biplane.base.key.Span;
import io.biplane.gateway.watch.SqlActivity;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sql.catalog.CatalogKeys;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.Securable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.privilege.SystemPrivilege;
import io.biplane.sqlserver.record.JobRecord;
import io.biplane.sqlserver.record.JobTable;
import io.biplane.sqlserver.status.ListedSession;

import org.jspecify.annotations.NullMarked;

import java.util.Comparator;
import java.util.List;

/**
 * The content of the pages of a data plane. A user sees what {@code SHOW SESSIONS}, {@code SHOW
 * JOBS} and {@code SHOW TABLES} would list.
 */
@NullMarked
final class SqlPages {
    /** Rows of a list that a page gets. */
    private static final int ROWS_MAX = 200;

    private SqlPages() {}

    /** @param complete whether the user sees the activity of all users */
    record Activity(
            boolean complete,
            List<Statement> statements,
            int sessionCount,
            List<Session> sessions) {}

    /** Times in milliseconds. */
    record Statement(String fingerprint, long count, long errors, double mean, double max) {}

    /** @param statement the running one, or else the last */
    record Session(
            String id,
            String node,
            String user,
            String client,
            String application,
            boolean active,
            String statement) {}

    /** @param complete whether the user sees the jobs of all users */
    record Jobs(boolean complete, int count, List<Job> jobs) {}

    /** @param id as a text, since JavaScript's numbers would round it */
    record Job(
            String id,
            String type,
            String description,
            String user,
            String status,
            double fraction,
            String detail) {}

    record Database(String name, int tableCount, List<Table> tables) {}

    record Table(String name, String owner, List<String> columns, int indexes) {}

    static Activity activity(PageQuery query) {
        boolean isComplete = query.view().has(SystemPrivilege.VIEWACTIVITY);
        SqlActivity activity = query.watch().activity();
        List<SqlActivity.Session> sessions =
                activity.sessions(query.cluster(), query.tenant()).stream()
                        .filter(session ->
                                isComplete || isOwn(query, session.info().user()))
                        .toList();
        return new Activity(
                isComplete,
                activity.statements(query.cluster(), query.tenant()).stream()
                        .limit(isComplete ? ROWS_MAX : 0)
                        .map(one -> new Statement(
                                one.fingerprint(),
                                one.count(),
                                one.errors(),
                                Json.millis(one.totalNanos() / one.count()),
                                Json.millis(one.maxNanos())))
                        .toList(),
                sessions.size(),
                sessions.stream().limit(ROWS_MAX).map(SqlPages::session).toList());
    }

    private static boolean isOwn(PageQuery query, String user) {
        return user.equals(query.view().visitor().user());
    }

    private static Session session(SqlActivity.Session session) {
        ListedSession info = session.info();
        return new Session(
                info.id(),
                session.node(),
                info.user(),
                info.client(),
                info.application(),
                info.active().isPresent(),
                shortened(
                        info.active().map(ListedSession.Query::text).orElse(info.lastStatement())));
    }

    private static String shortened(String sql) {
        return sql.length() <= 300 ? sql : sql.substring(0, 300) + " …";
    }

    /** Without a running replica, stored rows read as none. */
    private static void requireReplica(PageQuery query, Span span, String rows) {
        RangeDescriptor range = query.cluster().ranges(span).get(0);
        if (query.cluster().invariants().contents().values(range, span).isEmpty()) {
            throw new ContentUnknown("The " + rows + " are stored in " + range.id()
                    + ", and every node with a replica of it is down. Restart one to see them.");
        }
    }

    static Jobs jobs(PageQuery query) {
        requireReplica(query, JobTable.span(query.tenant()), "jobs");
        boolean isComplete = query.view().has(SystemPrivilege.VIEWJOB)
                || query.view().has(SystemPrivilege.CONTROLJOB);
        List<JobRecord> jobs = query.cluster()
                .storedTables()
                .jobsOf(query.tenant())
                .filter(job -> isComplete || isOwn(query, job.user()))
                .sorted(Comparator.comparingLong(JobRecord::createdAtNanos).reversed())
                .toList();
        return new Jobs(
                isComplete,
                jobs.size(),
                jobs.stream()
                        .limit(ROWS_MAX)
                        .map(job -> new Job(
                                String.valueOf(job.id()),
                                job.spec().type(),
                                shortened(job.spec().description()),
                                job.user(),
                                job.status().word(),
                                job.progress().fraction(),
                                job.error()
                                        .map(error -> error.message())
                                        .orElse(job.progress().runningStatus())))
                        .toList());
    }

    static List<Database> databases(PageQuery query) {
        requireReplica(
                query,
                CatalogKeys.descriptors(TenantKeys.prefix(query.tenant())),
                "definitions of the tables");
        CatalogSnapshot catalog = query.cluster().storedTables().catalogOf(query.tenant());
        return catalog.databases().stream()
                .filter(database ->
                        Securable.of(database).isVisibleTo(query.view().principal()))
                .map(database -> database(query, database, catalog))
                .toList();
    }

    private static Database database(
            PageQuery query, DatabaseDescriptor database, CatalogSnapshot catalog) {
        List<TableDescriptor> tables = catalog.tables(database.id()).stream()
                .filter(table ->
                        Securable.of(database, table).isVisibleTo(query.view().principal()))
                .toList();
        return new Database(
                database.name(),
                tables.size(),
                tables.stream()
                        .limit(ROWS_MAX)
                        .map(table -> new Table(
                                table.name(),
                                table.acl().owner(),
                                table.visibleOrdinals().stream()
                                        .map(table::column)
                                        .map(column -> column.name() + " " + column.type())
                                        .toList(),
                                1 + table.indexes().size()))
                        .toList());
    }
}
